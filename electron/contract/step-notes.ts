/**
 * Journals and films store the details of an alert's step as one text, its `note`. That text is a stored format, and
 * this file alone writes and reads the notes that have parts.
 */
import type { AlertStep } from './state.ts';

/** For `attempted`, `failed` and `gave-up`. `detail` is a duration or an error. */
export const handlerNote = (handler: string, kind: string, detail: string): string => `${handler}: ${kind}, ${detail}`;

export function readHandlerNote({ note }: AlertStep): { readonly handler: string; readonly detail: string } {
  const [, handler = note, detail = ''] = /^((?:(?!: ).)*): [^,]*, (.*)$/s.exec(note) ?? [];
  return { handler, detail };
}

/** Early journals have `attempted` for a failure too, with an error in place of the duration. */
export const isOldFailure = ({ did, note }: AlertStep): boolean =>
  did === 'attempted' && !/, [\d.]+ (ms|s|min \d+ s)$/.test(note);

export const publishedNote = (owners: readonly string[]): string =>
  owners.length === 0 ? '' : `to ${owners.join(', ')}`;

export const readPublishedNote = ({ note }: AlertStep): string[] =>
  note === '' ? [] : note.replace(/^to /, '').split(', ');

export const toldNote = (completer: string): string => `by ${completer}`;

export const askingNote = (owners: string, reason: string): string => `${owners}: ${reason}`;

export function readAskingNote({ note }: AlertStep): { readonly owners: string; readonly reason: string } {
  const [, owners = 'the other owners', reason = ''] = /^([^:]+): (.*)$/.exec(note) ?? [];
  return { owners, reason };
}

const dropTexts = {
  'same-event': '',
  'already-complete': 'the event had already been handled',
  'no-change': 'the level had not changed',
  late: 'a newer event had already been handled',
} as const;

type DropCause = keyof typeof dropTexts;

export const droppedNote = (from: string, cause: DropCause): string =>
  cause === 'same-event' ? `from ${from}` : `from ${from}: ${dropTexts[cause]}`;

export function readDroppedNote({ note }: AlertStep): {
  readonly from: string;
  readonly cause: DropCause;
  readonly text: string;
} {
  const [, from = '', text = ''] = /^from (.*?)(?:: (.*))?$/s.exec(note) ?? [];
  const cause = (['same-event', 'no-change', 'late'] as const).find((one) => dropTexts[one] === text);
  return { from, cause: cause ?? 'already-complete', text };
}
