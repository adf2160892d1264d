import { formatGoDuration } from '../base/time/duration.ts';
import { isEmpty, isShown, type Field, type Fields } from '../base/config/config-fields.ts';
import type { Section } from '../base/config/config-section.ts';
import { isObject } from '../base/values/shape.ts';
import { elementsOf, sections, top, type MemberConfig, type SectionElement, type SectionName } from './schema.ts';

/**
 * Prints the effective configuration as TOML, with every key that `isShown`. Sections that have no effect in this version are marked
 * with a comment. Parsing the output gives the same configuration.
 */
export function printConfig(config: MemberConfig): string {
  const lines = fieldLines(top, config, '');
  for (const [name, section] of Object.entries(sections)) {
    for (const element of elementsOf(config, name)) {
      lines.push('');
      if (!section.hasEffect) lines.push('# Read and checked, but has no effect in this version.');
      lines.push(section.repeats ? `[[${name}]]` : `[${name}]`);
      lines.push(...fieldLines(section.fields, element, '  '));
      lines.push(...tableLines(name, section.fields, element));
    }
  }
  return `${lines.join('\n')}\n`;
}

/** Prints one `[name]` table or `[[name]]` block, with only the options that `element` has. */
export function printElement(name: SectionName, element: SectionElement): string {
  const { fields, repeats }: Section<Fields> = sections[name];
  const given = Object.fromEntries(Object.entries(fields).filter(([key]) => element[key] !== undefined));

  const head = repeats ? `[[${name}]]` : `[${name}]`;
  return [head, ...fieldLines(given, element, '  '), ...tableLines(name, given, element)].join('\n');
}

/**
 * Leaves out the options that a file need not name, because they get the same value anyway. An omitted option of a
 * `[[name]]` block may become zero instead of its default.
 */
export function withoutDefaults(name: SectionName, element: SectionElement): SectionElement {
  const { fields, repeats }: Section<Fields> = sections[name];

  const kept = Object.entries(fields).filter(([key, field]) => {
    const value = element[key];
    const isDefault = tomlValue(field, value) === tomlValue(field, field.default);
    const isZero = value === false || isEmpty(value);
    return !isDefault || (repeats && !isZero);
  });
  return Object.fromEntries(kept.map(([key]) => [key, element[key]]));
}

/** Every option by its path, such as `alert.redundancy` or `influxdb.0.urls`, with its value as written in TOML. */
export function optionTexts(config: MemberConfig): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  const add = (place: string, fields: Fields, values: SectionElement): void => {
    for (const [key, field] of Object.entries(fields)) texts.set(`${place}${key}`, tomlValue(field, values[key]));
  };
  add('', top, config);
  for (const [name, { fields, repeats }] of Object.entries(sections)) {
    for (const [index, element] of elementsOf(config, name).entries())
      add(repeats ? `${name}.${index}.` : `${name}.`, fields, element);
  }
  return texts;
}

function fieldLines(fields: Fields, values: SectionElement, indent: string): string[] {
  return Object.entries(fields)
    .filter(([key, field]) => field.kind !== 'map' && field.kind !== 'tables' && isShown(field, values[key]))
    .map(([key, field]) => `${indent}${bareKey(key)} = ${tomlValue(field, values[key])}`);
}

/**
 * Prints a section's map options as TOML sub-tables. They must come after the section's plain keys, because in TOML
 * every key after a table's header belongs to that table.
 */
function tableLines(section: string, fields: Fields, values: SectionElement): string[] {
  const lines: string[] = [];
  for (const [key, field] of Object.entries(fields)) {
    if (field.kind === 'map') lines.push(...mapLines(`${section}.${bareKey(key)}`, values[key]));
    if (field.kind === 'tables') {
      for (const [name, table] of Object.entries(recordOf(values[key]))) {
        lines.push(...mapLines(`${section}.${bareKey(key)}.${bareKey(name)}`, table));
      }
    }
  }
  return lines;
}

function mapLines(path: string, value: unknown): string[] {
  const entries = Object.entries(recordOf(value));
  const lines = [`  [${path}]`];
  const nested: string[] = [];
  for (const [key, item] of entries) {
    if (isObject(item)) nested.push(...mapLines(`${path}.${bareKey(key)}`, item));
    else lines.push(`    ${bareKey(key)} = ${plainValue(item)}`);
  }
  return [...lines, ...nested];
}

export function tomlValue(field: Field<unknown>, value: unknown): string {
  if (field.kind === 'duration' && typeof value === 'bigint') return `"${formatGoDuration(value)}"`;
  if (field.kind === 'float' && typeof value === 'number')
    return Number.isInteger(value) ? value.toFixed(1) : String(value);
  return plainValue(value === '' ? field.emptyShownAs : value);
}

function plainValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(plainValue).join(', ')}]`;
  if (isObject(value)) {
    const members = Object.entries(value).map(([key, member]) => `${bareKey(key)} = ${plainValue(member)}`);
    return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
  }
  return typeof value === 'string' ? JSON.stringify(value).replaceAll('\u007f', '\\u007f') : String(value);
}

function bareKey(key: string): string {
  return /^[A-Za-z0-9_-]+$/.test(key) ? key : JSON.stringify(key);
}

function recordOf(value: unknown): SectionElement {
  return isObject(value) ? value : {};
}
