/**
 * Finds the states that release 0.1.0 has stored. They name their group, but no task, and stay until their alert has
 * its next event.
 */
import type { Register } from './model/register.ts';

/** What `groupOf` returns for the events of this source. */
export function groupOfSource(source: string): string {
  return source.replace(/\|\d+@[^|=]*$/, '');
}

/** A group's name stands for each of its sources. */
export function areOneSource(a: string | null, b: string | null): boolean {
  return a === b || (a !== null && b !== null && (groupOfSource(a) === b || a === groupOfSource(b)));
}

/** The heads that may stand in for a source that has none under its own name. */
export function headsOfGroup(heads: readonly Register[], source: string): readonly Register[] {
  const group = groupOfSource(source);
  if (group === source) return heads.filter((head) => areOneSource(head.source, group));
  return [source, group].flatMap((name) => heads.find((head) => head.source === name) ?? []);
}
