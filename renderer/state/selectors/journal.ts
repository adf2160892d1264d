/**
 * The journal shown beside the map during playback. It lists what members observed around the selected time, which
 * faults the user injected, and what arrived in the inbox.
 */
import type { ObservationNotice } from '../../../electron/contract/notices.ts';
import type { ActiveFault, HostState, LabMember } from '../../../electron/contract/state.ts';
import { countUntil, type Film } from '../replay/film.ts';
import { faultGroups } from './fault-groups.ts';
import type { StatusLog } from '../status-log.ts';
import { nameOf } from './names.ts';
import { readNumber, readText, readTexts } from '../observation-fields.ts';
import { shortEvent } from './topics.ts';
import { capital, duration, listed, numberOf } from './words.ts';
import { otherAlertText } from '../../../member/base/alerts/other-alert.ts';
import { ownOf } from '../../../member/base/values/own-members.ts';
import { dropReasonText } from './retries.ts';

export interface JournalLine {
  readonly key: string;
  readonly at: number;
  /**
   * The source of the line: the member that made the observation, a fault set by the user, the inbox, or a mark (a
   * named point in time).
   */
  readonly by: { readonly member: string } | { readonly fault: ActiveFault['kind'] | 'healed' } | 'inbox' | 'mark';
  readonly text: string;
  /** Whether the line is emphasised. Used for important news, such as a member's status change or a delivery. */
  readonly isStrong: boolean;
}

interface Words {
  readonly text: string;
  readonly isStrong?: boolean;
  /** True for very frequent kinds of lines, which are shown only on request. */
  readonly isRoutine?: boolean;
}

type Teller = (fields: {
  readonly observer: string;
  /** The member that the observation is about. */
  readonly about: string;
  /** Reads a field of the observation that holds a member ID, and returns that member's name. */
  readonly name: (field: string) => string;
  readonly names: (field: string) => string;
  readonly number: (field: string) => number;
  readonly text: (field: string) => string;
  readonly flag: (field: string) => boolean;
  /** The alert event's level and short name, such as `CRITICAL web-03`. */
  readonly event: string;
}) => Words | null;

const tellers: Readonly<Record<string, Teller>> = {
  'probe-started': ({ about }) => ({ text: `Probes ${about}`, isRoutine: true }),
  'probe-acked': ({ about, number }) => ({
    text: `${about} replied in ${duration(number('roundTripMs'))}`,
    isRoutine: true,
  }),
  'probe-indirect': ({ about, names }) => ({
    text:
      names('relays') === '' ? `No reply from ${about}` : `No reply from ${about}; asks ${names('relays')} to probe it`,
  }),
  'probe-failed': ({ about }) => ({ text: `No reply from ${about} through other members either` }),
  suspected: ({ about, observer, name }) => ({
    text: name('from') === observer ? `Suspects ${about}` : `Learns that ${numberOf(name('from'))} suspects ${about}`,
    isStrong: true,
  }),
  'suspicion-confirmed': ({ about, name }) => ({ text: `${numberOf(name('from'))} suspects ${about} too` }),
  refuted: ({ about, observer, number }) => ({
    text:
      about === observer
        ? `Announces that it is still alive (incarnation ${number('incarnation')})`
        : `${about} announces that it is still alive (incarnation ${number('incarnation')})`,
    isStrong: true,
  }),
  status: ({ about, text }) => {
    if (text('status') === 'suspect') return null;
    if (text('status') === 'dead') return { text: `Declares ${about} dead`, isStrong: true };
    return { text: `Sees ${about} ${text('status') === 'left' ? 'leave' : 'alive'}`, isStrong: true };
  },
  forgotten: ({ about }) => ({ text: `Drops ${about} from its member list` }),
  'cluster-state': ({ text }) => ({ text: `Is ${text('state')}`, isStrong: true }),
  'member-added': ({ about }) => ({ text: `Adds ${about} to the cluster`, isStrong: true }),
  'member-removed': ({ about }) => ({ text: `Removes ${about} from the cluster`, isStrong: true }),
  'handler-changed': ({ text }) => ({
    text: `Handler ${text('handler')} on topic ${text('topic')} was ${text('change')}`,
  }),
  published: ({ event }) => ({ text: `Publishes ${event}` }),
  'publication-received': ({ event, name }) => ({
    text: `Gets ${event} from ${numberOf(name('from'))}`,
    isRoutine: true,
  }),
  'owner-waiting': ({ event, number }) => ({ text: `Holds ${event} for ${duration(number('waitMs'))}` }),
  'owner-asking': ({ event, names }) => ({ text: `Asks ${names('of')} whether ${event} was already handled` }),
  'owner-took-over': ({ event, names }) => ({
    text: `Takes over ${event}${names('unable') === '' ? '' : `, because ${names('unable')} did not get through`}`,
    isStrong: true,
  }),
  handled: ({ event }) => ({ text: `Is done with ${event}`, isStrong: true }),
  'delivered-twice': ({ event }) => ({ text: `${event} was handled twice`, isStrong: true }),
  'handler-attempt': ({ event, text, number }) => {
    if (text('error') === '') return { text: `Handler ${text('handler')} ran, ${duration(number('durationMs'))}` };
    const retry = number('retryInMs') === 0 ? '' : ` and retries in ${duration(number('retryInMs'))}`;
    return { text: `Handler ${text('handler')} failed on ${event}${retry}: ${text('error')}`, isStrong: true };
  },
  'delivery-dropped': ({ event, text, flag }) => {
    const reason = ownOf(dropReasonText, text('reason')) ?? text('reason');
    return {
      text: `Handler ${text('handler')} gives up on ${event}${flag('isForNow') ? ' for now' : ''}: ${reason}`,
      isStrong: text('reason') !== 'merged',
    };
  },
  'completion-received': ({ event, name }) => ({
    text: `Hears from ${numberOf(name('by'))} that ${event} has been handled`,
    isRoutine: true,
  }),
  'duplicate-dropped': ({ event }) => ({ text: `Drops a duplicate of ${event}`, isRoutine: true }),
  'change-missed': ({ event }) => ({ text: `Has dropped a change of ${event}, because a newer one was sent first` }),
  'ok-waiting': ({ text }) => ({
    text: `Handler ${text('handler')} holds the OK of ${text('event')} back for ${otherAlertText(text('holder'))}`,
  }),
  'inline-handled': ({ event }) => ({ text: `Handles ${event} inline` }),
  held: ({ event, text }) => ({
    text: `Holds ${event} back for ${text('by') === 'silence' ? 'a' : 'an'} ${text('by')}`,
  }),
  inhibited: ({ event }) => ({ text: `${event} is inhibited` }),
  'task-started': ({ text }) => ({ text: `Starts task ${text('task')}` }),
  'task-stopped': ({ text }) => ({ text: `Stops task ${text('task')}` }),
  'task-failed': ({ text }) => ({ text: `Task ${text('task')} failed: ${text('error')}`, isStrong: true }),
};

function wordsOf({ member: observer, observation }: ObservationNotice, members: readonly LabMember[]): Words | null {
  const text = (field: string): string => readText(observation, field) ?? '';
  const name = (field: string): string => nameOf(members, text(field));
  const teller = tellers[text('kind')];
  if (teller === undefined) return null;
  return teller({
    observer,
    about: name('member'),
    name,
    names: (field) => listed(readTexts(observation, field).map((each) => numberOf(nameOf(members, each)))),
    number: (field) => readNumber(observation, field) ?? 0,
    text,
    flag: (field) => observation[field] === true,
    event: `${text('level')} ${shortEvent(text('event'))}`.trim(),
  });
}

/** Whether stepping through a replay stops at this observation. */
export function isNotable(notice: ObservationNotice): boolean {
  const words = wordsOf(notice, []);
  return words !== null && words.isRoutine !== true;
}

export interface JournalSources {
  readonly film: Film;
  /** The latest state, which contains all alerts. */
  readonly host: HostState;
  readonly statusLog: StatusLog;
}

const linesBefore = 60;
const linesAfter = 40;
/**
 * How many observations before and after the selected time are searched for journal lines. Most observations are
 * successful probes.
 */
const noticesBefore = 1_500;
const noticesAfter = 800;

/** The journal lines from just before and after the time `at`, oldest first. */
export function journalAround(sources: JournalSources, at: number, hasRoutine: boolean): readonly JournalLine[] {
  const { film, host } = sources;
  const place = countUntil(film.notices, at);
  const first = Math.max(0, place - noticesBefore);
  /**
   * Tracks which member suspects which. Once a member is suspected, further unanswered probes to it count as routine
   * lines.
   */
  const suspicions = new Set<string>();
  const lines = film.notices.slice(first, place + noticesAfter).flatMap((notice, index): JournalLine[] => {
    const words = wordsOf(notice, host.members);
    if (words === null) return [];
    const kind = readText(notice.observation, 'kind');
    const suspicion = `${notice.member} ${readText(notice.observation, 'member') ?? ''}`;
    const isRepeated = (kind === 'probe-indirect' || kind === 'probe-failed') && suspicions.has(suspicion);
    if (kind === 'suspected') suspicions.add(suspicion);
    else if (kind === 'status' || kind === 'refuted') suspicions.delete(suspicion);
    if (!hasRoutine && (isRepeated || words.isRoutine === true)) return [];
    const { text, isStrong = false } = words;
    return [{ key: `notice ${first + index}`, at: notice.at, by: { member: notice.member }, text, isStrong }];
  });
  const others = [...faultLines(sources), ...deliveryLines(host), ...markLines(host)].toSorted((a, b) => a.at - b.at);
  const middle = countUntil(others, at);
  return [...lines, ...others.slice(Math.max(0, middle - linesBefore), middle + linesAfter)]
    .toSorted((a, b) => a.at - b.at)
    .filter(isNear(at));
}

/**
 * Returns a filter that keeps only the `linesBefore` lines before the time `at` and the `linesAfter` lines after it.
 */
function isNear(at: number): (line: JournalLine, index: number, all: readonly JournalLine[]) => boolean {
  return (_line, index, all) => {
    const place = countUntil(all, at);
    return index >= place - linesBefore && index < place + linesAfter;
  };
}

function faultLines({ statusLog, host }: JournalSources): readonly JournalLine[] {
  const names = host.members.map((member) => member.name);
  return faultGroups(statusLog.faults, names).flatMap(({ key, kind, from, to, words }): JournalLine[] => {
    const begun: JournalLine = {
      key: `fault ${key}`,
      at: from,
      by: { fault: kind },
      text: capital(words),
      isStrong: true,
    };
    if (to === null) return [begun];
    return [begun, { ...begun, key: `healed ${key}`, at: to, by: { fault: 'healed' }, text: `Healed: ${words}` }];
  });
}

function markLines({ marks = [] }: HostState): readonly JournalLine[] {
  return marks.map(({ at, name }) => ({ key: `mark ${at}`, at, by: 'mark', text: `Mark: ${name}`, isStrong: true }));
}

function deliveryLines({ alerts, members }: HostState): readonly JournalLine[] {
  return alerts.flatMap(({ key, level, event, deliveries }) =>
    deliveries.map(({ at, member }, index): JournalLine => {
      const from = member === null ? '' : ` from ${numberOf(nameOf(members, member))}`;
      const text = `${level} ${shortEvent(event)} arrived${from}`;
      return { key: `delivery ${key} ${index}`, at, by: 'inbox', text, isStrong: true };
    }),
  );
}
