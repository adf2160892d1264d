/** What an alert's state keeps about where its event came from. That depends on what the topic's handlers read. */
import type { Trail } from '../model/copy.ts';
import type { Publication } from '../model/publication.ts';
import type { EventOrigin } from '../model/register.ts';
import { mapValues, toWireValue } from '../wire/events.ts';
import type { HandlerQueue } from './delivery.ts';
import type { DeliveryState } from './state.ts';

const noTags = {};

/** Null for an event that comes from neither a task nor a group, such as that of an `aggregate` handler. */
export function originOf({ handlers }: DeliveryState, publication: Publication, { via }: Trail): EventOrigin | null {
  const { topic, task, node, name, group, tags, fields, level, isCleared, roster } = publication;
  if (task === '' && !roster) return null;
  const origin = { task, node, name, group, tags: level === 'OK' ? noTags : tags, isCleared, via: via[0] ?? null };
  if (level !== 'OK' && handlers.get(topic)?.some(mayReadFields) === true)
    return { ...origin, roster: roster ?? null, fields: mapValues(fields, toWireValue) };
  return roster ? { ...origin, roster } : origin;
}

/** Goes by the definition, because the group may run only on other owners. */
function mayReadFields({ spec }: HandlerQueue): boolean {
  return spec.kind === 'group' && spec.match !== '';
}
