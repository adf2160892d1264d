/**
 * Gives a script's handlers the records of what was done before the script was edited, or before its handlers were
 * shared. A level that a receiver lacks is then still reported, and is sent again (rules D13 and D18).
 * `history/receiver-results.ts` says which handler gets which record.
 *
 * A script's results name their receiver, by a digest of the handler's options. Why: its ID is only a position. After
 * an edit, a result goes to the handlers with that digest. If there is none, an acceptance is dropped, and a failure or
 * an event that was still waiting goes to every handler of its kind. Each then gets the level, unless its own
 * acceptance is on record. Why: a needless copy is harmless, and a wrong guess loses a page.
 */
import { shownTopic, withoutHandlersHash } from '../../base/rules/script-topic.ts';
import { inScriptTopic, specsOf } from '../history/late-results.ts';
import { changesOf } from '../history/open-changes.ts';
import { forHandlers } from '../history/receiver-results.ts';
import type { HandlerSpec } from '../model/event.ts';
import { feedOf } from '../model/script-topic.ts';
import type { SilencesState } from '../silences/state.ts';
import type { StepContext } from '../step/state.ts';
import { succeed, takeGoneTopics } from '../topics/former-handlers.ts';

type Context = StepContext<SilencesState>;

/** `own` is the node's inline topic. Call this once its handlers have started. `isNew` is about its script topic. */
export function inheritResults(context: Context, own: string, isNew: boolean): void {
  const { state, out } = context;
  const shared = state.scriptTopics.get(own);
  const formers = formerNames(state, own, shared);
  const unsure = isNew && shared !== undefined && !state.closedHandlers.has(own) ? otherNames(state, shared) : [];
  const present = specsOf(state, own);

  succeed(state, own, formers);

  for (const [event, { level }] of state.topics.get(own)?.events.outlines() ?? []) {
    for (const topic of unsure)
      if (!formers.has(topic) && state.history.open.get({ topic, event })?.change.level === level)
        copyResults(context, { topic, event }, [], shared);

    for (const [topic, writers] of formers) {
      copyResults(context, { topic, event }, writers, shared);
      const kept = topic === own ? present : [];
      state.history.open.rewrite(out, { topic, event }, (change) => forHandlers(change, writers, kept));
    }
  }
}

/** The topics that may have the node's results, each with its handlers as far as they are known. */
function formerNames(state: SilencesState, own: string, shared: string | undefined) {
  const names = new Map<string, readonly HandlerSpec[]>();
  const closed = state.closedHandlers.get(own);
  const sharedNow = shared === undefined ? [] : specsOf(state, shared);

  for (const id of shared === undefined ? [] : state.topics.keys())
    if (withoutHandlersHash(id) === withoutHandlersHash(shared ?? '')) names.set(id, []);
  for (const [id, former] of state.formerTopics) if (former.own === own) names.set(id, former.handlers);

  // Only results without a receiver need these. After a restart, their script most likely is the present one.
  names.set(own, closed ?? [...specsOf(state, own), ...sharedNow]);
  const formerShared = closed?.find(({ scriptTopic }) => scriptTopic !== undefined);
  if (closed !== undefined && formerShared !== undefined) names.set(feedOf(formerShared), closed);

  if (shared !== undefined) names.delete(shared);
  return names;
}

/**
 * After a restart, a name doesn't tell which of the task's nodes has had it, if handlers were added or removed. The
 * results are only copied, because they may be those of a node that has yet to start.
 */
function otherNames({ topics, handlers }: SilencesState, shared: string): readonly string[] {
  const ofTask = `${shownTopic(shared)}:`;
  return [...topics.keys()].filter((id) => id.startsWith(ofTask) && !handlers.has(id));
}

function copyResults(
  { state, out }: Context,
  from: { readonly topic: string; readonly event: string },
  writers: readonly HandlerSpec[],
  shared: string | undefined,
): void {
  const open = state.history.open.get(from);
  if (open === undefined || shared === undefined) return;

  const handlers = specsOf(state, shared);
  const changes = changesOf(open).map((change) => inScriptTopic(state, shared, forHandlers(change, writers, handlers)));
  if (changes.some(({ results }) => results.length > 0)) state.history.open.adopt(out, changes);
}

/** Forgets the former names whose topics have been deleted, with their results. Call this now and then. */
export function pruneFormerTopics({ state, out }: Context): void {
  const gone = takeGoneTopics(state);
  if (gone.size > 0) state.history.open.removeAll(out, ({ topic }) => gone.has(topic));
}
