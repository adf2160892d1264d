/**
 * Keeps the undelivered events of a script's handlers with the right handler across an edit (rule D18). Such an
 * *inline* handler is named after its position in the script, which an edit can change. Its backlog must move with it,
 * or old events would reach another handler's receiver, or its own after newer ones.
 *
 * An inline handler keeps its backlog when an edit moves it within the script, and the owners still know those events
 * by its former ID. If its options are gone, the backlog goes to a new handler of its kind, never to an unchanged one.
 */
import type { HandlerSpec } from '../model/event.ts';
import type { StepContext } from '../step/state.ts';
import { handlerName, nextSequence, type HandlerQueue } from './delivery.ts';
import { persistQueue } from './local-deliveries.ts';
import type { DeliveryState } from './state.ts';

/** Call this with the new name of each inline topic whose node has been renumbered. */
export function followRenamedTopics(context: StepContext<DeliveryState>, names: ReadonlyMap<string, string>): void {
  const taken = new Set(names.values());
  const moves = new Map<HandlerQueue, HandlerSpec>();
  for (const queue of stoppedQueues(context)) {
    const topic = names.get(queue.spec.topic);
    if (topic !== undefined) moves.set(queue, { ...queue.spec, topic });
    else if (taken.has(queue.spec.topic)) moves.set(queue, outOfTheWay(context, queue));
  }

  move(context, moves);
}

/**
 * Call this before a topic's handlers start. A backlog goes to the handler with the same options. If there is none, it
 * goes to one of its kind that is not among the `former` ones, and never to a handler that the edit has left unchanged.
 */
export function followMovedHandlers(
  context: StepContext<DeliveryState>,
  topic: string,
  former: readonly HandlerSpec[],
  specs: readonly HandlerSpec[],
): void {
  const queues = stoppedQueues(context).filter(({ spec }) => spec.topic === topic);
  const isUnmoved = (queue: HandlerQueue, spec: HandlerSpec): boolean =>
    queue.spec.id === spec.id && isAlike(queue.spec, spec);
  const moved = queues.filter((queue) => !specs.some((spec) => isUnmoved(queue, spec)));
  const moves = new Map<HandlerQueue, HandlerSpec>();

  for (const spec of specs) {
    const own = moved.find((queue) => !moves.has(queue) && isAlike(queue.spec, spec));
    if (own !== undefined && !queues.some((queue) => isUnmoved(queue, spec))) moves.set(own, spec);
  }

  const isServed = (spec: HandlerSpec): boolean => queues.some((queue) => isAlike(queue.spec, spec));
  const free = new Set(specs.filter((spec) => !isServed(spec) && !former.some((one) => isAlike(one, spec))));
  const isInPlace = ({ spec }: HandlerQueue): number => Number([...free].some(({ id }) => id === spec.id));

  for (const queue of moved.filter((one) => !moves.has(one)).sort((a, b) => isInPlace(b) - isInPlace(a))) {
    const { id, kind } = queue.spec;
    const ofKind = [...free].filter((spec) => spec.kind === kind);
    const heir = ofKind.find((spec) => spec.id === id) ?? (queue.isDeleted ? undefined : ofKind[0]);

    if (heir !== undefined) {
      free.delete(heir);
      moves.set(queue, { ...queue.spec, id: heir.id });
    } else if (specs.some((spec) => spec.id === id)) moves.set(queue, outOfTheWay(context, queue));
  }
  move(context, moves);
}

function stoppedQueues({ state }: StepContext<DeliveryState>): readonly HandlerQueue[] {
  return [...state.drainingQueues.values()].filter(({ isInline }) => isInline);
}

function isAlike(spec: HandlerSpec, { kind, options }: HandlerSpec): boolean {
  return spec.kind === kind && JSON.stringify(spec.options) === JSON.stringify(options);
}

/** A unique name for the backlog of a removed handler, whose name another one has taken. */
function outOfTheWay({ state }: StepContext<DeliveryState>, { spec }: HandlerQueue): HandlerSpec {
  return { ...spec, id: `${spec.kind}-removed-${nextSequence(state)}` };
}

/** All move at once, because one may get the former name of another. */
function move(context: StepContext<DeliveryState>, moves: ReadonlyMap<HandlerQueue, HandlerSpec>): void {
  const { drainingQueues } = context.state;
  for (const { spec } of moves.keys()) drainingQueues.delete(handlerName(spec));

  for (const [queue, spec] of moves) {
    queue.spec = spec;
    drainingQueues.set(handlerName(spec), queue);
    persistQueue(context, queue);
  }
}
