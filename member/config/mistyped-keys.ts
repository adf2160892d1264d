/**
 * Finds unknown keys and variables that are close to an option for logins, TLS or secrets (rule D3). A member that
 * ignored them would be less safe than its admin believes. Each result is a sentence with the right spelling.
 */
import type { Field, Fields } from '../base/config/config-fields.ts';
import { nearest } from '../base/text/nearest.ts';
import { isObject } from '../base/values/shape.ts';
import { variableOf, type RawConfig } from './environment.ts';
import { isSectionName, sections, top } from './schema.ts';

interface Option {
  readonly section: string;
  readonly key: string;
  readonly isProtective: boolean;
}

const protectiveWords = /(?:^|-)(?:auth|login|username|https|ssl|tls|sasl|verify|origins)(?:-|$)|^page-proxy-/;

function isProtective(section: string, key: string, field: Field<unknown>): boolean {
  return field.secret || section === 'auth' || section === 'tls' || protectiveWords.test(key);
}

/** A section without an effect protects nothing. */
function optionsOf(section: string, fields: Fields, hasEffect: boolean): readonly Option[] {
  return Object.entries(fields).map(([key, field]) => ({
    section,
    key,
    isProtective: hasEffect && isProtective(section, key, field),
  }));
}

const options: readonly Option[] = [
  ...optionsOf('', top, true),
  ...Object.entries(sections).flatMap(([name, { fields, hasEffect }]) => optionsOf(name, fields, hasEffect)),
];

/** The usual suggestions go further, and would take `gzip-enabled` for `auth-enabled`. */
const mostEdits = 2;
const shortestAbbreviation = 4;

const lettersOf = (name: string): string => name.toLowerCase().replace(/[^a-z]/g, '');

/** The option whose name differs from the word only by a slip. */
function closest(word: string, candidates: readonly Option[], nameOf: (option: Option) => string): Option | undefined {
  const letters = lettersOf(word);
  const names = candidates.map((option) => lettersOf(nameOf(option)));

  const near = nearest(letters, names, letters.length > shortestAbbreviation ? mostEdits : 1);
  return near === null ? undefined : candidates[names.indexOf(near)];
}

/** The option whose name begins with the key, as `https-certificate` does with `https-cert`. */
function abbreviated(key: string, candidates: readonly Option[]): Option | undefined {
  const letters = lettersOf(key);
  if (letters.length < shortestAbbreviation) return undefined;

  const longer = candidates.filter((option) => lettersOf(option.key).startsWith(letters));
  return longer.every((option) => option.isProtective) ? longer[0] : undefined;
}

/** Only a name that a single section has tells where it belongs. */
function misplaced(key: string): Option | undefined {
  const namesakes = options.filter((option) => lettersOf(option.key) === lettersOf(key));
  return namesakes.length === 1 && namesakes[0]?.key.includes('-') ? namesakes[0] : undefined;
}

/** What other programs call the switches of `[http]`. */
function otherWordsFor(key: string, siblings: readonly Option[]): Option | undefined {
  const subject = /^(?:enabled?|require|use)?(auth|authentication|login|https|ssl|tls)(?:enabled?|required)?$/;
  const word = subject.exec(lettersOf(key))?.[1];
  if (word === undefined) return undefined;

  const meant = ['https', 'ssl', 'tls'].includes(word) ? 'https-enabled' : 'auth-enabled';
  return siblings.find((option) => option.key === meant);
}

function mistakeIn(section: string, key: string): readonly string[] {
  const siblings = options.filter((option) => option.section === section);
  if (siblings.some((option) => option.key === key)) return [];

  const near = otherWordsFor(key, siblings) ?? closest(key, siblings, (option) => option.key);
  const meant = near ?? abbreviated(key, siblings) ?? misplaced(key);
  if (meant?.isProtective !== true) return [];

  const place = section === '' ? '' : ` in ${heading(section)}`;
  const rightPlace = meant.section === section ? '' : ` in ${heading(meant.section)}`;
  return [`unknown key ${JSON.stringify(key)}${place}; did you mean "${meant.key}"${rightPlace}?`];
}

function heading(section: string): string {
  return isSectionName(section) && sections[section].repeats ? `[[${section}]]` : `[${section}]`;
}

export function mistypedKeys(file: RawConfig): readonly string[] {
  return Object.entries(file).flatMap(([name, value]) => {
    const tables = [value].flat().filter(isObject);
    if (tables.length === 0) return mistakeIn('', name);
    return tables.flatMap((table) => Object.keys(table).flatMap((key) => mistakeIn(name, key)));
  });
}

/** `unused` are the names of the variables that have set no option. */
export function mistypedVariables(unused: readonly string[]): readonly string[] {
  return unused.flatMap((name) => {
    const meant = closest(name.replace(/^KAPACITOR_/, ''), options, ({ section, key }) => section + key);
    if (meant?.isProtective !== true) return [];

    const { section, key } = meant;
    const index = /_(\d+)_/.exec(name)?.[1] ?? '0';
    const isRepeated = isSectionName(section) && sections[section].repeats;
    const variable = variableOf(isRepeated ? `${section}.${index}.${key}` : `${section}.${key}`);
    // A variable with the right name is unused if the file lacks its element, and a warning says so.
    return name.startsWith(`${variable}_`) || name === variable
      ? []
      : [`unknown environment variable ${name}; did you mean ${variable}?`];
  });
}
