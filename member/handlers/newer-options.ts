/** Finds what members of 0.3.0 and earlier refuse in a handler. As its topic's owner, such a member would send nothing. */
import type { HandlerSpec } from '../alerts/model/event.ts';
import { newerOptionIn } from '../api/handler-check.ts';
import { parseGoDuration } from '../base/duration.ts';
import { handlerKind } from './registry.ts';

/** Names the first such option or value. Null if there is none. */
export function newerOption({ kind, options }: Pick<HandlerSpec, 'kind' | 'options'>): string | null {
  const option = newerOptionIn(kind, options);
  if (option !== undefined) return `the option "${option}"`;
  const fields = handlerKind(kind)?.form.fields ?? [];
  for (const [key, value] of Object.entries(options ?? {})) {
    const name = key.toLowerCase();
    const isDuration = fields.some((field) => field.name === name && field.shape === 'duration');
    if (isDuration && typeof value === 'string' && parseGoDuration(value) === undefined)
      return `the unit in "${name}: ${value}"`;
  }
  return null;
}
