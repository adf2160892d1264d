/** Applies the intended differences to recordings before they are played. The recorded files stay as 1.5.4 answered. */
import { isDeepStrictEqual } from 'node:util';
import type { Group } from './packs.ts';

type Json = string | number | boolean | null | readonly Json[] | { readonly [key: string]: Json };

/** Values by dotted path. A regular expression matches a string; any other value must be equal. */
export type Where = Readonly<Record<string, RegExp | Json>>;

export interface IntendedDifference {
  /** Limits the entry to recordings whose name begins like this, such as `api/` or `cases/alert/flapping`. */
  readonly recordings?: string;
  /** Selects the objects that differ, at any depth of a recording. `{}` selects every object. */
  readonly where: Where;
  /** The dotted path from such an object to the field. Only the last part may be new. */
  readonly field: string;
  /**
   * What our member gives. Placeholders such as `@NUM@` work, and `undefined` means that the field is gone. For a long
   * text or a list, give a function that makes the new value from the recorded one.
   */
  readonly value: Json | undefined | ((recorded: never) => Json);
  readonly reason: string;
}

/** Selects the elements of a configuration section in all answers of `/config`. Their options are under `options`. */
export function configSection(name: string): Where {
  return { 'link.href': new RegExp(`^/kapacitor/v1/config/${name}/`) };
}

/** The keys under which recordings hold results. Everything else is input, which an entry never changes. */
const resultKeys = new Set(['expect', 'expected', 'answer', 'events', 'requests']);

/** Returns a changed copy of a group of recordings. */
export function amend<Recording>(
  group: string,
  recordings: Group<Recording>,
  differences: readonly IntendedDifference[],
): Group<Recording> {
  const amended = structuredClone(recordings);
  for (const difference of differences)
    for (const [name, recording] of Object.entries(amended))
      if (isFor(difference, group, name))
        for (const { object, path } of objectsIn(recording)) apply(difference, object, path);
  return amended;
}

/** The entries that change none of the recordings. They are wrong or outdated. */
export function unused(
  groups: ReadonlyMap<string, Group>,
  differences: readonly IntendedDifference[],
): readonly IntendedDifference[] {
  const all = [...groups].flatMap(([group, recordings]) =>
    Object.entries(recordings).map(([name, recording]) => ({ group, name, recording })),
  );
  return differences.filter((difference) =>
    all.every(({ group, name, recording }) => {
      const alone = { [name]: recording };
      return !isFor(difference, group, name) || isDeepStrictEqual(amend(group, alone, [difference]), alone);
    }),
  );
}

function isFor({ recordings = '' }: IntendedDifference, group: string, name: string): boolean {
  return `${group}/${name}`.startsWith(recordings);
}

type Container = Record<string, unknown>;

function isContainer(value: unknown): value is Container {
  return typeof value === 'object' && value !== null;
}

function* objectsIn(
  value: unknown,
  path: readonly string[] = [],
): Generator<{ object: Container; path: readonly string[] }> {
  if (!isContainer(value)) return;
  for (const [key, inner] of Object.entries(value)) yield* objectsIn(inner, [...path, key]);
  // Inner objects come first, so that a value that an entry has just added is not searched again.
  if (!Array.isArray(value)) yield { object: value, path };
}

function at(value: unknown, path: readonly string[]): unknown {
  return path.reduce((inner, key) => (isContainer(inner) ? inner[key] : undefined), value);
}

function matches(object: Container, where: Where): boolean {
  return Object.entries(where).every(([path, wanted]) => {
    const found = at(object, path.split('.'));
    return wanted instanceof RegExp
      ? typeof found === 'string' && wanted.test(found)
      : isDeepStrictEqual(found, wanted);
  });
}

function apply({ where, field, value }: IntendedDifference, object: Container, path: readonly string[]): void {
  const keys = field.split('.');
  if (!matches(object, where) || ![...path, ...keys].some((key) => resultKeys.has(key))) return;
  const [parent, key = ''] = [at(object, keys.slice(0, -1)), keys.at(-1)];
  if (!isContainer(parent)) return;
  if (value === undefined) delete parent[key];
  else if (typeof value !== 'function') parent[key] = structuredClone(value);
  else if (key in parent) parent[key] = value(parent[key] as never);
}
