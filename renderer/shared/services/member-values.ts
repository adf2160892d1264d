/** Lays the members' configurations side by side. This module has no side effects. */
import { withVerb } from '../../../electron/contract/verdict/problem.ts';
import type { EffectiveConfig } from '../../../member/api/effective-config.ts';
import type { Field } from '../../../member/base/config/config-fields.ts';
import { formatGoDuration } from '../../../member/base/time/duration.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { maskedText } from '../../../member/base/secrets/find-secrets.ts';
import { isMeantToDiffer, isPerMemberOption } from '../../../member/base/cluster/placement.ts';
import { tomlValue } from '../../../member/config/print.ts';
import { optionAt, sections, type OptionPlace, type SectionName } from '../../../member/config/schema.ts';
import { readValue } from '../../../member/config/value.ts';
import { kindTitle } from '../alerts/receiver-words.ts';
import { fieldsOf, hasMask, isInUse, masked, textOf, titleOf, type Entry, type EntryName } from './entries.ts';

/** Each part is null if it has not been read. */
export interface ReadConfig {
  readonly name: string;
  readonly entries: readonly Entry[] | null;
  readonly effective: EffectiveConfig | null;
}

interface Version {
  readonly value: unknown;
  /** Without secrets. */
  readonly text: string;
  readonly members: readonly string[];
}

export interface ComparedOption extends OptionPlace {
  /** The commonest comes first. */
  readonly versions: readonly [Version, ...Version[]];
  /** True if each member is meant to have its own value. */
  readonly isIntended: boolean;
  /** True if a secret hides some of the value. It then can't be compared or copied. */
  readonly isHidden: boolean;
  readonly isDefault: boolean;
  readonly overriddenOn: readonly string[];
  /** Originals don't report their overrides. */
  readonly isSourceKnown: boolean;
}

export interface Service extends EntryName {
  readonly id: string;
  readonly title: string;
  readonly state: 'in use' | 'unused' | 'new';
  readonly options: readonly ComparedOption[];
  readonly holders: readonly string[];
  /** The members that were read, and have no such entry. */
  readonly lacking: readonly string[];
}

export interface FileOption extends ComparedOption {
  readonly path: string;
}

export const differs = ({ versions, isIntended }: ComparedOption): boolean => versions.length > 1 && !isIntended;

export const serviceDiffers = ({ options, lacking }: Service): boolean => lacking.length > 0 || options.some(differs);

/** The kind of handler that sends through this section. */
export const kindOfSection = (section: SectionName): string => (section === 'httppost' ? 'post' : section);

export function serviceTitle({ section, name }: EntryName): string {
  const kind = section === 'influxdb' ? 'InfluxDB' : kindTitle(kindOfSection(section));
  return name === '' || name === 'default' ? kind : `${kind} ${name}`;
}

/** Every entry that some member has. */
export function compareServices(configs: readonly ReadConfig[]): readonly Service[] {
  const held = configs.flatMap(({ name, entries }) => (entries ?? []).map((entry) => ({ member: name, entry })));
  const readers = configs.filter(({ entries }) => entries !== null).map(({ name }) => name);

  return Array.from(
    grouped(held, ({ entry }) => titleOf(entry)),
    ([id, copies]): Service => {
      const { section, name } = copies[0].entry;
      const holders = copies.map(({ member }) => member);
      const isUsed = copies.some(({ entry }) => isInUse(entry));
      const mayLack = !isUsed || isMeantToDiffer(intendedIn(configs), section, '');

      const options = ownFields(section).flatMap(([key, field]) => {
        // Another release may lack the option.
        const values = copies
          .filter(({ entry }) => key in entry.options)
          .map(({ member, entry }) => ({ member, value: entry.options[key] }));
        return compareOption({ section, key, field }, name, values, configs) ?? [];
      });

      const lacking = mayLack ? [] : readers.filter((member) => !holders.includes(member));
      return {
        id,
        section,
        name,
        title: serviceTitle({ section, name }),
        state: isUsed ? 'in use' : 'unused',
        options,
        holders,
        lacking,
      };
    },
  );
}

/** `known` has the options of an original, which refuses any other. */
export function newService(section: SectionName, known?: Entry['options']): Service {
  const fields = ownFields(section).filter(([key]) => known === undefined || key in known);
  const options = fields.map(([key, field]): ComparedOption => {
    const value = typeof field.default === 'bigint' ? formatGoDuration(field.default) : field.default;
    const versions = [{ value, text: textOf(value), members: [] }] as const;
    return {
      section,
      key,
      field,
      versions,
      isIntended: false,
      isHidden: false,
      isDefault: true,
      overriddenOn: [],
      isSourceKnown: true,
    };
  });

  const title = `New ${serviceTitle({ section, name: '' })}`;
  return { id: `new\n${section}`, section, name: '', title, state: 'new', options, holders: [], lacking: [] };
}

function ownFields(section: SectionName): readonly (readonly [string, Field<unknown>])[] {
  return Object.entries(fieldsOf(section)).filter(([key]) => key !== sections[section].elementKey);
}

function intendedIn(configs: readonly ReadConfig[]): readonly string[] {
  return configs.flatMap(({ effective }) => effective?.['intended-differences'] ?? []);
}

type Values = readonly { readonly member: string; readonly value: unknown }[];

function versionsOf(values: Values, describe: (value: unknown) => string): readonly Version[] {
  const versions = Array.from(grouped(values, ({ value }) => textOf(value)).values(), (alike) => ({
    value: alike[0].value,
    text: describe(alike[0].value),
    members: alike.map(({ member }) => member),
  }));
  return versions.sort((a, b) => b.members.length - a.members.length);
}

function compareOption(
  place: OptionPlace & { readonly section: SectionName },
  name: string,
  values: Values,
  configs: readonly ReadConfig[],
): ComparedOption | undefined {
  const { section, key, field } = place;
  const describeSecret = (value: unknown): string => (value ? 'a secret' : '');
  const [usual, ...others] = versionsOf(values, field.secret ? describeSecret : (value) => textOf(masked(value)));
  if (usual === undefined) return undefined;

  const overriders = configs.filter(({ effective }) =>
    effective?.overrides?.some((one) => one.section === section && one.name === name && one.options.includes(key)),
  );
  const versions = [usual, ...others] as const;

  return {
    ...place,
    versions,
    isIntended: key === 'kapacitor-hostname' || isPerMemberOption(intendedIn(configs), section, key),
    isHidden: versions.some(({ text }) => (field.secret ? text !== '' : hasMask(text))),
    isDefault: versions.every(({ value }) => isDefault(field, value)),
    overriddenOn: overriders.map((config) => config.name),
    isSourceKnown: configs.every(({ entries, effective }) => entries === null || effective?.overrides !== undefined),
  };
}

function isDefault(field: Field<unknown>, value: unknown): boolean {
  if (field.secret) return !value;
  if (value === null) return true;

  const read = readValue(field, value);
  return read.ok && tomlValue(field, read.value) === tomlValue(field, field.default);
}

/** Each member has its own name, addresses and folders. */
const isOwn = (path: string): boolean => /(^|[._-])(hostname|address|page-url|dir|boltdb|file)$/.test(path);

/** The options that only kapacitor.conf sets, in the order of the file. */
export function compareFiles(configs: readonly ReadConfig[]): readonly FileOption[] {
  const intended = intendedIn(configs);
  const held = configs.flatMap(({ name, effective }) =>
    Object.entries(effective?.options ?? {}).map(([path, value]) => ({ member: name, path, value })),
  );

  return Array.from(grouped(held, ({ path }) => path)).flatMap(([path, values]): FileOption[] => {
    const place = optionAt(path);
    const [usual, ...others] = versionsOf(values, (value) => maskedText(textOf(value)));
    if (place === undefined || usual === undefined) return [];

    const { section, key, field } = place;
    const standard = tomlValue(field, field.default);
    return [
      {
        ...place,
        path,
        versions: [usual, ...others],
        isIntended: isOwn(path) || isMeantToDiffer(intended, section, key),
        isHidden: field.secret && usual.text !== standard,
        isDefault: others.length === 0 && usual.text === standard,
        overriddenOn: [],
        isSourceKnown: true,
      },
    ];
  });
}

/** Such as `b has #test`. There is one for each value but the commonest. */
export function exceptionsOf({ versions }: ComparedOption): readonly { readonly who: string; readonly text: string }[] {
  return versions
    .slice(1)
    .map(({ members, text }) => ({ who: withVerb(members, 'has', 'have'), text: shortValue(text) }));
}

export const shortValue = (text: string): string => (text === '' ? 'none' : text.replaceAll('\n', ', '));

/** The member that should get a change first: one on which it changes something, so that a test there tells. */
export function firstToChange(
  { options, holders }: Service,
  values: Readonly<Record<string, unknown>>,
): string | undefined {
  const affected = options.flatMap(({ key, versions, overriddenOn }) => {
    if (!Object.hasOwn(values, key)) return [];
    if (values[key] === null) return overriddenOn;
    return versions.filter(({ value }) => textOf(value) !== textOf(values[key])).flatMap(({ members }) => members);
  });
  return holders.find((member) => affected.includes(member)) ?? holders[0];
}
