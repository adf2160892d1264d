/** How handlers connect topics. */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import { listOf, textOf } from '../json-parts.ts';

/** The names of options are not case-sensitive. */
export function optionOf({ options }: Pick<HandlerSpec, 'options'>, name: string): JsonValue | undefined {
  return Object.entries(options ?? {}).find(([key]) => key.toLowerCase() === name)?.[1];
}

/** The topics that a handler passes events on to. */
export function fedTopics(spec: Pick<HandlerSpec, 'kind' | 'options'>): readonly string[] {
  if (spec.kind === 'publish') return listOf(optionOf(spec, 'topics')).map(textOf);
  return spec.kind === 'aggregate' || spec.kind === 'group' ? [textOf(optionOf(spec, 'topic'))] : [];
}
