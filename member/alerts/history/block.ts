/**
 * Packs a *block* of the history's notes for the store, and unpacks it. Notes become tuples without the names of their
 * fields, and each member's ID is written once. That makes a block under half as large. This is a stored format: add to
 * the end of a tuple, and never reorder one.
 */
import type { HistoryOutcome } from '../../base/alerts/history-words.ts';
import type { Obstacle } from '../model/handler-port.ts';
import type { Reported } from '../model/roster.ts';
import type { Level } from '../model/publication.ts';
import type { Act, Change, GroupAlert, HandlerResult, Hold, Note, RepeatCount, TestedValue } from '../model/notes.ts';

export type StoredBlock = {
  /** The IDs to which each `member` number refers. */
  readonly members: readonly string[];
  readonly changes: readonly StoredChange[];
  readonly acts: readonly Act[];
};

type StoredChange = readonly [
  ms: number,
  topic: string,
  event: string,
  task: string,
  tags: Change['tags'],
  level: Level,
  previous: Level,
  placeNs: string,
  /** Empty if it is the place. */
  timeNs: string,
  message: string,
  member: number,
  isHeld: boolean,
  handlerCount: number,
  results: readonly StoredResult[],
  counts: readonly RepeatCount[],
  /** Missing in the blocks of 0.3.0. */
  ...added:
    | []
    | [lastedMs: number | null]
    | [lastedMs: number | null, reported: readonly Reported[]]
    | [lastedMs: number | null, reported: readonly Reported[] | null, tested: readonly StoredValue[]],
];

type StoredValue = readonly [name: string, value: number | boolean];

type StoredResult = readonly [
  handler: string,
  kind: string,
  outcome: HistoryOutcome,
  afterMs: number,
  member: number,
  ...details:
    | []
    | [error: string | null, reason: string | null, hold: Hold | null]
    | [error: null, reason: null, hold: null, group: GroupAlert]
    | [error: string | null, reason: null, hold: null, group: null, obstacle: Obstacle],
];

export function toStoredBlock(notes: readonly Note[]): StoredBlock {
  const members: string[] = [];
  const numberOf = (member: string): number =>
    members.includes(member) ? members.indexOf(member) : members.push(member) - 1;

  const storedResult = (sinceMs: number, result: HandlerResult): StoredResult => {
    const { handler, kind, outcome, ms, member, error = null, reason = null, hold = null } = result;
    const head = [handler, kind, outcome, ms - sinceMs, numberOf(member)] as const;
    if (result.group) return [...head, null, null, null, result.group];
    if (result.obstacle) return [...head, error, null, null, null, result.obstacle];
    return (error ?? reason ?? hold) === null ? head : [...head, error, reason, hold];
  };

  const changes = notes
    .filter((note) => note.kind === 'change')
    .map((change): StoredChange => {
      const {
        ms,
        topic,
        event,
        task,
        tags,
        level,
        previous,
        placeNs,
        message,
        isHeld,
        handlerCount,
        counts = [],
      } = change;

      const timeNs = change.timeNs === placeNs ? '' : change.timeNs;
      const member = numberOf(change.member);
      const results = change.results.map((result) => storedResult(ms, result));

      // oxfmt-ignore
      const stored = [ms, topic, event, task, tags, level, previous, placeNs, timeNs, message,
        member, isHeld, handlerCount, results, counts, change.lastedMs ?? null] as const;
      const reported = change.reported?.length ? change.reported : null;
      if (change.tested?.length) return [...stored, reported, change.tested.map(toStoredValue)];

      return reported === null ? stored : [...stored, reported];
    });

  return { members, changes, acts: notes.filter((note) => note.kind !== 'change') };
}

export function fromStoredBlock({ members, changes, acts }: StoredBlock): readonly Note[] {
  const changeOf = (stored: StoredChange): Change => {
    // oxfmt-ignore
    const [ms, topic, event, task, tags, level, previous, placeNs, timeNs, message,
      member, isHeld, handlerCount, results, counts, lastedMs = null, reported, tested] = stored;
    return {
      kind: 'change',
      ms,
      topic,
      event,
      task,
      tags,
      level,
      previous,
      placeNs,
      timeNs: timeNs || placeNs,
      message,
      lastedMs,
      member: members[member] ?? '',
      isHeld,
      handlerCount,
      results: results.map(
        ([handler, kind, outcome, afterMs, by, error = null, reason = null, hold = null, group, obstacle]) => ({
          handler,
          kind,
          outcome,
          ms: ms + afterMs,
          member: members[by] ?? '',
          error,
          reason,
          hold,
          ...(group && { group }),
          ...(obstacle && { obstacle }),
        }),
      ),
      counts,
      ...(reported && { reported }),
      ...(tested && { tested: tested.map(fromStoredValue) }),
    };
  };
  return [...changes.map(changeOf), ...acts];
}

function toStoredValue({ name, value, isBoolean }: TestedValue): StoredValue {
  return [name, isBoolean ? value !== 0 : value];
}

function fromStoredValue([name, value]: StoredValue): TestedValue {
  return { name, value: Number(value), isBoolean: typeof value === 'boolean' };
}
