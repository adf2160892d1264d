/** Shortens members' names without losing what tells them apart. */

/** A name of this length fits wherever names are shown. */
const alwaysFits = 12;

/** Splits a long name after the words that another member's name begins with too. */
export function splitName(name: string, names: readonly string[]): readonly [shared: string, own: string] {
  const others = names.filter((other) => other !== name);
  const ends = name.length <= alwaysFits ? [] : Array.from(name.matchAll(/[^\p{L}\p{N}]/gu), ({ index }) => index);

  const at = ends.findLast((end) => others.some((other) => other.startsWith(name.slice(0, end)))) ?? 0;
  return [name.slice(0, at), name.slice(at)];
}

/** The name in at most `length` characters. */
export function shortName(name: string, names: readonly string[], length: number): string {
  if (name.length <= length) return name;

  const [shared, own] = splitName(name, names);
  const kept = shared === '' ? own : `${shared.slice(0, Math.max(0, length - own.length - 1))}…${own}`;
  return kept.length <= length ? kept : `${kept.slice(0, length - 1)}…`;
}
