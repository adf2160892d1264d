/** The services in a member's answer to `GET /config`, and their values as the texts of a form. */
import { getConfig } from '../../../member/api/routes/config.ts';
import type { Field, Fields } from '../../../member/base/config/config-fields.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { isObject } from '../../../member/base/values/shape.ts';
import { parseJson } from '../../../member/base/files/text-checks.ts';
import type { WireValue } from '../../../member/base/values/wire-value.ts';
import { redacted } from '../../../member/base/secrets/find-secrets.ts';
import { fillHidden, hideIn } from '../../../member/config/overrides/hidden-options.ts';
import { isSectionName, sections, type SectionName } from '../../../member/config/schema.ts';
import { checkValue, readValue } from '../../../member/config/value.ts';

/** A section such as `[smtp]`, or one entry of a list such as `[[slack]]`. */
export interface Entry {
  readonly section: SectionName;
  readonly name: string;
  /** A secret is only true or false. */
  readonly options: Readonly<Record<string, unknown>>;
}

export type EntryName = Pick<Entry, 'section' | 'name'>;

const entryList = getConfig.response.transform((shown) =>
  Object.entries(shown.sections).flatMap(([section, { elements }]): Entry[] => {
    if (!isSectionName(section)) return [];
    return elements.map(({ options }) => ({
      section,
      name: textOf(options[sections[section].elementKey ?? '']),
      options,
    }));
  }),
);

/** Reads a member's configuration as a list of entries. */
export const listEntries = { ...getConfig, response: entryList };

export const fieldsOf = (section: SectionName): Fields => sections[section].fields;
export const titleOf = ({ section, name }: EntryName): string => (name === '' ? section : `${section} ${name}`);
export const isEntry = (a: EntryName) => (b: EntryName) => a.section === b.section && a.name === b.name;

/** An `[[httppost]]` has no switch, and a member without one shows an example. */
export function isInUse({ section, options }: Entry): boolean {
  return section === 'httppost' ? options['url'] !== sections.httppost.builtIn?.['url'] : options['enabled'] !== false;
}

/** Our members use the same mask for what they hide themselves. An original hides neither a header nor the key in a URL. */
export const hasMask = (text: string): boolean => text.includes(redacted);

/** Any table of texts that a service has may go into a request. */
function nameFor(value: unknown): string {
  return isObject(value) && Object.values(value).every((text) => typeof text === 'string') ? 'headers' : '';
}

// The casts are safe, because members and forms give only JSON values.
export const masked = (value: unknown): unknown => hideIn(nameFor(value), value as WireValue);
/** Puts the secrets of `held` in place of the masks. Fails if a text was edited around its mask. */
export const unmasked = (value: unknown, held: unknown): Result<unknown, string> =>
  fillHidden(nameFor(held), value as WireValue, held as WireValue);

/** A list has one item on each line, and a table one `name: value`. */
export function textOf(value: unknown): string {
  const plain = (one: unknown): string => (typeof one === 'string' ? one : JSON.stringify(one));
  if (Array.isArray(value)) return value.map(plain).join('\n');
  if (isObject(value)) return textOf(Object.entries(value).map(([name, one]) => `${name}: ${plain(one)}`));
  return plain(value ?? '');
}

/** The value of a field's text, if the member would accept it. `held` is what the member has now. */
export function valueOf(field: Field<unknown>, text: string, held?: unknown): Result<unknown, string> {
  const value = typed(field, text);
  if (value === undefined) return err('Write one name: value on each line.');
  // The mask stays until the change is sent, because each member may have another secret.
  if (hasMask(text))
    return unmasked(value, held).ok
      ? ok(value)
      : err(`Enter the whole value. ${redacted} only stands for one that stays as it is.`);
  const read = readValue(field, value);
  const checked = read.ok ? checkValue(field, read.value) : read;
  return checked.ok ? ok(value) : err(`This ${checked.error}.`);
}

function typed(field: Field<unknown>, text: string): unknown {
  if (field.kind === 'bool') return text === 'true';
  if (field.kind === 'int' || field.kind === 'float') return /^[+-]?\d+(\.\d+)?$/.test(text) ? Number(text) : text;
  if (field.kind === 'strings') return linesOf(text).map((line) => line.trim());
  return field.kind === 'map' ? tableOf(text, !field.secret) : text;
}

const linesOf = (text: string): readonly string[] => text.split('\n').filter((line) => line.trim() !== '');

/** Undefined if a line has no name. */
export function tableOf(text: string, hasLists: boolean): Readonly<Record<string, unknown>> | undefined {
  const pairs: [string, unknown][] = [];
  for (const line of linesOf(text)) {
    const [, name, value = ''] = /^([^:]+): ?(.*)$/.exec(line) ?? [];
    if (name === undefined) return undefined;
    const list = hasLists && value.startsWith('[') ? parseJson(value) : null;
    pairs.push([name.trim(), list?.ok === true ? list.value : value]);
  }
  return Object.fromEntries(pairs);
}
