/** Says what is missing from the definitions that have been read. Has no side effects. */
import { unknownId } from '../../../member/api/odd-entries.ts';
import type { Definitions, ItemName } from './definitions.ts';

/** Whether an unreadable entry may be the named definition. */
export function mayBe(unread: ItemName, name: ItemName): boolean {
  return unread.kind === name.kind && unread.topic === name.topic && (unread.id === unknownId || unread.id === name.id);
}

/** One sentence for each entry. `fate` continues its name, as in `was left out`. */
export function unreadableLines({ unreadable }: Pick<Definitions, 'unreadable'>, fate: string): string[] {
  return unreadable.map((entry) => `${subjectOf(entry)} ${fate}: ${entry.reason}`);
}

/** The same for a comparison of several members. */
export function uncomparedEntries(
  members: readonly { readonly name: string; readonly before: Definitions }[],
): string[] {
  return members.flatMap(({ name, before }) =>
    unreadableLines(before, `on ${name} was not compared`).map((line) => `${line}.`),
  );
}

function subjectOf({ kind, id, topic }: ItemName): string {
  if (id !== unknownId) return `The ${kind} ${id}`;
  return topic === null ? `A ${kind}` : `A part of the topic ${topic}`;
}
