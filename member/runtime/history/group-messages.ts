/**
 * Links an alert's entry in the history to the message that has told a person about it (rule D42). A `group` handler
 * takes many changes of level, and later sends one message of its own. For each such change on a page, `HistoryApi` has
 * this file search the group's entries for that message.
 */
import { keyOf } from '../../alerts/model/roster.ts';
import type { Change, GroupAlert, HandlerResult, Note } from '../../alerts/model/notes.ts';
import { startOf } from '../../alerts/history/position.ts';
import type { Search } from '../../alerts/history/search.ts';
import { alertKey } from '../../alerts/model/event-key.ts';
import { grouped } from '../../base/values/grouped.ts';
import { mostApartMs, searchChanges, type AskAll } from './history-search.ts';

/**
 * The message for each result of a `group` handler. Null if the group has sent nothing about the change, and missing if
 * that is unknown.
 */
export type GroupMessages = ReadonlyMap<HandlerResult, Change | null>;

/** A change that a `group` handler has taken into one of its groups. */
interface Taken {
  readonly change: Change;
  readonly result: HandlerResult;
  readonly group: GroupAlert;
}

/** A message later than this, or behind this many pages of the group's entries, is not found. */
const latestAfterMs = 86_400_000;
const mostPages = 10;

/** Makes one search for each group. `hasLeft` says whether the client has stopped waiting. */
export async function findGroupMessages(
  notes: readonly Note[],
  askAll: AskAll,
  hasLeft: () => boolean,
): Promise<GroupMessages> {
  const taken = notes
    .filter((note) => note.kind === 'change')
    .flatMap((change) =>
      change.results.flatMap((result): Taken[] => (result.group ? [{ change, result, group: result.group }] : [])),
    );

  const found = new Map<HandlerResult, Change | null>();
  for (const all of grouped(taken, ({ group }) => alertKey({ topic: group.topic, event: group.id })).values()) {
    const group = all[0]?.group;
    if (group === undefined) continue;

    const { changes, isWhole } = await searchChanges(searchFor(group, all), askAll, { mostPages, hasLeft });
    // An ID with a star also finds other groups.
    const messages = changes.filter(({ event }) => event === group.id).toReversed();
    for (const { change, result } of all) {
      const message = messageAbout(change, messages);
      if (message !== undefined) found.set(result, message);
      else if (isWhole && !messages.some((one) => mayReport(one, change))) found.set(result, null);
    }
  }

  return found;
}

/** The search for the group's own entries around these changes. */
function searchFor(group: GroupAlert, taken: readonly Taken[]): Search {
  const times = taken.map(({ change }) => change.ms);
  return {
    kind: 'history',
    match: { ...group, task: '', tags: {} },
    outcome: null,
    fromMs: Math.max(0, Math.min(...times) - mostApartMs),
    before: startOf(Math.max(...times) + latestAfterMs),
  };
}

/** `messages` are oldest first. One that was held back counts only until another has been sent in its place. */
function messageAbout({ event, level, timeNs }: Change, messages: readonly Change[]): Change | undefined {
  const key = keyOf(event);
  const ms = Number(BigInt(timeNs) / 1_000_000n);
  const about = messages.filter(({ reported }) =>
    reported?.some((one) => one.key === key && one.level === level && one.fromMs <= ms && ms <= one.toMs),
  );

  return about.find(({ isHeld }) => !isHeld) ?? about[0];
}

/**
 * Whether a message may be about the change without saying so, as in the history of 0.3.0.
 * A change of the group's level always reports something.
 */
function mayReport({ ms, level, previous, reported = [] }: Change, change: Change): boolean {
  return ms >= change.ms && level !== previous && reported.length === 0;
}
