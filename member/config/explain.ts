/**
 * Determines where each option's value comes from, and which line of the file a message refers to. Options are named by
 * their path, such as `alert.redundancy` or `influxdb.0.urls`.
 */
import { isEmpty, type Field } from '../base/config/config-fields.ts';
import { tomlEntries, tomlEntry, valueText, type TomlEntry } from '../base/config/toml-text.ts';
import type { WireValue } from '../base/values/wire-value.ts';
import { variableOf, type Environment } from './environment.ts';
import { loadConfig } from './load.ts';
import { optionTexts, tomlValue } from './print.ts';
import { isSectionName, sections } from './schema.ts';
import { readValue } from './value.ts';

export interface ExplainedValue {
  /** The value, as written in TOML. */
  readonly text: string;
  readonly source: 'default' | 'file' | 'environment' | 'override';
}

export type ExplainedValues = Readonly<Record<string, ExplainedValue>>;

export interface PlacedMessage {
  /** 1-based. Null if the message does not refer to a line of the file. */
  readonly line: number | null;
  readonly message: string;
}

export interface ExplainedConfig {
  /** Why a member would reject this file. Null if the member would start with it. */
  readonly problem: PlacedMessage | null;
  readonly warnings: readonly PlacedMessage[];
  /** Empty if the file is rejected. */
  readonly values: ExplainedValues;
}

export function explainConfig(file: string, environment: Environment): ExplainedConfig {
  const entries = tomlEntries(file);
  const placed = (message: string): PlacedMessage => ({ line: lineOf(message, file, entries), message });
  const loaded = loadConfig({ file, dataDirWithoutFile: '', environment, flags: {} });
  if (!loaded.ok) return { problem: placed(loaded.error), warnings: [], values: {} };
  const written = new Set(entries.map(({ path }) => path.toLowerCase()));
  const variables = Object.keys(environment).filter((name) => !isEmpty(environment[name]));
  const sourceOf = (path: string): ExplainedValue['source'] => {
    const variable = variableOf(path);
    // A list can also be set item by item, with variables such as `…_URLS_0`, so match those too.
    if (variables.some((name) => name === variable || name.startsWith(`${variable}_`))) return 'environment';
    return written.has(path) ? 'file' : 'default';
  };
  const values = [...optionTexts(loaded.value.config)].map(([path, text]) => [path, { text, source: sourceOf(path) }]);
  return { problem: null, warnings: loaded.value.warnings.map(placed), values: Object.fromEntries(values) };
}

/** The sections as `GET /config` shows them. Each section name maps to a list with one set of options per entry. */
export type ShownSections = Readonly<Record<string, readonly Readonly<Record<string, WireValue>>[]>>;

/**
 * Adds the changes made through the API. For secrets, the API shows only whether they are set, so a changed secret
 * can't be detected. In a repeated section such as `[[influxdb]]`, entries added through the API are numbered after
 * those in the file.
 */
export function withOverrides(values: ExplainedValues, shown: ShownSections): ExplainedValues {
  const all: Record<string, ExplainedValue> = { ...values };
  for (const [name, elements] of Object.entries(shown)) {
    if (!isSectionName(name)) continue;
    const { fields, repeats, elementKey } = sections[name];
    for (const options of elements) {
      const place = repeats ? `${name}.${indexOf(all, name, elementKey, options)}.` : `${name}.`;
      for (const [key, field] of Object.entries<Field<unknown>>(fields)) {
        const text = shownText(field, options[key]);
        const known = all[`${place}${key}`];
        if (text === null || text === known?.text) continue;
        all[`${place}${key}`] = { text, source: 'override' };
      }
    }
  }
  return all;
}

function indexOf(
  values: ExplainedValues,
  section: string,
  elementKey: string | null,
  options: Readonly<Record<string, WireValue>>,
): number {
  const name = JSON.stringify(options[elementKey ?? ''] ?? '');
  for (let index = 0; ; index++) {
    const known = values[`${section}.${index}.${elementKey ?? ''}`];
    if (known === undefined || known.text === name) return index;
  }
}

/** Null if the API does not reveal the value. */
function shownText(field: Field<unknown>, value: WireValue | undefined): string | null {
  if (value === undefined || field.secret || (JSON.stringify(value) ?? '').includes('[REDACTED]')) return null;
  if (value === null) return tomlValue(field, field.kind === 'string' ? '' : field.kind === 'strings' ? [] : {});
  const read = readValue(field, value);
  return read.ok ? tomlValue(field, read.value) : null;
}

/**
 * Finds the line that a message refers to. Most messages from `loadConfig` begin with the position or the option:
 * `line 3, column 4:`, `[alert] redundancy = …`, `[[influxdb]] number 2 name = …`, `[[slack]] "ops" default: …` or
 * `hostname = …`. For an unknown key, the name appears later in the message.
 */
function lineOf(message: string, file: string, entries: readonly TomlEntry[]): number | null {
  const [, line] = /^line (\d+), column/.exec(message) ?? [];
  if (line !== undefined) return Number(line);
  const [, strange, inPlace = ''] =
    /^unknown key "([^"]+)"(?: in (\[.*?\](?: number \d+)?))? is ignored/.exec(message) ?? [];
  const place = strange === undefined ? message : `${inPlace} ${strange}`.trim();
  const [whole = '', section = '', number, element] =
    /^\[\[?([\w.-]+)\]?\](?: number (\d+)| ("(?:[^"\\]|\\.)*"))? ?/.exec(place) ?? [];
  const [key = ''] = /^[\w-]+/.exec(place.slice(whole.length)) ?? [];
  const prefixes =
    number === undefined
      ? [...elementsNamed(section, element, file, entries), section]
      : [`${section}.${Number(number) - 1}`];
  for (const path of prefixes.flatMap((prefix) => [prefix === '' ? key : `${prefix}.${key}`, prefix])) {
    const entry = path === '' ? undefined : tomlEntry(entries, path);
    if (entry !== undefined) return entry.line;
  }
  return null;
}

/**
 * The paths of the entries with this name in a repeated section such as `[[slack]]`. Returns all entries if no name is
 * given.
 */
function elementsNamed(
  section: string,
  name: string | undefined,
  file: string,
  entries: readonly TomlEntry[],
): readonly string[] {
  const key = isSectionName(section) ? sections[section].elementKey : null;
  return entries
    .filter(({ kind, path }) => kind === 'table' && new RegExp(`^${section}\\.\\d+$`, 'i').test(path))
    .map(({ path }) => path)
    .filter((path) => {
      const entry = tomlEntry(entries, `${path}.${key ?? ''}`);
      return name === undefined || (entry === undefined ? name === '""' : valueText(file, entry) === name);
    });
}
