import type { HandlerSpec } from '../../alerts/model/event.ts';

/** An alert node's own handlers, plus one for each service with `global = true` that the node doesn't already use. */
export function inlineSpecs(
  own: readonly Pick<HandlerSpec, 'kind' | 'options'>[],
  globals: readonly Pick<HandlerSpec, 'kind'>[],
  topic: string,
): readonly HandlerSpec[] {
  const added = globals.filter(({ kind }) => own.every((handler) => handler.kind !== kind));
  return [...own, ...added.map(({ kind }) => ({ kind, options: {} }))].map(({ kind, options }, index) => ({
    id: `${kind}-${index}`,
    topic,
    kind,
    options,
    match: '',
  }));
}
