/**
 * Reads handler options as 1.5.4 does. Names are case-insensitive. Unknown names and incorrect types are rejected. All
 * errors are listed in a single message, with the same wording as in Kapacitor 1.5.4.
 */
import { byteOrder } from '../base/go/byte-order.ts';
import { parseGoDuration } from '../base/time/duration.ts';
import { parseDuration } from '../tick/text/duration.ts';
import { ownOf } from '../base/values/own-members.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { isObject } from '../base/values/shape.ts';
import type { JsonValue } from '../base/cores/store.ts';
import { recordOf, type JsonObject } from './json-parts.ts';

/**
 * One handler option. `initial` is required because parsing continues after an error to collect all errors, so even an
 * invalid option needs a value.
 */
export interface Option<Value> {
  readonly initial: Value;
  readonly read: (name: string, value: JsonValue, mistakes: string[]) => Value;
  /** The kind of form field used to edit the option. */
  readonly shape: OptionShape;
  /** Whether the value must be hidden in logs and errors. */
  readonly isSecret?: boolean;
}

/**
 * The kind of form field for an option. `list` and `map` are for collections of strings; anything more complex is
 * edited as `json`.
 */
export type OptionShape = 'text' | 'lines' | 'flag' | 'duration' | 'number' | 'quality' | 'list' | 'map' | 'json';

export type Options = Readonly<Record<string, Option<unknown>>>;
export type ReadOptions<Schema extends Options> = {
  readonly [Name in keyof Schema]: Schema[Name] extends Option<infer Value> ? Value : never;
};

/** Reads options according to a schema. `goType` is the type name that Kapacitor 1.5.4 shows in error messages. */
export function readOptions<Schema extends Options>(
  goType: string,
  schema: Schema,
  given: JsonObject | null,
): Result<ReadOptions<Schema>, string> {
  const mistakes: string[] = [];
  const values = readFields('', schema, given ?? {}, mistakes);
  if (mistakes.length === 0) return ok(values);
  const lines = mistakes.map((mistake) => `* ${mistake}`).sort(byteOrder);
  return err(`failed to decode options into ${goType}: ${mistakes.length} error(s) decoding:\n\n${lines.join('\n')}`);
}

/** The values of the secret options. */
export function secretOptions(schema: Options, options: Readonly<Record<string, unknown>>): readonly string[] {
  return Object.entries(schema).flatMap(([name, { isSecret }]) => {
    const value = options[name];
    return isSecret === true && typeof value === 'string' ? [value] : [];
  });
}

function readFields<Schema extends Options>(
  path: string,
  schema: Schema,
  given: JsonObject,
  mistakes: string[],
): ReadOptions<Schema> {
  const unused = new Set(Object.keys(given));
  const values: Record<string, unknown> = {};
  for (const [name, option] of Object.entries(schema)) {
    const key = unused.has(name)
      ? name
      : [...unused].find((candidate) => candidate.toLowerCase() === name.toLowerCase());
    const value = key === undefined ? null : (given[key] ?? null);
    if (key !== undefined) unused.delete(key);
    values[name] =
      value === null ? option.initial : option.read(path === '' ? name : `${path}.${name}`, value, mistakes);
  }
  if (unused.size > 0) mistakes.push(`'${path}' has invalid keys: ${[...unused].sort(byteOrder).join(', ')}`);
  // The cast is safe because every option in the schema now has a value of the correct type.
  return values as ReadOptions<Schema>;
}

function goType(value: JsonValue): string {
  if (Array.isArray(value)) return '[]interface {}';
  switch (typeof value) {
    case 'string':
      return 'string';
    case 'number':
      return 'float64';
    case 'boolean':
      return 'bool';
    default:
      return 'map[string]interface {}';
  }
}

function goKind(value: JsonValue): string {
  return Array.isArray(value) ? 'slice' : typeof value === 'object' ? 'map' : goType(value);
}

function wrongType(name: string, wanted: string, value: JsonValue): string {
  return `'${name}' expected type '${wanted}', got unconvertible type '${goType(value)}'`;
}

export function text(initial = ''): Option<string> {
  return {
    initial,
    shape: 'text',
    read: (name, value, mistakes) => {
      if (typeof value === 'string') return value;
      mistakes.push(wrongType(name, 'string', value));
      return initial;
    },
  };
}

/** A text that may have several lines. */
export function longText(): Option<string> {
  return { ...text(), shape: 'lines' };
}

export function secret(): Option<string> {
  return { ...text(), isSecret: true };
}

export function flag(): Option<boolean> {
  return {
    initial: false,
    shape: 'flag',
    read: (name, value, mistakes) => {
      if (typeof value === 'boolean') return value;
      mistakes.push(wrongType(name, 'bool', value));
      return false;
    },
  };
}

/** Takes Go's units and TICKscript's, such as `1.5h` and `1d`. */
export function parseOptionDuration(written: string): bigint | undefined {
  const asInScripts = parseDuration(written);
  return parseGoDuration(written) ?? (asInScripts.ok ? asInScripts.value : undefined);
}

/** A duration in whole nanoseconds. */
export function duration(initial = 0n): Option<bigint> {
  return {
    initial,
    shape: 'duration',
    read: (name, value, mistakes) => {
      if (typeof value === 'number') return BigInt(Math.trunc(value));
      const written = typeof value === 'string' ? parseOptionDuration(value) : undefined;
      if (written !== undefined) return written;
      mistakes.push(wrongType(name, 'time.Duration', value));
      return initial;
    },
  };
}

export function whole(): Option<number> {
  return {
    initial: 0,
    shape: 'number',
    read: (name, value, mistakes) => {
      if (typeof value === 'number') return Math.trunc(value);
      mistakes.push(wrongType(name, 'int64', value));
      return 0;
    },
  };
}

/** A file's permission bits. */
export function fileMode(initial: number): Option<number> {
  return {
    initial,
    shape: 'number',
    read: (name, value, mistakes) => {
      if (typeof value !== 'number') mistakes.push(wrongType(name, 'os.FileMode', value));
      else if (value < 0) mistakes.push(`cannot parse '${name}', ${value.toFixed(6)} overflows uint`);
      else return Math.trunc(value);
      return initial;
    },
  };
}

export function list<Item>(item: Option<Item>): Option<readonly Item[]> {
  return {
    initial: [],
    shape: item.shape === 'text' ? 'list' : 'json',
    read: (name, value, mistakes) => {
      if (Array.isArray(value))
        return value.map((entry: JsonValue, i) =>
          entry === null ? item.initial : item.read(`${name}[${i}]`, entry, mistakes),
        );
      mistakes.push(`'${name}': source data must be an array or slice, got ${goKind(value)}`);
      return [];
    },
  };
}

export function textMap(): Option<Readonly<Record<string, string>>> {
  return {
    initial: {},
    shape: 'map',
    read: (name, value, mistakes) => {
      const map = readMap(name, value, mistakes);
      const one = text();
      return Object.fromEntries(
        Object.entries(map).map(([key, entry]) => [
          key,
          entry === null ? '' : one.read(`${name}[${key}]`, entry, mistakes),
        ]),
      );
    },
  };
}

export function anyMap(): Option<JsonObject> {
  return { initial: {}, shape: 'json', read: readMap };
}

function readMap(name: string, value: JsonValue, mistakes: string[]): JsonObject {
  if (isObject(value)) return recordOf(value);
  mistakes.push(`'${name}' expected a map, got '${goKind(value)}'`);
  return {};
}

/** An option whose value is an object of nested options. */
export function group<Schema extends Options>(schema: Schema): Option<ReadOptions<Schema>> {
  const initial = readFields('', schema, {}, []);
  return {
    initial,
    shape: 'json',
    read: (name, value, mistakes) => readFields(name, schema, readMap(name, value, mistakes), mistakes),
  };
}

/** The misspelling `exactly-one` comes from Kapacitor 1.5.4. */
export const qualities: Readonly<Record<string, number>> = {
  'at-most-once': 0,
  'at-least-once': 1,
  'exactly-one': 2,
  'exactly-once': 2,
};

/** MQTT's quality of service, by name or number. Unless it is set, the broker must confirm each message. */
export function qualityOfService(): Option<number> {
  return {
    initial: 1,
    shape: 'quality',
    read: (name, value, mistakes) => {
      if (typeof value === 'number') return Math.trunc(value);
      const level = typeof value === 'string' ? ownOf(qualities, value) : undefined;
      if (level === undefined)
        mistakes.push(typeof value === 'string' ? 'invalid QoS' : wrongType(name, 'mqtt.QoSLevel', value));
      return level ?? 0;
    },
  };
}
