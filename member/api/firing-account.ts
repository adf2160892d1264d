/** Combines what the members say is firing, and puts it in words, for the window and for `kapacitor firing`. */
import { atOnce, sortedInSteps, type Steps } from '../base/cores/steps.ts';
import type { FiringAlert, RefusedRecoveries } from './firing.ts';

export function firingKey({ topic, id }: Pick<FiringAlert, 'topic' | 'id'>): string {
  return `${topic}\n${id}`;
}

/** The list has an ID once for each topic. This is the same alert as each other task with that ID has raised it. */
export function ofOtherTasks<Alert extends Pick<FiringAlert, 'topic' | 'other-tasks'>>(alert: Alert): readonly Alert[] {
  return (alert['other-tasks'] ?? []).map((other) => ({ ...alert, ...other }));
}

export const severity = { INFO: 1, WARNING: 2, CRITICAL: 3 } as const;

export type FiringLevel = FiringAlert['level'];

/** A row shows the first of these that applies. */
export type AlertState =
  | 'given-up'
  | 'failing'
  | 'no-owner'
  | 'stale'
  | 'beat-overdue'
  | 'silenced'
  | 'acknowledged'
  | 'forwarded'
  | Exclude<FiringAlert['delivery'], 'failing'>;

export interface Firing extends FiringAlert {
  readonly key: string;
  readonly sinceMs: number;
  readonly state: AlertState;
  /** The level on each member that lists the alert. */
  readonly levels: Readonly<Record<string, FiringLevel>>;
  /** The member whose report of the delivery is shown. */
  readonly member: string;
}

export function deliveryState({ delivery, failure, forwarded }: FiringAlert): AlertState {
  if (failure?.['given-up'] === true) return 'given-up';
  return forwarded === true ? 'forwarded' : delivery;
}

const worstFirst: readonly AlertState[] = ['given-up', 'failing', 'waiting', 'no-handler', 'forwarded', 'delivered'];

/**
 * Members that share an alert report on the same messages, so one that knows wins over one that doesn't. If each member
 * sends its own, "unknown" is worse than "delivered".
 */
function deliveryRank(alert: FiringAlert): number {
  // If another member lists the same level, an owner has it.
  if (alert['no-owner'] === true) return worstFirst.length + 1;
  if (deliveryState(alert) !== 'unknown') return worstFirst.indexOf(deliveryState(alert));
  return alert.local === true ? worstFirst.indexOf('waiting') + 0.5 : worstFirst.length;
}

/** A member that lists a lower level of a shared alert is behind, and reports on an earlier message. */
function isWorse(a: FiringAlert, b: FiringAlert): boolean {
  const [higher, worse] = [severity[a.level] - severity[b.level], deliveryRank(b) - deliveryRank(a)];
  return (a.local === true ? worse || higher : higher || worse) > 0;
}

function stateOf(alert: FiringAlert): AlertState {
  const { delivery, stale, silence, acknowledgement } = alert;
  if (delivery === 'failing') return deliveryState(alert);
  if (alert['no-owner'] === true) return 'no-owner';
  if (stale === true) return 'stale';
  if (silence !== undefined) return 'silenced';
  if (alert['beat-overdue'] === true && acknowledgement === undefined) return 'beat-overdue';
  return acknowledgement === undefined ? deliveryState(alert) : 'acknowledged';
}

const isAttended = ({ state }: Firing): boolean =>
  state === 'stale' || state === 'silenced' || state === 'acknowledged';

/**
 * The shared alerts that some member can still end. Those are not stale, whatever another member says. One that has
 * just joined may lack the task, and may not have asked the others yet.
 */
function endableKeys(lists: ReadonlyMap<string, { readonly alerts: readonly FiringAlert[] }>): ReadonlySet<string> {
  const alerts = [...lists.values()].flatMap((list) => list.alerts);
  return new Set(alerts.filter(({ stale, local }) => stale !== true && local !== true).map(firingKey));
}

/** An alert fires if any member says so. Sorted by failing delivery, level, unattended first, and then newest first. */
export function mergeFiring(
  lists: ReadonlyMap<string, { readonly alerts: readonly FiringAlert[] }>,
): readonly Firing[] {
  return atOnce(mergeFiringInSteps(lists));
}

export function* mergeFiringInSteps(
  lists: ReadonlyMap<string, { readonly alerts: readonly FiringAlert[] }>,
): Steps<readonly Firing[]> {
  const endable = endableKeys(lists);
  const found = new Map<
    string,
    { alert: FiringAlert; highest: FiringAlert; member: string; readonly levels: Record<string, FiringLevel> }
  >();
  for (const [member, { alerts }] of lists)
    for (const alert of alerts) {
      yield;
      const key = firingKey(alert);
      const known = found.get(key);
      if (known === undefined) found.set(key, { alert, highest: alert, member, levels: { [member]: alert.level } });
      else {
        known.levels[member] = alert.level;
        if (isWorse(alert, known.alert)) Object.assign(known, { alert, member });
        if (severity[alert.level] > severity[known.highest.level]) known.highest = alert;
      }
    }
  const all: Firing[] = [];
  for (const [key, { alert: reported, highest, member, levels }] of found) {
    const alert = reported.stale === true && endable.has(key) ? { ...reported, stale: false } : reported;
    const { level, message } = highest.level === alert.level ? alert : highest;
    const own = { key, sinceMs: Date.parse(alert.since), state: stateOf(alert), levels, member };
    all.push(Object.assign(own, alert, { level, message }));
    yield;
  }
  return yield* sortedInSteps(
    all,
    (a, b) =>
      Number(b.delivery === 'failing') - Number(a.delivery === 'failing') ||
      severity[b.level] - severity[a.level] ||
      Number(isAttended(a)) - Number(isAttended(b)) ||
      b.sinceMs - a.sinceMs ||
      (a.key < b.key ? -1 : 1),
  );
}

/** For each handler, the report of the member that knows of the most. */
export function mergeRecoveries(
  lists: ReadonlyMap<string, { readonly recoveries?: readonly RefusedRecoveries[] | undefined }>,
): readonly (RefusedRecoveries & { readonly member: string })[] {
  const all = [...lists].flatMap(([member, { recoveries = [] }]) => recoveries.map((one) => ({ ...one, member })));
  all.sort((a, b) => a.count - b.count);
  return [...new Map(all.map((one) => [`${one.handler} ${one.topic}`, one])).values()];
}

export function recoveriesText({ topic, handler, count, ids }: RefusedRecoveries): string {
  const [alerts, them] = count === 1 ? [ids.join(), 'it'] : [`${count} alerts`, 'them'];
  return `The handler ${handler} of ${topic} has failed to send the recovery of ${alerts}. Its receiver may still show ${them} as open.`;
}

/** How a time in RFC 3339 is written: to the minute, or as how long ago it was. */
export interface TimeWords {
  readonly minute: (time: string) => string;
  readonly age: (time: string) => string;
}

/** Says whether the level will reach a receiver that has failed to get it (rule D18). */
export function givenUpText(failure: FiringAlert['failure']): string {
  if (failure?.obstacle === undefined) return 'failed, no more retries';
  return failure.obstacle === 'address' ? 'refused, will try again' : 'refused until corrected';
}

export function stateText({ state, failure, silence, acknowledgement }: Firing, { minute, age }: TimeWords): string {
  if (state === 'given-up' && failure !== undefined) return `${failure.handler}: ${givenUpText(failure)}`;
  if (state === 'failing' && failure !== undefined) return `${failure.handler}: retrying for ${age(failure.since)}`;
  if (state === 'silenced' && silence !== undefined) return `Silenced until ${minute(silence.until)}`;
  if (state === 'acknowledged' && acknowledgement !== undefined) {
    const { author, time, until } = acknowledgement;
    return `Acknowledged by ${author} at ${minute(time)}${until === undefined ? '' : `, until ${minute(until)}`}`;
  }
  const words: Partial<Record<AlertState, string>> = {
    'no-owner': 'Waiting: no owner has it',
    stale: 'Stale: nothing can end it',
    'beat-overdue': 'Stopped: no recent beat',
    'no-handler': 'No handler gets it',
    forwarded: 'Passed on to another topic',
    waiting: 'Being sent',
    delivered: 'Delivered',
  };
  return words[state] ?? 'Delivery unknown';
}

export const stateFilters = {
  failing: ({ delivery }: Firing) => delivery === 'failing',
  acknowledged: ({ acknowledgement }: Firing) => acknowledgement !== undefined,
  silenced: ({ silence }: Firing) => silence !== undefined,
  stale: ({ stale }: Firing) => stale === true,
} satisfies Partial<Record<AlertState, unknown>>;

export interface FiringFilter {
  readonly level: FiringLevel | null;
  readonly state: keyof typeof stateFilters | null;
  /** Each word must occur in the alert's ID, message, topic, task or in one of its tags, written as `name=value`. */
  readonly text: string;
}

export const noFilter: FiringFilter = { level: null, state: null, text: '' };

/** The text in which each alert is searched. It is built once for each list, so that typing stays fast. */
export function searchTexts(alerts: readonly Firing[], nameOf: (task: string) => string): ReadonlyMap<Firing, string> {
  return new Map(
    alerts.map((alert) => {
      const { id, message, topic, task = '', tags = {} } = alert;
      let text = `${id} ${message} ${topic} ${task} ${nameOf(task)}`;
      for (const [name, value] of Object.entries(tags)) text += ` ${name}=${value}`;
      return [alert, text.toLowerCase()];
    }),
  );
}

export function filterFiring(
  texts: ReadonlyMap<Firing, string>,
  { level, state, text }: FiringFilter,
): readonly Firing[] {
  const words = text
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
  const found: Firing[] = [];
  for (const [alert, own] of texts)
    if ((level === null || alert.level === level) && (state === null || stateFilters[state](alert)))
      if (words.every((word) => own.includes(word))) found.push(alert);
  return found;
}
