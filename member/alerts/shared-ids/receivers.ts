/**
 * Says what one rule's OK does at a receiver to another rule's alert with the same ID (rule D54).
 *
 * A chat or a mail gets an OK at once, unless its message begins with `ID is OK`. Why: the rule's own words are true
 * there.
 *
 * Alerta, and a handler with a template in its options, get it at once too. Why: they may keep the rules apart.
 */
import type { HandlerSpec } from '../model/event.ts';
import type { Publication } from '../model/publication.ts';

/** These show people the message, and keep no incident. */
const chats = new Set(['discord', 'hipchat', 'pushover', 'slack', 'smtp', 'talk', 'teams', 'telegram']);

export function isChat({ kind }: HandlerSpec): boolean {
  return chats.has(kind);
}

/** Whether the receiver would take this OK for the end of every fault with its ID. */
export function endsWholeId(spec: HandlerSpec, { event, message }: Publication): boolean {
  // A rule's own words for its recovery are true in a chat. The default message, which an empty one becomes, names only the ID.
  if (isChat(spec) && message.trim() !== '' && !message.startsWith(`${event} is OK`)) return false;
  // Alerta also knows an alert by its measurement.
  return spec.kind !== 'alerta' && !hasTemplate(spec);
}

/** A template may name another address, or another key, for each rule. Links and details are only shown. */
function hasTemplate({ options }: HandlerSpec): boolean {
  const telling = Object.entries(options ?? {}).filter(([name]) => name !== 'links' && name !== 'details');
  return JSON.stringify(telling).includes('{{');
}
