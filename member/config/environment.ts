import type { Field, Fields } from '../base/config-fields.ts';
import { err, ok, type Result } from '../base/result.ts';
import { isObject } from '../base/shape.ts';
import { sections, top } from './schema.ts';
import { shown, valueFromText } from './value.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The configuration before validation. It maps each section name to a table or a list of tables, and also contains the
 * top-level keys.
 */
export type RawConfig = Record<string, unknown>;

/**
 * Applies `KAPACITOR_<SECTION>_<KEY>` variables to the raw configuration. Lists need an index
 * (`KAPACITOR_INFLUXDB_0_URLS_0`), and only existing elements can be set, as in Kapacitor 1.5.4. Returns an error
 * for the first invalid value.
 */
export function withEnvironment(file: RawConfig, environment: Environment): Result<RawConfig, string> {
  let problem: string | undefined;
  const apply = (table: RawConfig, fields: Fields, prefix: string): RawConfig => {
    const applied = { ...table };
    for (const [key, field] of Object.entries(fields)) {
      const variable = `${prefix}_${variablePart(key)}`;
      // An empty variable counts as unset.
      const read: ReadVariable = (suffix) => environment[variable + suffix] || undefined;
      const value = optionValue(field, table[key], read);
      if (!value.ok) problem ??= `environment variable ${variable}: ${value.error}`;
      else if (value.value !== undefined) applied[key] = value.value;
    }
    return applied;
  };
  const raw = apply(file, top, 'KAPACITOR');
  for (const [name, { repeats, fields }] of Object.entries(sections)) {
    const prefix = variableOf(name);
    const value = raw[name];
    if (!repeats) {
      const table = apply(isObject(value) ? value : {}, fields, prefix);
      if (Object.keys(table).length > 0) raw[name] = table;
    } else if (Array.isArray(value)) {
      raw[name] = value.map((element: unknown, index) => {
        if (!isObject(element)) return element;
        const applied = apply(element, fields, `${prefix}_${index}`);
        // If there is only one `[[kubernetes]]` element, its environment variables may omit the index, as in Kapacitor
        // 1.5.4: `KAPACITOR_KUBERNETES_ID` works like `KAPACITOR_KUBERNETES_0_ID`.
        return name === 'kubernetes' && value.length === 1 ? apply(applied, fields, prefix) : applied;
      });
    }
  }
  return problem === undefined ? ok(raw) : err(problem);
}

/** Reads an option's environment variable. `suffix` selects a list item or a table entry, as in `_0`. */
type ReadVariable = (suffix: string) => string | undefined;

/** Returns the option's new value, or undefined if no variable sets it. `held` is the value in the file. */
function optionValue(field: Field<unknown>, held: unknown, read: ReadVariable): Result<unknown, string> {
  if (field.kind === 'strings') return ok(listValue(held ?? field.default, read));
  if (field.kind === 'map') return ok(mapValue(held ?? {}, field.keys, read));
  const given = read('');
  if (given === undefined) return ok(undefined);
  const value = valueFromText(field.kind, given);
  return value === undefined ? err(`${shown(field, given)} cannot be used for a ${field.kind}`) : ok(value);
}

function listValue(held: unknown, read: ReadVariable): unknown {
  if (!Array.isArray(held) || held.every((_, index) => read(`_${index}`) === undefined)) return undefined;
  return held.map((item: unknown, index) => read(`_${index}`) ?? item);
}

/**
 * Sets string entries in a table from environment variables. For example, `KAPACITOR_HTTPPOST_0_HEADERS_x` sets the
 * entry `x` in `headers`. A user-defined key like `x` must already be in the configuration file, and the variable's
 * name must use the same case. A predefined key (one of `keys`) is upper-cased in the variable's name.
 */
function mapValue(held: unknown, keys: readonly string[], read: ReadVariable): unknown {
  if (!isObject(held)) return undefined;
  const given = [...Object.keys(held).filter((name) => typeof held[name] === 'string'), ...keys].flatMap((name) => {
    const value = read(`_${keys.includes(name) ? variablePart(name) : name}`);
    return value === undefined ? [] : [[name, value] as const];
  });
  return given.length === 0 ? undefined : { ...held, ...Object.fromEntries(given) };
}

/**
 * The name of the environment variable for the option at this path: `KAPACITOR_ALERT_REDUNDANCY` for
 * `alert.redundancy`.
 */
export function variableOf(path: string): string {
  return `KAPACITOR_${path.split('.').map(variablePart).join('_')}`;
}

function variablePart(name: string): string {
  return name.replaceAll('-', '_').toUpperCase();
}
