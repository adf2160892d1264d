/**
 * Gives a script topic the records of what its handlers have done under another name: before the script's handlers were
 * edited, or before they were shared. A refused level is then still reported, and is sent again (rules D13 and D18).
 */
import { grouped } from '../../base/values/grouped.ts';
import { withoutHandlersHash } from '../../base/rules/script-topic.ts';
import type { HandlerSpec } from '../model/event.ts';
import type { SilencesState } from '../silences/state.ts';
import { isAbandoned } from '../step/owners.ts';
import type { StepContext } from '../step/state.ts';
import type { Successor } from '../topics/state.ts';

/** `own` is the node's inline topic. Call this once its handlers have started. */
export function inheritResults(context: StepContext<SilencesState>, own: string, topic: string): void {
  const { state } = context;
  const handlers = state.handlers.get(topic)?.map(({ spec }) => spec) ?? [];
  const sameIds = (some: readonly HandlerSpec[]) => new Map(some.map(({ id }) => [id, id]));

  // After a restart, the options of the former handlers are unknown. Only the sole one of its kind can't have moved.
  const sole = [...grouped(handlers, ({ kind }) => kind).values()].filter(({ length }) => length === 1).flat();
  const alike = [...state.topics.keys()].filter((id) => withoutHandlersHash(id) === withoutHandlersHash(topic));
  const formers = new Map(alike.map((id) => [id, sameIds(sole)]));

  const closed = state.formerScriptTopics.get(own);
  if (closed === undefined) formers.set(own, sameIds(handlers));
  else formers.set(closed.topic, newIds(closed.handlers, handlers));

  formers.delete(topic);
  state.successors.delete(topic);
  for (const [former, ids] of formers) {
    state.successors.set(former, { topic, ids: lateIds(ids) });
    for (const event of state.topics.get(own)?.events.keys() ?? []) move(context, former, event, { topic, ids });
  }
}

/** An event that was under way at the edit ends under the former name. Call this now and then. */
export function inheritLateResults(context: StepContext<SilencesState>): void {
  const { state } = context;
  for (const [former, { topic }] of state.successors)
    if (!state.handlers.has(topic) || !state.topics.has(former)) state.successors.delete(former);
  if (state.successors.size === 0) return;

  for (const { change } of Array.from(state.history.open.all())) {
    const { topic: former, event } = change;
    const successor = state.successors.get(former);
    if (successor === undefined) continue;

    // The results of members that still run the former script are their own.
    if (state.topics.get(former)?.isInline === true || isAbandoned(state, former))
      move(context, former, event, successor);
  }
}

function move(
  { state, out }: StepContext<SilencesState>,
  former: string,
  event: string,
  { topic, ids }: Successor,
): void {
  const member = state.view.isInitialized ? '' : undefined;
  state.history.open.move(out, { topic: former, event }, { topic, member }, ids);
}

/**
 * A handler's ID is its position, so it follows its options instead. One whose options have gone was corrected, if exactly
 * one new handler of its kind has taken its place.
 */
function newIds(before: readonly HandlerSpec[], after: readonly HandlerSpec[]): Map<string, string> {
  const receiverOf = ({ kind, options }: HandlerSpec): string => JSON.stringify([kind, options]);
  const only = (some: readonly HandlerSpec[], others: readonly HandlerSpec[], kind: string) =>
    some.filter((one) => one.kind === kind && others.every((other) => receiverOf(other) !== receiverOf(one)));

  const ids = new Map<string, string>();
  for (const old of before) {
    const added = only(after, before, old.kind);
    const isCorrected = added.length === 1 && only(before, after, old.kind).length === 1;
    const next = after.find((one) => receiverOf(one) === receiverOf(old)) ?? (isCorrected ? added[0] : undefined);
    if (next !== undefined) ids.set(old.id, next.id);
  }
  return ids;
}

/** A waiting event moves with its handler, so its result may have either ID. Handlers that have swapped places can't be told apart. */
function lateIds(ids: ReadonlyMap<string, string>): Map<string, string> {
  const taken = new Set(ids.values());
  const clear = [...ids].filter(([old, next]) => old === next || (!ids.has(next) && !taken.has(old)));
  return new Map(clear.flatMap(([old, next]) => [[old, next] as const, [next, next] as const]));
}
