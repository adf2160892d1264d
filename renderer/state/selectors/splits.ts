/** The ways to split a cluster with one action, and the sides that its cut links make. */
import type { LinkFaultState } from '../../../electron/contract/state.ts';
import { inWords, listed, numberOf } from './words.ts';

/** Groups of member names. Every member is in exactly one. */
export type Division = readonly (readonly string[])[];

export interface Split {
  readonly id: 'member' | 'owners-apart' | 'owners-together' | 'halves' | 'all';
  readonly name: string;
  readonly sides: Division;
}

/** `owners` are those of the topic on the map, by rank. Each division of the members is offered only once. */
export function splitsOf(members: readonly string[], owners: readonly string[], chosen: string): readonly Split[] {
  const others = members.filter((name) => !owners.includes(name));
  const dealt = [...owners, ...others].filter((_, index) => index % 2 === 0);
  const two = (side: readonly string[]): Division => [
    members.filter((name) => side.includes(name)),
    members.filter((name) => !side.includes(name)),
  ];
  const splits: readonly Split[] = [
    { id: 'member', name: `${chosen} alone`, sides: two([chosen]) },
    { id: 'owners-apart', name: 'An owner on each side', sides: owners.length > 1 ? two(dealt) : [] },
    { id: 'owners-together', name: 'All owners on one side', sides: two(owners) },
    { id: 'halves', name: 'In halves', sides: two(members.slice(0, Math.ceil(members.length / 2))) },
    { id: 'all', name: 'Every member alone', sides: members.map((name) => [name]) },
  ];
  return splits
    .filter((split) => splits.find((other) => isSameDivision(other.sides, split.sides)) === split)
    .filter(({ sides }) => sides.length > 1 && sides.every(({ length }) => length > 0));
}

export function isSameDivision(a: Division, b: Division): boolean {
  return a.length === b.length && a.every((side) => b.some((other) => other.join() === side.join()));
}

/** A link that is cut in one direction connects nobody, because every probe and every call needs its answer. */
export function cutSides(members: readonly string[], links: readonly LinkFaultState[]): Division {
  const cuts = new Set(links.flatMap(({ from, to, cut }) => (cut ? [`${from} ${to}`, `${to} ${from}`] : [])));
  const sides: (readonly string[])[] = [];
  for (const first of members) {
    if (sides.some((side) => side.includes(first))) continue;
    const reached = new Set([first]);
    // The loop also visits the members that it adds.
    for (const from of reached) for (const to of members) if (!cuts.has(`${from} ${to}`)) reached.add(to);
    sides.push(members.filter((name) => reached.has(name)));
  }
  return sides;
}

/** For example, `2 from 1 and 3`, or `2 | 1, 3` in the short form. */
export function divisionText(sides: Division, form: 'long' | 'short' = 'long'): string {
  if (sides.length > 2) return `${inWords(sides.length)} sides`;
  const [small = [], large = []] = sides.toSorted((a, b) => a.length - b.length).map((side) => side.map(numberOf));
  if (small.length > 3) return `${small.length} and ${large.length} members`;
  if (form === 'short') return `${small.join(', ')} | ${large.length > 2 ? 'rest' : large.join(', ')}`;
  return `${small.join(', ')} from ${large.length > 2 ? 'the rest' : listed(large)}`;
}
