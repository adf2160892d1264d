/**
 * A handler's entry lists the definitions that the API has replaced or deleted. By that list, a member sees that its
 * `[load]` file is older than the entry (rule D52).
 */
import { digest } from '../base/bytes/digest.ts';
import { sortedJson } from '../base/values/sorted-json.ts';
import type { HandlerDefinition, TableEntry } from './table-entry.ts';

/** The length of the longest list. */
export const mostReplaced = 16;

/** Leaves out the topic and the ID, which are the entry's key. This is a stored format. */
export function definitionDigest({ kind, options, match }: HandlerDefinition): string {
  return digest([sortedJson([kind, options, match])]);
}

/** The list after the API has replaced or deleted this entry. A full list keeps its first digest, which is the file's. */
export function replacedAfter(held: TableEntry | undefined): readonly string[] {
  const replaced = new Set(held?.replaced);
  if (held?.definition) replaced.add(definitionDigest(held.definition));

  return replaced.size > mostReplaced ? [...replaced].toSpliced(1, 1) : [...replaced];
}

/** Whether the API has replaced or deleted this definition of the entry's handler. */
export function wasReplaced(definition: HandlerDefinition, held: TableEntry | undefined): boolean {
  return held?.replaced?.includes(definitionDigest(definition)) === true;
}
