/**
 * Two indexes of the names in a block of notes, so that a search reads only the blocks that may have an answer. A Bloom
 * filter in memory finds whole names. A list in the store, about a tenth of the block's size, finds patterns.
 */
import { shownTopic } from '../../base/rules/script-topic.ts';
import { pattern } from '../matchers/matching.ts';
import type { Note } from '../model/notes.ts';

/** With the 300 or so terms of a block, about one block in 400 is read in vain. */
const bitCount = 4096;

/** A term is the hash of a field's name and value. The names of tags start with `=`. */
export function termOf(field: string, value: string): number {
  return quickHash(value, quickHash(field));
}

/** The Bloom filter of a block. Each character holds four bits, as a letter from `a` to `p`. */
export function termsOf(notes: readonly Note[]): string {
  const nibbles = new Uint8Array(bitCount / 4);
  const add = (term: number): void => {
    for (let round = 0; round < multipliers.length; round++) {
      const bit = bitOf(term, round);
      nibbles[bit >> 2] = (nibbles[bit >> 2] ?? 0) | (1 << (bit & 3));
    }
  };

  for (const note of notes) {
    forEachName(note, (field, value) => add(termOf(field, value)));
    if (note.kind !== 'change') continue;
    if (note.handlerCount === 0) add(termOf('outcome', 'no-handler'));
    for (const { outcome } of note.results) add(termOf('outcome', outcome));
  }

  return String.fromCharCode(...nibbles.map((nibble) => 97 + nibble));
}

function forEachName(note: Note, take: (field: string, value: string) => void): void {
  const { topic, task, tags } = note.kind === 'change' ? note : note.match;
  take('topic', shownTopic(topic));
  take('task', task);
  take('id', note.kind === 'change' ? note.event : note.match.id);
  for (const name in tags) take(`=${name}`, tags[name] ?? '');
}

/** The values of each field, joined by `|`. One long text is parsed and searched much faster than a list. */
export type BlockNames = { readonly [field: string]: string };

/** Names and patterns are changed alike, so a pattern still finds every name that it matches. */
const withoutBars = (text: string): string => (text.includes('|') ? text.replaceAll('|', ' ') : text);

export function namesOf(notes: readonly Note[]): BlockNames {
  const fields = new Map<string, Set<string>>();
  const take = (field: string, value: string): void =>
    void fields.set(field, (fields.get(field) ?? new Set<string>()).add(withoutBars(value)));

  for (const note of notes) forEachName(note, take);
  return Object.fromEntries(Array.from(fields, ([field, values]) => [field, [...values].join('|')]));
}

/** Tells whether a block may have a value of this field that matches the pattern. */
export function namesFilter(field: string, source: string): (names: BlockNames) => boolean {
  const parts = withoutBars(source).split('*');
  const matches = pattern(withoutBars(source));
  return ({ [field]: values }) =>
    values !== undefined && parts.every((part) => values.includes(part)) && values.split('|').some(matches);
}

/** False if the block certainly lacks the term. */
export function mayHave(terms: string, term: number): boolean {
  for (let round = 0; round < multipliers.length; round++) {
    const bit = bitOf(term, round);
    if (((terms.charCodeAt(bit >> 2) - 97) & (1 << (bit & 3))) === 0) return false;
  }
  return true;
}

const multipliers = [0x9e3779b1, 0x85ebca6b, 0xc2b2ae35, 0x27d4eb2f, 0x165667b1] as const;

function bitOf(term: number, round: number): number {
  return Math.imul(term ^ (term >>> 15), multipliers[round] ?? 1) >>> 20;
}

/** FNV-1a over UTF-16 code units, because encoding the text would cost more than hashing it. */
export function quickHash(text: string, seed = 0x811c9dc5): number {
  let hash = seed;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}
