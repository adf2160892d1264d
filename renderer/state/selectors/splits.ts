/** The ways to split a cluster with one action. */
import { numberOf } from './words.ts';

export interface Split {
  readonly name: string;
  /** For example, `1 2 3 | 4 5`. Empty if it would be too long. */
  readonly detail: string;
  /** The links to cut. */
  readonly pairs: readonly (readonly [string, string])[];
}

/** `owners` are those of the topic on the map, by rank. Each division of the members is offered only once. */
export function splitsOf(members: readonly string[], owners: readonly string[]): readonly Split[] {
  const others = members.filter((name) => !owners.includes(name));
  const dealt = [...owners, ...others].filter((_, index) => index % 2 === 0);
  const two = (side: readonly string[]): readonly (readonly string[])[] => [
    members.filter((name) => side.includes(name)),
    members.filter((name) => !side.includes(name)),
  ];
  const all = [
    { name: 'An owner on each side', sides: owners.length > 1 ? two(dealt) : [] },
    { name: 'All owners on one side', sides: two(owners) },
    { name: 'In halves', sides: two(members.slice(0, Math.ceil(members.length / 2))) },
    { name: 'Every member alone', sides: members.map((name) => [name]) },
  ].filter(({ sides }) => sides.length > 1 && sides.every(({ length }) => length > 0));
  const keyOf = ({ sides }: (typeof all)[number]): string =>
    sides
      .map((side) => side.join())
      .toSorted()
      .join(' ');
  return all
    .filter((split, index) => all.findIndex((other) => keyOf(other) === keyOf(split)) === index)
    .map(({ name, sides }) => ({
      name,
      detail:
        members.length > 8 || sides.length > 3 ? '' : sides.map((side) => side.map(numberOf).join(' ')).join(' | '),
      pairs: sides.flatMap((side, index) =>
        side.flatMap((a) =>
          sides
            .slice(index + 1)
            .flat()
            .map((b) => [a, b] as const),
        ),
      ),
    }));
}
