/** Builds HTML. Every value in a template is escaped, unless it is `Html` itself, so users' text stays text. */
import { shortText } from '../../handlers/shorten.ts';

class Html {
  readonly source: string;
  constructor(source: string) {
    this.source = source;
  }
}

export type { Html };

/** False and undefined print nothing, so that a condition can stand in a template. */
export type Part = Html | string | number | false | undefined | readonly Part[];

export function markup(texts: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return new Html(texts.map((text, index) => text.replaceAll(/\n\s*/g, ' ') + sourceOf(parts[index])).join(''));
}

function sourceOf(part: Part): string {
  if (part instanceof Html) return part.source;
  if (part === false || part === undefined) return '';
  return typeof part === 'object' ? part.map(sourceOf).join('') : escaped(String(part));
}

/** Control characters, and those that reverse the direction of the text after them, could disguise what it says. */
function escaped(text: string): string {
  return text
    .replaceAll(/[^\P{Cc}\t\n\r]|[\u202A-\u202E\u2066-\u2069]/gu, '\uFFFD')
    .replaceAll(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** Shortens a text until it takes at most `bytes` in the page. */
export function clipped(text: string, bytes: number): string {
  let short = shortText(text, bytes);
  for (let size = bytesOf(short); size > bytes && short.length > 1; size = bytesOf(short))
    short = shortText(text, Math.max(1, Math.floor((short.length * bytes) / size)));
  return short;
}

function bytesOf(part: Part): number {
  return Buffer.byteLength(sourceOf(part));
}

/** Renders the first items, as many as fit into `bytes`, and then says how many are left. */
export function fitting<T>(
  items: readonly T[],
  bytes: number,
  render: (item: T, index: number) => Html,
  more: (count: number) => Part,
): readonly Part[] {
  const parts: Html[] = [];
  let room = bytes;
  for (const [index, item] of items.entries()) {
    const part = render(item, index);
    room -= bytesOf(part);
    if (room < 0) return [...parts, more(items.length - index)];
    parts.push(part);
  }
  return parts;
}

/** An address ends before a space, a quote or a bracket, and before the punctuation of its sentence. */
const address = /(\bhttps?:\/\/(?:[^\s\p{C}<>"'`()[\]]|\([^\s\p{C}<>"'`()]*\))+(?<![.,;:!?\u2026]))/iu;

/** Like `clipped`, with links. An address that doesn't fit is left out, because a part of it would lead elsewhere. */
export function linked(text: string, bytes: number): Part {
  const parts: Part[] = [];
  let room = bytes;
  for (const [index, piece] of text
    .slice(0, bytes + 1)
    .split(address)
    .entries()) {
    const isLink = index % 2 === 1 && URL.canParse(piece);
    const part = isLink ? markup`<a href="${piece}" rel="noreferrer">${piece}</a>` : piece;
    if (bytesOf(part) > room) return [...parts, isLink || room < 4 ? '…' : clipped(piece, room)];
    parts.push(part);
    room -= bytesOf(part);
  }
  return parts;
}
