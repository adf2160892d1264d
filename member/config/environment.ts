import type { Field, Fields } from '../base/config-fields.ts';
import { sections, top } from './schema.ts';
import { isTable, shown, valueFromText } from './value.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The configuration before validation. It maps each section name to a table or a list of tables, and also contains the
 * top-level keys.
 */
export type RawConfig = Record<string, unknown>;

/**
 * Applies `KAPACITOR_<SECTION>_<KEY>` variables to the raw configuration. Lists need an index
 * (`KAPACITOR_INFLUXDB_0_URLS_0`), and only existing elements can be set, as in Kapacitor 1.5.4. Returns an error
 * message for each invalid value.
 */
export function applyEnvironment(raw: RawConfig, environment: Environment): string[] {
  const problems: string[] = [];
  applyFields(raw, top, 'KAPACITOR', environment, problems);
  for (const [name, section] of Object.entries(sections)) {
    const prefix = `KAPACITOR_${variablePart(name)}`;
    const value = raw[name];
    if (!section.repeats) {
      applySingle(raw, name, section.fields, prefix, environment, problems);
    } else if (Array.isArray(value)) {
      for (const [index, element] of value.entries()) {
        if (isTable(element)) applyFields(element, section.fields, `${prefix}_${index}`, environment, problems);
      }
      const sole: unknown = value.length === 1 ? value[0] : undefined;
      // If there is only one `[[kubernetes]]` element, its environment variables may omit the index, as in Kapacitor
      // 1.5.4: `KAPACITOR_KUBERNETES_ID` works like `KAPACITOR_KUBERNETES_0_ID`.
      if (name === 'kubernetes' && isTable(sole)) applyFields(sole, section.fields, prefix, environment, problems);
    }
  }
  return problems;
}

function applySingle(
  raw: RawConfig,
  name: string,
  fields: Fields,
  prefix: string,
  environment: Environment,
  problems: string[],
): void {
  const present = raw[name];
  const table = isTable(present) ? present : {};
  applyFields(table, fields, prefix, environment, problems);
  if (Object.keys(table).length > 0) raw[name] = table;
}

function applyFields(
  table: RawConfig,
  fields: Fields,
  prefix: string,
  environment: Environment,
  problems: string[],
): void {
  for (const [key, field] of Object.entries(fields)) {
    const variable = `${prefix}_${variablePart(key)}`;
    if (field.kind === 'strings') {
      applyList(table, key, field, variable, environment);
      continue;
    }
    if (field.kind === 'map') {
      applyMap(table, key, field, variable, environment);
      continue;
    }
    const given = environment[variable];
    if (given === undefined || given === '') continue;
    const value = valueFromText(field.kind, given);
    if (value === undefined)
      problems.push(`environment variable ${variable}: ${shown(field, given)} cannot be used for a ${field.kind}`);
    else table[key] = value;
  }
}

function applyList(
  table: RawConfig,
  key: string,
  field: Field<unknown>,
  variable: string,
  environment: Environment,
): void {
  const present: unknown = table[key] ?? field.default;
  if (!Array.isArray(present)) return;
  let changed = false;
  const items = present.map((item: unknown, index) => {
    const given = environment[`${variable}_${index}`];
    if (given === undefined || given === '') return item;
    changed = true;
    return given;
  });
  if (changed) table[key] = items;
}

/**
 * Sets string entries in a table from environment variables. For example, `KAPACITOR_HTTPPOST_0_HEADERS_x` sets the
 * entry `x` in `headers`. A user-defined key like `x` must already be in the configuration file, and the variable's
 * name must use the same case. A predefined key (`field.keys`) is upper-cased in the variable's name.
 */
function applyMap(
  table: RawConfig,
  key: string,
  field: Field<unknown>,
  variable: string,
  environment: Environment,
): void {
  const present = table[key] ?? {};
  if (!isTable(present)) return;
  const names = new Map([
    ...Object.entries(present).flatMap(([name, value]) => (typeof value === 'string' ? [[name, name] as const] : [])),
    ...field.keys.map((name) => [name, variablePart(name)] as const),
  ]);
  const given = [...names].flatMap(([name, part]) => {
    const value = environment[`${variable}_${part}`];
    return value === undefined || value === '' ? [] : [[name, value] as const];
  });
  if (given.length > 0) table[key] = { ...present, ...Object.fromEntries(given) };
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
