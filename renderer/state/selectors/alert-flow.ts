/** The latest news about single alerts, from their accounts. The headline adds it to the verdict. */
import { eventAccounts, type AlertAccount } from '../../../electron/contract/alert-account.ts';
import { publishedAt } from '../../../electron/contract/alert-times.ts';
import type { Waiting } from '../../../electron/contract/alert-turns.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { notableWaits } from './deliveries.ts';
import { overdueAlerts } from './inbox.ts';

/** `waiting` are the alerts that are overdue, oldest first. */
export type Flow =
  | { readonly kind: 'turn'; readonly account: AlertAccount; readonly turn: Waiting }
  /** `account` has the most telling reason. */
  | { readonly kind: 'waiting'; readonly account: AlertAccount; readonly waiting: readonly AlertAccount[] }
  /** Nothing is overdue, and this is the last thing that has happened. */
  | { readonly kind: 'through' | 'held' | 'unmatched' | 'undelivered' | 'unknown'; readonly account: AlertAccount }
  /** An alert has only just been raised, and no earlier one shows that alerts get through. */
  | { readonly kind: 'under-way'; readonly account: AlertAccount }
  /** Nothing is overdue, but nothing has been delivered since the members or the faults last changed. */
  | { readonly kind: 'idle' };

const recentMs = 60_000;

export function alertFlow(host: HostState, now: number): Flow {
  const waiting = overdueAlerts(host, now);
  const accounts = eventAccounts(host);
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
  return { kind: 'idle' };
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
