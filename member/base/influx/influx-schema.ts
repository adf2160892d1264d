/** How to ask each version of InfluxDB for the fields and tags in a retention policy. */
import type { Place } from '../rules/dbrp-statement.ts';
import { isErrorOf } from '../errors/error-words.ts';

export type InfluxVersion = 1 | 2 | 3;

/** Quotes a name for use in an InfluxQL statement. */
export function quoteName(name: string): string {
  return `"${name.replaceAll(/[\\"]/g, '\\$&').replaceAll('\n', '\\n')}"`;
}

/** Which version has refused `SHOW SUBSCRIPTIONS` with this error. Null if the error has another cause. */
export function versionWithoutSubscriptions(error: string): 2 | 3 | null {
  if (isErrorOf('statement-unknown', error)) return 3;
  return isErrorOf('statement-not-implemented', error) ? 2 : null;
}

/** `sources` are quoted names of measurements, or regular expressions. */
export function fieldKeysStatement(version: InfluxVersion, place: Place, sources: readonly string[]): string {
  return `SHOW FIELD KEYS ${clausesFor(version, place, sources)}`;
}

/**
 * `fields` is the answer to `fieldKeysStatement` for the same sources. `tagKeysIn` reads the answers. `during` is a
 * condition on the time, for the version that must read points.
 */
export function tagKeysStatements(
  version: InfluxVersion,
  place: Place,
  sources: readonly string[],
  fields: readonly Series[],
  during: string,
): readonly string[] {
  if (version !== 2) return [`SHOW TAG KEYS ${clausesFor(version, place, sources)}`];

  // InfluxDB 2 answers SHOW TAG KEYS from the database's default bucket, whatever FROM names. Without GROUP BY, the
  // tags are among the columns, but those of all measurements in the statement. So each gets its own statement.
  const names = new Set(fields.map(({ name }) => name));
  return Array.from(names, (name) => {
    const from = [place.db, place.rp, name].map(quoteName).join('.');
    return `SELECT * FROM ${from} WHERE ${during} LIMIT 1`;
  });
}

interface Series {
  readonly name: string;
  readonly tags?: object | undefined;
  readonly columns: readonly string[];
  readonly values: readonly (readonly unknown[])[];
}

/** The tags of each measurement, from the answers to `tagKeysStatements`. */
export function tagKeysIn(
  version: InfluxVersion,
  answer: readonly Series[],
  fields: readonly Series[],
): ReadonlyMap<string, readonly string[]> {
  const keysByName = new Map<string, readonly string[]>();
  const fieldsOf = (name: string): readonly unknown[] =>
    fields.flatMap((one) => (one.name === name ? one.values.map(([field]) => field) : []));

  for (const { name, tags = {}, columns, values } of answer) {
    const others = version === 2 ? ['time', ...fieldsOf(name)] : [];
    const selected = [...Object.keys(tags), ...columns.filter((column) => !others.includes(column))];
    const keys = version === 2 ? selected : values.map(([key]) => String(key));
    keysByName.set(name, [...new Set([...(keysByName.get(name) ?? []), ...keys])]);
  }

  return keysByName;
}

/** InfluxDB 3 has databases named `DB/RP` instead of retention policies. */
function clausesFor(version: InfluxVersion, { db, rp }: Place, sources: readonly string[]): string {
  if (version !== 3) {
    const qualified = sources.map((source) => `${quoteName(rp)}.${source}`);
    return `ON ${quoteName(db)} FROM ${qualified.join(', ')}`;
  }

  const database = rp === 'autogen' || rp === 'default' ? db : `${db}/${rp}`;
  return `ON ${quoteName(database)} FROM ${sources.join(', ')}`;
}
