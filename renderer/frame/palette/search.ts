/** Searches the command palette’s entries. */
import type { PaletteEntry } from './palette-entry.ts';

type Searched = Pick<PaletteEntry, 'title' | 'detail'>;

/** Finds the entries whose title contains every word of the query. If there are none, details are searched too. */
export function matchEntries<T extends Searched>(entries: readonly T[], query: string): readonly T[] {
  const words = query.toLowerCase().split(/\s+/);
  const hasAllWords = (text: string): boolean => words.every((word) => text.toLowerCase().includes(word));

  const byTitle = entries.filter(({ title }) => hasAllWords(title));
  if (byTitle.length > 0) return byTitle;

  return entries.filter(({ title, detail = '' }) => hasAllWords(`${title} ${detail}`));
}
