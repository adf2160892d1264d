/**
 * The one account of each alert: whether it was held and why, whom it waits for, and who has sent it how often. The
 * headline, the map, the trace and the lessons all read it, so they can't contradict each other. It claims only what a
 * member has reported or the inbox has got. `e2e/window-judge` checks it against a simulated receiver.
 */
import { otherAlertText } from '../../member/base/alerts/other-alert.ts';
import { publishedAt } from './alert-times.ts';
import { isTakeover, turnsOf, type Waiting } from './alert-turns.ts';
import { dropReasonText, handlerResults, isRetried, type HandlerResult } from './handler-results.ts';
import { isDown, nameOf, ownersOf } from './member-names.ts';
import type { AlertRecord, AlertStep, HostState } from './state.ts';

/**
 * `partial`: some handlers have sent it, and others gave up. `lost`: no owner has sent it, although one should have. `unmatched`: no handler wanted
 * it. `unneeded`: the receivers already had this level or a newer one.
 */
export type Fate =
  | 'held'
  | 'waiting'
  | 'delivered'
  | 'partial'
  | 'failed'
  | 'lost'
  | 'unmatched'
  | 'unneeded'
  | 'unknown';

export type Wait =
  /** None of the topic's owners is running. */
  | { readonly for: 'owners' }
  /** No running owner has received the event. */
  | { readonly for: 'link' }
  | { readonly for: 'turn'; readonly turns: readonly Waiting[] }
  /** A handler is retrying. `refused` are the members whose attempts have failed. */
  | { readonly for: 'receiver'; readonly failures: number; readonly refused: readonly string[] }
  /** A running member has the event, and no receiver has answered it yet. */
  | { readonly for: 'sender'; readonly member: string };

export interface AlertAccount {
  readonly alert: AlertRecord;
  /** The records that stand for the same event, oldest first. They include `alert`. */
  readonly twins: readonly AlertRecord[];
  readonly fate: Fate;
  readonly hold: Hold | null;
  readonly wait: Wait | null;
  /** The members from which a receiver has accepted the event, earliest first. */
  readonly senders: readonly string[];
  /** How often one receiver has got the event. In a remote cluster, it may be more. */
  readonly times: number;
  /** When a receiver last accepted it. */
  readonly sentAt: number | null;
  /** The owner that sent the event in place of the first owner. Null if an owner ahead of it has sent it too. */
  readonly takenOverBy: string | null;
  /** The last error of a handler that is retrying or has given up, without a full stop. Otherwise empty. */
  readonly error: string;
}

/** For `other-rule`, the reason is the task that has a fault with the same ID (rule D54). */
export type Hold = NonNullable<AlertStep['hold']> | { readonly by: 'other-rule'; readonly reason: string };

export const inhibitorHold: Hold = { by: 'inhibitor', reason: '' };

/** Why the event was held back. Null if it wasn't, or if some member has published it all the same. */
export function holdOf({ steps }: Pick<AlertRecord, 'steps'>): Hold | null {
  const [first] = steps;
  if (first === undefined || steps.some(({ did }) => did !== 'inhibited')) return null;
  return first.hold ?? inhibitorHold;
}

/** The same for an OK that was published, but that no handler has tried yet because it waits. */
function waitingHoldOf(alert: AlertRecord): Hold | null {
  const { waitedFor, deliveries } = alert;
  if (waitedFor === undefined || deliveries.length > 0 || handlerResults(alert).length > 0) return null;
  return { by: 'other-rule', reason: waitedFor };
}

export function fateOf(alert: AlertRecord): Fate {
  if (holdOf(alert) !== null || waitingHoldOf(alert) !== null) return 'held';
  switch (alert.outcome) {
    case 'pending':
      return 'waiting';
    case 'once':
    case 'duplicate':
      return 'delivered';
    case 'unchanged':
      return 'unneeded';
    case 'unsent':
      return 'unmatched';
    case 'inline':
      return inlineFate(alert);
    default:
      return alert.outcome;
  }
}

function inlineFate(alert: AlertRecord): Fate {
  const states = handlerResults(alert).map(({ state }) => state);
  if (states.includes('retrying')) return 'waiting';
  const isSent = timesOf(alert) > 0;
  if (states.includes('given-up')) return isSent ? 'partial' : 'failed';
  return isSent ? 'delivered' : 'unknown';
}

/** How often one receiver has got this record. A path of the inbox stands for a receiver. */
export function timesOf(alert: AlertRecord): number {
  const accepted = handlerResults(alert).map(({ acceptedBy }) => acceptedBy);
  if (alert.inline) return Math.max(new Set(accepted.flat()).size, mostPerPath(alert));
  if (alert.outcome === 'once' || alert.outcome === 'partial') return 1;
  const least = alert.outcome === 'duplicate' ? 2 : 0;
  return Math.max(least, mostPerPath(alert), ...accepted.map(({ length }) => length));
}

function mostPerPath({ deliveries }: AlertRecord): number {
  return Math.max(0, ...deliveries.map(({ path }) => deliveries.filter((other) => other.path === path).length));
}

/** Whether a member has published this level again, because its own stale attempt may have arrived after it (rule D31). */
export function isCorrection({ key }: AlertRecord): boolean {
  return /\|after [A-Z]+ from [^|]*$/.test(key);
}

/** If only the inbox knows of a record, its senders have raised it. */
function raisersOf({ steps, deliveries }: AlertRecord): readonly string[] {
  const raised = steps.filter(({ did }) => did === 'published' || did === 'inline' || did === 'inhibited');
  return (steps.length === 0 ? deliveries : raised).flatMap(({ member }) => member ?? []);
}

/**
 * Groups the records that stand for one event, oldest first. Members may raise it with different times (rule D16), as
 * batch tasks do. So a record belongs to the one before it if it has the same level and comes from other members, or
 * has changed nothing. A correction is sent on purpose, and is an event of its own. So is a record that follows a
 * late send of the level before, because the receiver then needs its level again.
 */
function sameEvents(alerts: readonly AlertRecord[]): readonly (readonly AlertRecord[])[] {
  const groups: AlertRecord[][] = [];
  const open = new Map<string, readonly [last: AlertRecord[], before: AlertRecord[]]>();
  for (const alert of alerts.toReversed().toSorted((a, b) => a.at - b.at)) {
    const id = `${alert.topic} ${alert.event}`;
    const [last, before] = open.get(id) ?? [[], []];
    const raisers = raisersOf(alert);
    const isByOthers = raisers.length > 0 && !last.flatMap(raisersOf).some((member) => raisers.includes(member));
    const isUnneeded = alert.outcome === 'unchanged';
    if (isCorrection(alert)) groups.push([alert]);
    else if (
      last[0]?.level === alert.level &&
      (isUnneeded || last.at(-1)?.at === alert.at || (isByOthers && !isSetBack(last, before, alert)))
    )
      last.push(alert);
    else {
      const group = [alert];
      if (!isUnneeded) open.set(id, [group, last]);
      groups.push(group);
    }
  }
  return groups;
}

function isSetBack(last: readonly AlertRecord[], before: readonly AlertRecord[], next: AlertRecord): boolean {
  const sentAt = (group: readonly AlertRecord[]): number => Math.max(0, ...group.flatMap(sendsIn).map(({ at }) => at));
  const [lastAt, staleAt] = [sentAt(last), sentAt(before)];
  return before[0]?.level !== next.level && lastAt > 0 && lastAt < staleAt && staleAt <= publishedAt(next);
}

const sendsIn = ({ deliveries, steps }: AlertRecord) => [
  ...deliveries,
  ...steps.filter(({ did }) => did === 'attempted'),
];

interface Accounts {
  readonly twins: ReadonlyMap<string, readonly AlertRecord[]>;
  /** The record that speaks for each event, newest first. */
  readonly events: readonly AlertRecord[];
}

const grouped = new WeakMap<HostState['alerts'], Accounts>();

/** Of an event's records, the one with the earliest of these fates says what has become of the event. */
const telling: readonly Fate[] = [
  'partial',
  'delivered',
  'waiting',
  'failed',
  'lost',
  'unknown',
  'held',
  'unmatched',
  'unneeded',
];

/**
 * A record that is being retried speaks first, unless its receiver has already accepted one of its twins. Likewise, a
 * record that a handler has given up speaks last once that handler has accepted a twin, as after *Send again*.
 */
function speakerOf(twins: readonly AlertRecord[]): AlertRecord | undefined {
  if (twins.length === 1) return twins[0];
  const accepted = twins.flatMap(handlerResults).flatMap(({ handler, state }) => (state === 'accepted' ? handler : []));
  const isLacking = (alert: AlertRecord, wanted: HandlerResult['state']): boolean =>
    handlerResults(alert).some(
      ({ handler, state }) => state === wanted && (alert.inline || !accepted.includes(handler)),
    );

  const place = (alert: AlertRecord): number => {
    if (isRetried(alert) && isLacking(alert, 'retrying')) return -1;

    const fate = fateOf(alert);
    const hasGivenUp = handlerResults(alert).some(({ state }) => state === 'given-up');
    const isMadeGood = fate === 'partial' && hasGivenUp && !isLacking(alert, 'given-up');
    return isMadeGood ? telling.length : telling.indexOf(fate);
  };
  return twins.toSorted((a, b) => place(a) - place(b))[0];
}

function groupsOf({ alerts }: HostState): Accounts {
  const known = grouped.get(alerts);
  if (known !== undefined) return known;
  const groups = sameEvents(alerts);
  const speakers = new Set(groups.map(speakerOf));
  const made = {
    twins: new Map(groups.flatMap((group) => group.map(({ key }) => [key, group] as const))),
    events: alerts.filter((alert) => speakers.has(alert)),
  };
  grouped.set(alerts, made);
  return made;
}

const listed = new WeakMap<HostState, readonly AlertAccount[]>();

/** One account for each event, as the person on call would count them. The newest is first. */
export function eventAccounts(host: HostState): readonly AlertAccount[] {
  const accounts =
    listed.get(host) ??
    groupsOf(host)
      .events.map((alert) => accountOf(host, alert))
      .filter(({ fate }) => fate !== 'unneeded');
  listed.set(host, accounts);
  return accounts;
}

/** The account of a finished event changes only with its records. A flood has a thousand of them in each state. */
const finished = new WeakMap<AlertRecord, AlertAccount>();

export function accountOf(host: HostState, alert: AlertRecord): AlertAccount {
  const found = groupsOf(host).twins.get(alert.key);
  const twins = found?.includes(alert) === true ? found : [alert];
  const known = finished.get(alert);
  if (known?.twins.length === twins.length && known.twins.every((twin, index) => twin === twins[index])) return known;
  const fate = fateOf(alert);
  const results = handlerResults(alert);
  const sends = sendsOf(host, twins);
  const senders = [...new Set(sends.flatMap(({ member }) => member ?? []))];
  const account: AlertAccount = {
    alert,
    twins,
    fate,
    hold: holdOf(alert) ?? waitingHoldOf(alert),
    wait: fate === 'waiting' ? waitOf(host, alert, results) : null,
    senders,
    times: timesSent(twins),
    sentAt: sends.at(-1)?.at ?? null,
    takenOverBy: takerOf(host, twins, senders),
    error: errorOf(results),
  };
  if (fate !== 'waiting') finished.set(alert, account);
  return account;
}

function sendsOf(
  { members }: HostState,
  twins: readonly AlertRecord[],
): readonly { member: string | null; at: number }[] {
  return twins
    .flatMap(sendsIn)
    .map(({ member, at }) => ({ member: member === null ? null : nameOf(members, member), at }))
    .toSorted((a, b) => a.at - b.at);
}

/** One request may settle several records. So if the inbox has got any of them, only those count. */
export function timesSent(twins: readonly AlertRecord[]): number {
  if (twins.length > 1 && twins.some(({ outcome }) => outcome === 'partial')) return mostPerHandler(twins);

  const arrived = twins.filter(({ deliveries }) => deliveries.length > 0);
  const reported = twins.filter(({ steps }) => steps.some(({ did }) => did === 'attempted'));
  const sent = [arrived, reported].find(({ length }) => length > 0);
  return sent === undefined ? Math.max(...twins.map(timesOf)) : sent.reduce((sum, twin) => sum + timesOf(twin), 0);
}

/** If some handlers have given a record up, its twin may have gone only to those. */
function mostPerHandler(twins: readonly AlertRecord[]): number {
  const sends = twins.flatMap(handlerResults).flatMap(({ handler, acceptedBy }) => acceptedBy.map(() => handler));
  const counts = sends.map((handler) => sends.filter((other) => other === handler).length);
  return Math.max(...counts, ...twins.map(timesOf));
}

function takerOf({ members }: HostState, twins: readonly AlertRecord[], senders: readonly string[]): string | null {
  const takers = twins.flatMap(({ steps }) => steps.filter(isTakeover)).map(({ member }) => nameOf(members, member));
  return senders.every((sender) => takers.includes(sender)) ? (senders[0] ?? null) : null;
}

function errorOf(results: readonly HandlerResult[]): string {
  const troubled =
    results.find(({ state }) => state === 'retrying') ?? results.find(({ state }) => state === 'given-up');
  if (troubled === undefined) return '';
  const { error, reason } = troubled;
  return error === '' && reason !== null ? dropReasonText[reason] : error.replace(/(?<![.\s])[.\s]+$/, '');
}

function waitOf(host: HostState, alert: AlertRecord, results: readonly HandlerResult[]): Wait {
  const current = ownersOf(host, alert.topic);
  const owners = current.length > 0 ? current : alert.owners;
  const doers = (...kinds: readonly AlertStep['did'][]): readonly string[] => [
    ...new Set(alert.steps.filter(({ did }) => kinds.includes(did)).map(({ member }) => nameOf(host.members, member))),
  ];
  if (!alert.inline && owners.length > 0 && owners.every((name) => isDown(host, name))) return { for: 'owners' };
  const retrying = results.filter(({ state }) => state === 'retrying');
  if (retrying.length > 0)
    return {
      for: 'receiver',
      failures: retrying.reduce((sum, one) => sum + one.failures, 0),
      refused: doers('failed'),
    };
  // While a receiver fails, events queue up behind the retries, so the delay does not say when they will be sent.
  const turns = retriedTopics(host).has(alert.topic) ? [] : turnsOf(host, alert);
  if (turns.length > 0) return { for: 'turn', turns };
  const holders = doers('received', 'waiting', 'asking', 'took-over');
  const member = [...doers('took-over'), ...owners].find((name) => holders.includes(name) && !isDown(host, name));
  return member === undefined ? { for: 'link' } : { for: 'sender', member };
}

const retried = new WeakMap<HostState['alerts'], ReadonlySet<string>>();

function retriedTopics({ alerts }: HostState): ReadonlySet<string> {
  const topics = retried.get(alerts) ?? new Set(alerts.filter(isRetried).map(({ topic }) => topic));
  retried.set(alerts, topics);
  return topics;
}

const holders: Readonly<Record<Exclude<Hold['by'], 'other-rule'>, string>> = {
  silence: 'a silence',
  acknowledgement: 'an acknowledgement',
  inhibitor: 'an inhibit rule',
};

/** For example, `a silence (disk swap)`. */
export function holdText({ by, reason }: Hold): string {
  if (by === 'other-rule') return otherAlertText(reason);
  return reason === '' ? holders[by] : `${holders[by]} (${reason})`;
}

/** Why the event has not reached all its receivers, as a clause. Empty if it has. */
export function obstacleOf({ topics }: HostState, { alert, fate, hold, wait, error }: AlertAccount): string {
  if (hold !== null) return `${holdText(hold)} held it back`;
  if (wait !== null) return waitText(wait, alert.topic, error);
  if (fate === 'failed' || fate === 'partial') return `a handler gave up${error === '' ? '' : ` (${error})`}`;
  const isHandled = alert.steps.some(({ did }) => did === 'handled');
  if (fate === 'lost') return isHandled ? 'its owner did not know that the alert had been sent' : 'no owner handled it';
  if (fate === 'unneeded') return 'the receivers already had this level, or a newer one';
  if (fate === 'unknown') return 'the app has not seen what became of it';
  if (fate === 'delivered') return '';
  const hasHandlers = topics.some(({ topic, handlers }) => topic === alert.topic && handlers > 0);
  return hasHandlers ? 'its handlers passed it on to another topic, or none matched' : `${alert.topic} has no handlers`;
}

function waitText(wait: Wait, topic: string, error: string): string {
  switch (wait.for) {
    case 'owners':
      return `no owner of ${topic} is running`;
    case 'link':
      return `no running owner of ${topic} has received it`;
    case 'turn':
      return `${wait.turns[0]?.member ?? 'an owner'} is waiting for its turn`;
    case 'receiver':
      return `a handler is retrying${error === '' ? '' : ` (${error})`}`;
    case 'sender':
      return `${wait.member} has it, and no receiver has accepted it`;
  }
}
