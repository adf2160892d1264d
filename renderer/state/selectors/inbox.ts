/** What the map and the status sentence say about the inbox: what arrived last, what is waiting, and how it fails. */
import { eventAccounts, type AlertAccount } from '../../../electron/contract/alert-account.ts';
import { publishedAt } from '../../../electron/contract/alert-times.ts';
import { isInboxFault, type InboxFault } from '../../../electron/contract/inbox-faults.ts';
import type { HostState, LevelName } from '../../../electron/contract/state.ts';
import { nameOf } from './names.ts';
import { shortEvent } from './topics.ts';
import { counted, figure, listed, numberOf, timesWord } from './words.ts';

/** The deliveries of one alert since its level last changed. */
export interface Arrived {
  readonly event: string;
  readonly level: LevelName;
  readonly isInline: boolean;
  readonly count: number;
  readonly senders: readonly string[];
  /** When the last of them arrived. */
  readonly at: number;
}

/** Only this many of the newest alerts are searched, so that a flood doesn't slow the map down. */
const recentAlerts = 100;
/** Two tasks that report the same thing do so within this time. */
const togetherMs = 10_000;

/** What has arrived, newest first. Deliveries of one alert count together until its level changes. */
function recentArrivals({ alerts, members, lab }: HostState): readonly Arrived[] {
  const all = alerts
    .slice(0, recentAlerts)
    .flatMap((alert) => alert.deliveries.map((delivery) => ({ ...delivery, alert })))
    .toSorted((a, b) => b.at - a.at)
    // The inbox counts only the deliveries since it was emptied.
    .slice(0, lab.deliveries);
  const arrivals: Arrived[] = [];
  for (const { alert, member, at } of all) {
    const { event, level, inline: isInline } = alert;
    const index = arrivals.findLastIndex((each) => each.event === event);
    const later = arrivals[index]?.level === level ? arrivals[index] : undefined;
    const senders = [...new Set([...(later?.senders ?? []), ...(member === null ? [] : [nameOf(members, member)])])];
    if (later === undefined) arrivals.push({ event, level, isInline, count: 1, senders, at });
    else arrivals[index] = { ...later, count: later.count + 1, senders: senders.toSorted() };
  }
  return arrivals;
}

/** The last `count` arrivals, in the order in which they came. */
export function lastArrivals(host: HostState, count: number): readonly Arrived[] {
  return recentArrivals(host).slice(0, count).toReversed();
}

/**
 * The alert that arrived last, and those with which other tasks have reported the same level for the same host. Alerts
 * from topics come first. Members may raise one alert with different times (rule D16), so these count together.
 */
export function latestArrivals(host: HostState): readonly Arrived[] {
  const arrivals = recentArrivals(host).filter(
    ({ event }, index, all) => all.findIndex((other) => other.event === event) === index,
  );
  const [newest] = arrivals;
  if (newest === undefined) return [];
  return arrivals
    .filter(({ event, level }) => shortEvent(event) === shortEvent(newest.event) && level === newest.level)
    .filter(({ at }) => newest.at - at < togetherMs)
    .toSorted((a, b) => Number(a.isInline) - Number(b.isInline));
}

/** For example, `once, from 2`, `twice: 1 and 3` or `3× by script`. */
export function arrivedText({ count, senders, isInline }: Pick<Arrived, 'count' | 'senders' | 'isInline'>): string {
  const times = count > 2 ? `${count}×` : timesWord(count);
  if (isInline) return `${times} by script`;
  if (senders.length === 0 || senders.length > 2) return times;
  return `${times}${senders.length === 1 ? ', from' : ':'} ${listed(senders.map(numberOf))}`;
}

/** An alert normally arrives within milliseconds. */
const overdueMs = 1_500;

/** The alerts that are being retried or are overdue, oldest first. */
export function overdueAlerts(host: HostState, now: number): readonly AlertAccount[] {
  return eventAccounts(host)
    .filter(({ wait, alert }) => wait !== null && (wait.for === 'receiver' || now - publishedAt(alert) >= overdueMs))
    .toReversed();
}

/** For example, `2 waiting` and `5 failed attempts`. Empty if no alert is overdue. */
export function backlogLines(host: HostState, now: number, topics?: readonly string[]): readonly string[] {
  const waiting = overdueAlerts(host, now).filter(({ alert }) => topics?.includes(alert.topic) !== false);
  const failures = waiting.reduce((sum, { wait }) => sum + (wait?.for === 'receiver' ? wait.failures : 0), 0);
  if (waiting.length === 0) return [];
  return [`${figure(waiting.length)} waiting`, ...(failures === 0 ? [] : [counted(failures, 'failed attempt')])];
}

/** The inbox's faults, each with the member that it affects, or null for all. */
export function inboxFaults({ faults }: HostState): readonly (InboxFault & { readonly member: string | null })[] {
  return faults.flatMap(({ kind, members: [member = null], delayMs = 0 }) =>
    isInboxFault(kind) ? { kind, member, delayMs } : [],
  );
}

/** The fault that keeps this member from reaching the inbox. Its own takes precedence over that for all members. */
export function refusalOf(host: HostState, name: string): InboxFault | null {
  const faults = inboxFaults(host);
  const fault = faults.find(({ member }) => member === name) ?? faults.find(({ member }) => member === null);
  return fault === undefined || fault.kind === 'inbox-slow' ? null : fault;
}

/** For example, `down` or `503 for 2`. Null if the inbox works. */
export function inboxFaultLabel(host: HostState): string | null {
  const [fault, ...others] = inboxFaults(host);
  if (fault === undefined) return null;
  if (others.length > 0) return `${others.length + 1} faults`;
  return `${fault.kind.replace('inbox-', '')}${fault.member === null ? '' : ` for ${numberOf(fault.member)}`}`;
}

interface InboxLines {
  /** The inbox's fault, or else the number of deliveries. */
  readonly state: string;
  /** The level of the alert that arrived last, if that is what the lines describe. */
  readonly level: LevelName | null;
  readonly lines: readonly string[];
  readonly isBacklog: boolean;
}

/** The text of the inbox's card on the map. Waiting alerts take the place of the one that arrived last. */
export function inboxLines(host: HostState, now: number): InboxLines {
  const { deliveries } = host.lab;
  const plain = {
    state: inboxFaultLabel(host) ?? counted(deliveries, 'delivery', 'deliveries'),
    level: null,
    isBacklog: false,
  };
  const backlog = backlogLines(host, now);
  if (backlog.length > 0) return { ...plain, lines: backlog, isBacklog: true };
  const [arrived] = latestArrivals(host);
  if (arrived === undefined || deliveries === 0) return { ...plain, lines: deliveries === 0 ? ['nothing yet'] : [] };
  return { ...plain, level: arrived.level, lines: [shortEvent(arrived.event), arrivedText(arrived)] };
}
