/** A group's details list the messages of its alerts. Services that have no place for HTML get them as text. */
import type { AlertEvent } from '../../alerts/model/event.ts';
import { shortText } from '../shorten.ts';

/** So that one long message doesn't take the room of the others. */
const longestLine = 500;
const lineBreak = '<br>\n';

export function linesAsHtml(lines: readonly string[]): string {
  return lines
    .map((line) => line.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;'))
    .join(lineBreak);
}

/** Empty for an alert that is no group. */
export function alertLines({ isGroup, details }: AlertEvent): readonly string[] {
  if (isGroup !== true || details === '') return [];
  return details
    .split(lineBreak)
    .map((line) => line.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&'))
    .map((line) => shortText(line, longestLine));
}

/** The event's message, and below it those of a group's alerts. The worst come first, so a service may cut the end. */
export function fullMessage(event: AlertEvent, separator = '\n'): string {
  return [event.message, ...alertLines(event)].join(separator);
}
