/** Reads the HTML of an alert's `details` as plain text. */
import { ownOf } from '../values/own-members.ts';

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: '\u00A0' };

/** Reverses what the `details` template does to its values. */
export function unescapeHtml(html: string): string {
  return html.replaceAll(/&(?:#(\d{1,4})|([a-z]+));/g, (all, code: string | undefined, name: string) =>
    code === undefined ? (ownOf(entities, name) ?? all) : String.fromCharCode(Number(code)),
  );
}

const blocks = new Set('br p div h1 h2 h3 h4 h5 h6 hr ul ol li dl dt dd table tr pre blockquote'.split(' '));
const inline = new Set(
  'a b i u em strong code tt span font small img html head body title thead tbody td th'.split(' '),
);

/** A link keeps its address. What only looks like a tag, as in `ssh <host>`, stays. */
export function textOfHtml(html: string): string {
  let address = '';
  const textOfTag = (tag: string, slash: string, given: string, at: number, all: string): string => {
    const name = given.toLowerCase();
    if (name === 'a' && slash === '') address = /\shref\s*=\s*["']?([^"'\s>]+)/i.exec(tag)?.[1] ?? '';
    if (name === 'a' && slash !== '' && address !== '' && !all.endsWith(address, at)) return ` ${address} `;
    if (blocks.has(name)) return '\n';
    return inline.has(name) ? (name === 'td' || name === 'th' ? ' ' : '') : tag;
  };
  const text = html
    .replaceAll(/<style[^<>]*>[^<]*<\/style>|<!doctype[^<>]*>/gi, '')
    .replaceAll(/<(\/?)([a-z][a-z\d]*)(?:[\s/][^<>]*)?>/gi, textOfTag);
  const lines = unescapeHtml(text).split('\n');
  return lines
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .join('\n');
}
