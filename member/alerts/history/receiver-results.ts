/**
 * Says what a script's present handlers may take from results that were written under an earlier list of handlers (rule
 * D18). IDs are positions, so they prove nothing, and neither does a likeness of options. Only two things count:
 *
 * - A result belongs to the handlers that have exactly its receiver.
 * - If a receiver has failed and is gone, each handler of its kind owes that level, until its own receiver accepts it.
 */
import type { HandlerSpec } from '../model/event.ts';
import type { Change, HandlerResult } from '../model/notes.ts';
import { receiverMark } from '../model/script-topic.ts';
import { hasFailed } from './handler-standing.ts';

/** The change, with its results under the IDs of `handlers`. `writers` are those that it was written for, if known. */
export function forHandlers(change: Change, writers: readonly HandlerSpec[], handlers: readonly HandlerSpec[]): Change {
  const marked = distinct(change.results.map((result) => withReceiver(result, writers)));
  const present = new Set(handlers.map(receiverMark));
  const owed = unsettled(marked.filter(({ receiver }) => !present.has(receiver ?? '')));

  const results = handlers.flatMap((spec) =>
    [...marked.filter(({ receiver }) => receiver === receiverMark(spec)), ...owedBy(spec, owed)].map((result) => ({
      ...result,
      handler: spec.id,
    })),
  );
  results.sort((a, b) => a.ms - b.ms);

  const unheardCount = Math.max(0, change.handlerCount - countHandlers(change.results));
  return { ...change, results, handlerCount: Math.min(countHandlers(results) + unheardCount, handlers.length) };
}

/** Whether the result is that of another receiver than the one that this handler has now. */
export function isOfOtherReceiver({ receiver }: HandlerResult, spec: HandlerSpec): boolean {
  return typeof receiver === 'string' && receiver !== receiverMark(spec);
}

/** Members before 1.0 don't name the receiver. If its options are unknown too, it gets a name that no handler has. */
function withReceiver(result: HandlerResult, writers: readonly HandlerSpec[]): HandlerResult {
  if (typeof result.receiver === 'string') return result;

  const writer = writers.find(({ id }) => id === result.handler);
  return { ...result, receiver: writer === undefined ? `former ${result.handler}` : receiverMark(writer) };
}

/** An earlier edit may have given one failure to several handlers. */
function distinct(results: readonly HandlerResult[]): readonly HandlerResult[] {
  const keyOf = ({ receiver, outcome, ms, member, hold }: HandlerResult): string =>
    JSON.stringify([receiver, outcome, ms, member, hold?.id]);
  return [...new Map(results.map((result) => [keyOf(result), result])).values()];
}

/** The failures that their receivers have not made good. What was given up has not arrived, so it may be sent again. */
function unsettled(results: readonly HandlerResult[]): readonly HandlerResult[] {
  const served = new Set(results.filter(({ outcome }) => outcome === 'accepted').map(({ receiver }) => receiver));
  return results
    .filter((result) => hasFailed(result) && !served.has(result.receiver))
    .map((result) => (result.outcome === 'given-up' ? { ...result, obstacle: result.obstacle ?? 'request' } : result));
}

/** Only a handler's last failure decides, so one that is never sent again must not hide one that is. */
function owedBy({ kind }: HandlerSpec, failures: readonly HandlerResult[]): readonly HandlerResult[] {
  const ofKind = failures.filter((failure) => failure.kind === kind);
  const obstructed = ofKind.filter(({ obstacle }) => Boolean(obstacle));
  return obstructed.length > 0 ? obstructed : ofKind;
}

function countHandlers(results: readonly HandlerResult[]): number {
  return new Set(results.map(({ handler }) => handler)).size;
}
