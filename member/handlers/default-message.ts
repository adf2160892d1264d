/**
 * Gives an alert without a message the default one. Chronograf writes `message = ''` if its box is left empty, and
 * PagerDuty, Telegram and Pushover refuse such a page.
 */
import type { AlertEvent, HandlerSpec } from '../alerts/model/event.ts';

/** A program reads what these send, and may give an empty message a meaning. */
const forPrograms: ReadonlySet<string> = new Set(['exec', 'kafka', 'log', 'mqtt', 'post', 'snmptrap', 'tcp']);

export function withMessage({ kind }: HandlerSpec, event: AlertEvent): AlertEvent {
  if (event.message.trim() !== '' || forPrograms.has(kind)) return event;
  return { ...event, message: `${event.id} is ${event.level}` };
}
