/**
 * Builds a member's effective configuration from the defaults, the file, the environment and the flags, in this order.
 * Has no side effects: the caller reads the file and passes in the environment.
 *
 * An invalid value produces a one-line error that names the key, the value and what is allowed. An unknown key produces
 * a warning that suggests the closest known key (rule D3).
 */
import toml from '@iarna/toml';
import { declined } from '../base/rules/declined.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { lookAlikeWarnings, nestingProblem, withWarnings } from '../base/files/text-checks.ts';
import { withUnixLineEnds } from '../base/files/text-decoding.ts';
import { withEnvironment, type Environment, type RawConfig } from './environment.ts';
import { elementProblem, fileProblem, listProblem } from './cross-checks.ts';
import { isEmpty, zeroValues, type Field, type Fields } from '../base/config/config-fields.ts';
import { nearest } from '../base/text/nearest.ts';
import type { Section } from '../base/config/config-section.ts';
import { isObject } from '../base/values/shape.ts';
import { mistypedKeys, mistypedVariables } from './mistyped-keys.ts';
import { isSectionName, sections, top, type MemberConfig } from './schema.ts';
import { udfFunctionKeys } from './udf-functions.ts';
import { checkValue, shown, typedValue, withKnownKeys } from './value.ts';

interface ConfigFlags {
  readonly hostname?: string | undefined;
  readonly logFile?: string | undefined;
  readonly logLevel?: string | undefined;
}

export interface ConfigSources {
  /** The file's text. Null if there is no file. */
  readonly file: string | null;
  /** Where a member without a configuration file stores its data. */
  readonly dataDirWithoutFile: string;
  readonly environment: Environment;
  readonly flags: ConfigFlags;
}

export interface LoadedConfig {
  readonly config: MemberConfig;
  /** False if `hostname` only has its default. */
  readonly hasHostname: boolean;
  /** False if the file has no `[[influxdb]]`, so that the built-in one applies. */
  readonly hasInfluxdb: boolean;
  readonly warnings: readonly string[];
  /** A sentence for each unknown key or variable that is close to an option for logins, TLS or secrets. */
  readonly mistyped: readonly string[];
}

export function loadConfig(sources: ConfigSources): Result<LoadedConfig, string> {
  const parsed = parseToml(withUnixLineEnds(sources.file ?? ''));
  if (!parsed.ok) return parsed;
  // A file with no settings is treated as if there were no file.
  const hasSettings = !isEmpty(parsed.value);
  const given = hasSettings ? inKnownCase(parsed.value) : withoutFile(sources.dataDirWithoutFile);
  const file = withBuiltInElements(given);
  const raw = withEnvironment(file, licenseVariables(sources.environment));
  if (!raw.ok) return raw;
  applyFlags(raw.value.config, sources.flags);
  const warnings = [...raw.value.warnings];
  const config = readAll(raw.value.config, warnings);
  if (!config.ok) return config;
  warnings.push(...unknownFunctionKeys(config.value), ...unknownLevel(config.value));
  const conflict = elementProblem(config.value) ?? listProblem(config.value) ?? fileProblem(config.value);
  const hasHostname = raw.value.config['hostname'] !== undefined;
  const hasInfluxdb = hasSettings && given['influxdb'] !== undefined;
  if (conflict !== null) return err(conflict);
  const mistyped = [...mistypedKeys(given), ...mistypedVariables(raw.value.unused)];
  return ok({ config: config.value, hasHostname, hasInfluxdb, warnings, mistyped });
}

function withoutFile(dataDir: string): RawConfig {
  return {
    data_dir: dataDir,
    replay: { dir: `${dataDir}/replay` },
    task: { dir: `${dataDir}/tasks` },
    storage: { boltdb: `${dataDir}/kapacitor.db` },
  };
}

const backslashAdvice = String.raw`a backslash in double quotes begins an escape; put a Windows path in single quotes: 'C:\data'`;

function parseToml(text: string): Result<RawConfig, string> {
  const deep = nestingProblem(text, 'toml');
  if (deep !== undefined) return err(deep);
  try {
    return ok({ ...toml.parse(text) });
  } catch (error) {
    const message = tomlMessage(error);
    const advice = /escape|unicode/i.test(message) ? [backslashAdvice] : [];
    return err(withWarnings(message, [...advice, ...lookAlikeWarnings(text, 'toml')]));
  }
}

/** The parser's line and column numbers are 0-based, but users expect them to be 1-based. */
function tomlMessage(error: unknown): string {
  if (!(error instanceof Error)) return `not valid TOML: ${String(error)}`;
  const [line, column] = [Reflect.get(error, 'line'), Reflect.get(error, 'col')].map(Number);
  const reason = (error.message.split('\n')[0] ?? '').replace(/ at row \d+, col \d+, pos \d+:?$/, '').trim();
  if (line === undefined || column === undefined || !Number.isInteger(line)) return `not valid TOML: ${reason}`;
  return `line ${line + 1}, column ${column + 1}: not valid TOML: ${reason}`;
}

/** Key and section names are not case-sensitive, as in Kapacitor 1.5.4. */
function inKnownCase(file: RawConfig): RawConfig {
  const raw = withKnownKeys(file, [...Object.keys(top), ...Object.keys(sections)]);
  for (const [name, section] of Object.entries(sections)) {
    const known = Object.keys(section.fields);
    const value = raw[name];
    if (isObject(value)) raw[name] = withKnownKeys(value, known);
    else if (Array.isArray(value))
      raw[name] = value.map((item: unknown) => (isObject(item) ? withKnownKeys(item, known) : item));
  }
  const functions = isObject(raw['udf']) ? raw['udf']['functions'] : undefined;
  if (!isObject(functions)) return raw;
  const known = Object.entries(functions).map(([name, table]) => [
    name,
    isObject(table) ? withKnownKeys(table, udfFunctionKeys) : table,
  ]);
  raw['udf'] = { functions: Object.fromEntries(known) };
  return raw;
}

/**
 * In Kapacitor 1.5.4, some repeatable sections (`[[name]]`) have a built-in default element. This adds that element if
 * the file omits the section. If the file has exactly one element and the section is marked `soleIsBuiltIn`, the
 * built-in element supplies the options that the file leaves unset.
 */
function withBuiltInElements(file: RawConfig): RawConfig {
  const raw: RawConfig = { ...file };
  for (const [name, { repeats, builtIn, soleIsBuiltIn, allowsTable }] of Object.entries(sections)) {
    if (!repeats) continue;
    const value = raw[name];
    if (value === undefined && builtIn !== null) raw[name] = [builtIn];
    else if (isObject(value) && allowsTable) raw[name] = [value];
    else if (isSole(value) && soleIsBuiltIn) raw[name] = [{ ...builtIn, ...value[0] }];
  }
  return raw;
}

function isSole(value: unknown): value is readonly [RawConfig] {
  return Array.isArray(value) && value.length === 1 && isObject(value[0]);
}

/**
 * The licence options can also be set through shorter variable names that omit the section, such as
 * `KAPACITOR_LICENSE_KEY`.
 */
function licenseVariables(environment: Environment): Environment {
  return {
    KAPACITOR_ENTERPRISE_LICENSE_KEY: environment['KAPACITOR_LICENSE_KEY'],
    KAPACITOR_ENTERPRISE_LICENSE_PATH: environment['KAPACITOR_LICENSE_PATH'],
    ...environment,
  };
}

function applyFlags(raw: RawConfig, flags: ConfigFlags): void {
  if (flags.hostname !== undefined) raw['hostname'] = flags.hostname;
  const logging = isObject(raw['logging']) ? { ...raw['logging'] } : {};
  if (flags.logFile !== undefined) logging['file'] = flags.logFile;
  if (flags.logLevel !== undefined) logging['level'] = flags.logLevel;
  if (Object.keys(logging).length > 0) raw['logging'] = logging;
}

function readAll(raw: RawConfig, warnings: string[]): Result<MemberConfig, string> {
  for (const name of Object.keys(raw)) {
    if (!isSectionName(name) && !Object.hasOwn(top, name))
      warnings.push(unknown('', name, [...Object.keys(top), ...Object.keys(sections)]));
  }
  const topLevel = readFields({ place: '', fields: top, start: defaultOf }, raw);
  if (!topLevel.ok) return topLevel;
  const config = topLevel.value;
  for (const [name, section] of Object.entries(sections)) {
    const value = raw[name];
    const read = section.repeats
      ? readElements(name, section, value, warnings)
      : readTable({ place: `[${name}]`, fields: section.fields, start: defaultOf }, value, warnings);
    if (!read.ok) return read;
    config[name] = read.value;
  }
  // The cast is safe: the loops above have set every key in the schema, and every value has been validated.
  return ok(config as MemberConfig);
}

interface TableSchema {
  readonly place: string;
  readonly fields: Fields;
  /** Returns the value to use for an option that is missing from the file. */
  readonly start: (field: Field<unknown>) => unknown;
}

function defaultOf(field: Field<unknown>): unknown {
  return field.default;
}

function readElements(
  name: string,
  { fields, soleIsBuiltIn }: Section<Fields>,
  value: unknown,
  warnings: string[],
): Result<unknown, string> {
  if (value === undefined) return ok([]);
  if (!Array.isArray(value)) return err(`[${name}]: must be written as [[${name}]]`);
  const start = soleIsBuiltIn && value.length === 1 ? defaultOf : ({ kind }: Field<unknown>) => zeroValues[kind];
  const elements: unknown[] = [];
  for (const [index, element] of value.entries()) {
    const read = readTable({ place: `[[${name}]] number ${index + 1}`, fields, start }, element, warnings);
    if (!read.ok) return read;
    elements.push(read.value);
  }
  return ok(elements);
}

function readTable(schema: TableSchema, value: unknown, warnings: string[]): Result<unknown, string> {
  const table = value ?? {};
  if (!isObject(table)) return err(`${schema.place}: must be a table`);
  for (const key of Object.keys(table)) {
    if (!Object.hasOwn(schema.fields, key)) warnings.push(unknown(schema.place, key, Object.keys(schema.fields)));
  }
  return readFields(schema, table);
}

function readFields({ place, fields, start }: TableSchema, table: RawConfig): Result<Record<string, unknown>, string> {
  const values: Record<string, unknown> = {};
  for (const [key, field] of Object.entries(fields)) {
    const value = readField(field, table[key], start(field));
    if (!value.ok) {
      const given = table[key] ?? (field.kind === 'duration' ? '' : start(field));
      return err(`${place === '' ? '' : `${place} `}${key} = ${shown(field, given)}: ${value.error}`);
    }
    values[key] = value.value;
  }
  return ok(values);
}

/**
 * Reads a value as 1.5.4 does. For a duration, the number 0 means `0s`, and an empty string keeps the default. A TOML
 * table is merged with the default table.
 */
function readField(field: Field<unknown>, raw: unknown, start: unknown): Result<unknown, string> {
  const isDuration = field.kind === 'duration';
  let value: Result<unknown, string>;
  if (raw === undefined || (isDuration && raw === '')) value = ok(start);
  else if (field.kind === 'map' && isObject(raw) && isObject(start)) value = typedValue(field, { ...start, ...raw });
  else value = typedValue(field, isDuration && raw === 0 ? '0s' : raw);
  if (!value.ok) return value;
  return checkValue(field, field.zeroIsDefault && isEmpty(value.value) ? field.default : value.value);
}

/** An unknown log level causes only a warning, because Kapacitor 1.5.4 accepts it and logs everything. */
function unknownLevel({ logging: { level } }: MemberConfig): readonly string[] {
  const { choices } = sections.logging.fields.level;
  if (choices.includes(level.toUpperCase())) return [];
  const known = choices.map((choice) => JSON.stringify(choice)).join(', ');
  return [`[logging] level = ${JSON.stringify(level)} is not one of ${known}: everything is logged`];
}

function unknownFunctionKeys({ udf }: MemberConfig): readonly string[] {
  return Object.entries(udf.functions).flatMap(([name, table]) =>
    Object.keys(table)
      .filter((key) => !udfFunctionKeys.includes(key))
      .map((key) => unknown(`[udf.functions.${name}]`, key, udfFunctionKeys)),
  );
}

function unknown(place: string, key: string, known: readonly string[]): string {
  const ignored = `unknown key ${JSON.stringify(key)}${place === '' ? '' : ` in ${place}`} is ignored`;
  if (key.startsWith('sasl-gssapi-')) return `${ignored}; ${declined.kerberos}`;
  if (/^sasl(-oauth-|-access-token$|_extensions$)/.test(key)) return `${ignored}; ${declined.oauth}`;
  const near = nearest(key, known);
  return near === null ? ignored : `${ignored}; did you mean ${JSON.stringify(near)}?`;
}
