import { ofLists, type Field, type Fields } from '../base/config/config-fields.ts';
import { declined } from '../base/rules/declined.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { isObject } from '../base/values/shape.ts';
import { nearest } from '../base/text/nearest.ts';
import { sections, top } from './schema.ts';
import { shown, valueFromText } from './value.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The configuration before validation. It maps each section name to a table or a list of tables, and also contains the
 * top-level keys.
 */
export type RawConfig = Record<string, unknown>;

interface AppliedEnvironment {
  readonly config: RawConfig;
  /** The names of the variables that have set no option. */
  readonly unused: readonly string[];
  readonly warnings: readonly string[];
}

/**
 * Applies `KAPACITOR_<SECTION>_<KEY>` variables to the raw configuration. A repeated section
 * needs the index of an existing element (`KAPACITOR_INFLUXDB_0_URLS`), as in Kapacitor 1.5.4. Returns an error
 * for the first invalid value, and a warning for each variable that has no effect.
 */
export function withEnvironment(file: RawConfig, environment: Environment): Result<AppliedEnvironment, string> {
  // An empty variable counts as unset.
  const given = Object.keys(environment).filter((name) => name.startsWith('KAPACITOR_') && Boolean(environment[name]));
  const known = new Set<string>();
  let problem: string | undefined;
  const apply = (table: RawConfig, fields: Fields, prefix: string): RawConfig => {
    const applied = { ...table };
    // `…_SUBSCRIPTIONS_SYNC_INTERVAL` is an option, and no entry of the table `subscriptions`.
    const options = new Set(Object.keys(fields).map((key) => `${prefix}_${variablePart(key)}`));
    const entries = given.filter((name) => !options.has(name));
    for (const [key, field] of Object.entries(fields)) {
      const variable = `${prefix}_${variablePart(key)}`;
      const read: ReadVariable = (suffix) => {
        known.add(variable + suffix);
        return environment[variable + suffix] || undefined;
      };
      const value =
        field.kind === 'map'
          ? ok(mapValue(field, table[key] ?? {}, read, entryNames(entries, variable)))
          : optionValue(field, table[key], read);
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
  if (problem !== undefined) return err(problem);
  const unused = given.filter((name) => !known.has(name) && !forOthers.test(`${name}=${environment[name]}`));
  return ok({ config: raw, unused, warnings: unused.map((name) => unusedWarning(name, [...known])) });
}

/**
 * Matches `NAME=value` for variables that are no options: those of the clients, the lab, the original's image and its
 * service file, and those that Kubernetes sets for a service whose name begins with `kapacitor`.
 */
const forOthers =
  /^KAPACITOR_(URL|UNSAFE_SSL|CONFIG_PATH|LICENSE_(KEY|PATH)|LAB_\w+|VERSION|OPTS)=|^\w+_(SERVICE_(HOST|PORT)|PORT_\d+_(TCP|UDP)|PORT=(tcp|udp):)/;

/** Never shows the value, which may be a secret. */
function unusedWarning(name: string, known: readonly string[]): string {
  const unused = `environment variable ${name} has no effect`;
  if (/_SASL_GSSAPI_/.test(name)) return `${unused}; ${declined.kerberos}`;
  if (/_SASL_(OAUTH_|ACCESS_TOKEN)/.test(name)) return `${unused}; ${declined.oauth}`;
  if (/_\d+(_|$)/.test(name) && isBeyondList(name, known))
    return `${unused}, because variables can't add a section or skip an index; add the element to the configuration file`;
  // The common prefix would make all names look alike.
  const near = nearest(
    name.slice(prefixLength),
    known.map((one) => one.slice(prefixLength)),
  );
  return near === null ? unused : `${unused}; did you mean KAPACITOR_${near}?`;
}

const prefixLength = 'KAPACITOR_'.length;

function isBeyondList(name: string, known: readonly string[]): boolean {
  const section = Object.keys(sections).find((one) => new RegExp(`^${variableOf(one)}_\\d`).test(name));
  const isEmptySection = section !== undefined && !known.some((one) => one.startsWith(`${variableOf(section)}_`));
  return isEmptySection || known.includes(name.replaceAll(/_\d+(?=_|$)/g, '_0'));
}

/** The keys that variables name in the table of this option, such as `x` in `KAPACITOR_HTTPPOST_0_HEADERS_x`. */
function entryNames(given: readonly string[], variable: string): readonly string[] {
  return given.filter((name) => name.startsWith(`${variable}_`)).map((name) => name.slice(variable.length + 1));
}

/** Reads an option's environment variable. `suffix` selects a list item or a table entry, as in `_0`. */
type ReadVariable = (suffix: string) => string | undefined;

/** Returns the option's new value, or undefined if no variable sets it. `held` is the value in the file. */
function optionValue(field: Field<unknown>, held: unknown, read: ReadVariable): Result<unknown, string> {
  if (field.kind === 'strings') return ok(listValue(field, held ?? field.default, read));
  const given = read('');
  if (given === undefined) return ok(undefined);
  const value = valueFromText(field.kind, given);
  return value === undefined ? err(`${shown(field, given)} cannot be used for a ${field.kind}`) : ok(value);
}

/** The variable without an index replaces the list. Those with one replace an item, or add the next one. */
function listValue(field: Field<unknown>, held: unknown, read: ReadVariable): unknown {
  const given = read('');
  const whole = given === undefined ? undefined : itemsOf(field, given);
  const start: unknown = whole ?? held;
  if (!Array.isArray(start)) return undefined;
  const items = start.map((item: unknown, index) => read(`_${index}`) ?? item);
  for (let next = read(`_${items.length}`); next !== undefined; next = read(`_${items.length}`)) items.push(next);
  return whole !== undefined || items.some((item, index) => item !== start[index]) ? items : undefined;
}

function itemsOf(field: Field<unknown>, text: string): readonly string[] {
  return text
    .split(field.takesSpaces ? /[\s,]+/ : ',')
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

/**
 * Sets entries in a table from environment variables. For example, `KAPACITOR_HTTPPOST_0_HEADERS_x` sets the
 * entry `x` in `headers`. A user-defined key like `x` keeps its case, and is added if the table takes strings or lists.
 * A predefined key is upper-cased in the variable's name.
 */
function mapValue(field: Field<unknown>, held: unknown, read: ReadVariable, named: readonly string[]): unknown {
  if (!isObject(held)) return undefined;
  const { keys } = field;
  const takesLists = field.check === ofLists;
  const takesText = (name: string): boolean =>
    Object.hasOwn(held, name) ? typeof held[name] === 'string' : field.check({ [name]: '' }) === null;
  const given = (keys.length > 0 ? keys : named.filter((name) => takesLists || takesText(name))).flatMap((name) => {
    const value = read(`_${keys.includes(name) ? variablePart(name) : name}`);
    return value === undefined ? [] : [[name, takesLists ? itemsOf(field, value) : value] as const];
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
