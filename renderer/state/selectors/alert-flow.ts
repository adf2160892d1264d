/** Answers the first question, whether alerts are getting through, from the accounts of the alerts. */
import { eventAccounts, type AlertAccount } from '../../../electron/contract/alert-account.ts';
import { publishedAt } from '../../../electron/contract/alert-times.ts';
import type { Waiting } from '../../../electron/contract/alert-turns.ts';
import type { InboxFault } from '../../../electron/contract/inbox-faults.ts';
import { isDown, ownersOf } from '../../../electron/contract/member-names.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { stoppageOf, type Stoppage } from '../../../electron/contract/stoppage.ts';
import { justMs, notableWaits } from './deliveries.ts';
import { overdueAlerts, refusalOf } from './inbox.ts';

/** `waiting` are the alerts that are overdue, oldest first. */
export type Flow =
  /** Nothing of this topic can arrive: no owner is running, or the inbox has this fault for all that are. */
  | {
      readonly kind: 'blocked';
      readonly topic: string;
      readonly fault: InboxFault | null;
      readonly waiting: readonly AlertAccount[];
    }
  | { readonly kind: 'turn'; readonly account: AlertAccount; readonly turn: Waiting }
  /** `account` has the most telling reason. */
  | { readonly kind: 'waiting'; readonly account: AlertAccount; readonly waiting: readonly AlertAccount[] }
  /** Nothing is overdue, and this is the last thing that has happened. */
  | { readonly kind: 'through' | 'held' | 'unmatched' | 'undelivered' | 'unknown'; readonly account: AlertAccount }
  /** An alert has only just been raised, and no earlier one shows that alerts get through. */
  | { readonly kind: 'under-way'; readonly account: AlertAccount }
  /** Nothing is overdue, but new alerts can't be raised. `account` is an alert that has just been delivered all the same. */
  | { readonly kind: 'stopped'; readonly stoppage: Stoppage; readonly account: AlertAccount | null }
  /** Owners hold events that the app has not seen. */
  | { readonly kind: 'unseen'; readonly topic: string; readonly count: number }
  /** Nothing is overdue, but nothing has been delivered since the members or the faults last changed. */
  | { readonly kind: 'idle'; readonly hasAlerts: boolean };

const recentMs = 60_000;

/** `shown` is the topic on the map, which is mentioned first. */
export function alertFlow(host: HostState, shown: string | null, now: number): Flow {
  const flow = deliveryFlow(host, shown, now);
  const stoppage = stoppageOf(host);
  if (stoppage === null || (flow.kind !== 'through' && flow.kind !== 'idle')) return flow;
  const isJust = flow.kind === 'through' && now - (flow.account.sentAt ?? 0) < justMs;
  return { kind: 'stopped', stoppage, account: isJust ? flow.account : null };
}

/** The way from the task to the receiver. */
function deliveryFlow(host: HostState, shown: string | null, now: number): Flow {
  const waiting = overdueAlerts(host, now);
  const accounts = eventAccounts(host);
  const block = blockOf(host, shown);
  if (block !== null) return { kind: 'blocked', ...block, waiting };
  const [turn] = notableWaits(host, now);
  const turning = accounts.find(({ alert }) => alert.key === turn?.key);
  if (turn !== undefined && turning !== undefined) return { kind: 'turn', account: turning, turn };
  const account = waiting.find(({ wait }) => wait?.for === 'receiver') ?? waiting[0];
  if (account !== undefined) return { kind: 'waiting', account, waiting };
  const decided = accounts.filter(({ fate }) => fate !== 'waiting');
  const failure = recentFailure(decided, now);
  const last = failure ?? decided[0];
  if (last?.fate === 'delivered' && (last.sentAt ?? 0) >= lastChange(host)) return { kind: 'through', account: last };
  const young = accounts.find(({ fate }) => fate === 'waiting');
  if (young !== undefined && failure === undefined) return { kind: 'under-way', account: young };
  if (last?.fate === 'held' || last?.fate === 'unknown') return { kind: last.fate, account: last };
  const hasHandlers = host.topics.some(({ topic, handlers }) => topic === last?.alert.topic && handlers > 0);
  if (last?.fate === 'unmatched' && hasHandlers) return { kind: 'unmatched', account: last };
  if (last !== undefined && last.fate !== 'delivered') return { kind: 'undelivered', account: last };
  const backlog = host.connection === null ? undefined : host.topics.find(({ pending }) => pending > 0);
  if (backlog !== undefined) return { kind: 'unseen', topic: backlog.topic, count: backlog.pending };
  return { kind: 'idle', hasAlerts: host.alerts.length > 0 };
}

function blockOf(host: HostState, shown: string | null): { topic: string; fault: InboxFault | null } | null {
  const handled = host.topics.filter(({ handlers, owners }) => handlers > 0 && owners.length > 0);
  for (const { topic } of handled.toSorted((a, b) => Number(b.topic === shown) - Number(a.topic === shown))) {
    const faults = ownersOf(host, topic)
      .filter((name) => !isDown(host, name))
      .map((name) => refusalOf(host, name));
    if (faults.every((fault) => fault !== null)) return { topic, fault: faults[0] ?? null };
  }
  return null;
}

/** The newest alert that was given up or lost, unless a later level of it has been decided. Others must not hide it. */
function recentFailure(decided: readonly AlertAccount[], now: number): AlertAccount | undefined {
  const seen = new Set<string>();
  return decided.find(({ alert, fate }) => {
    const id = `${alert.topic} ${alert.event}`;
    const isLatest = !seen.has(id);
    seen.add(id);
    const endedAt = alert.steps.at(-1)?.at ?? publishedAt(alert);
    return isLatest && (fate === 'failed' || fate === 'partial' || fate === 'lost') && now - endedAt < recentMs;
  });
}

/** A delivery says nothing about the cluster after a later crash or fault, or after a start that came much later. */
function lastChange({ members, faults }: HostState): number {
  const changes = members.map(({ process, processSince }) =>
    process === 'running' || process === 'starting' ? processSince - recentMs : processSince,
  );
  return Math.max(0, ...changes, ...faults.map(({ since }) => since));
}
