/** The options of kapacitor.conf, from the schema that members and the editor use. */
import { tlsClient, type Field, type FieldKind, type Fields } from '../../member/base/config/config-fields.ts';
import type { Section } from '../../member/base/config/config-section.ts';
import { tomlValue } from '../../member/config/print.ts';
import { sections, top } from '../../member/config/schema.ts';
import { handlerKinds } from '../../member/handlers/registry.ts';
import { blocks, code, codeBlock, codeList, contents, prose, table, withoutEffect } from './markdown.ts';
import { sectionExample, topExample } from './section-examples.ts';

type NamedField = readonly [key: string, field: Field<unknown>];

export const sectionHeader = (name: string, { repeats }: Section<Fields>): string =>
  repeats ? `[[${name}]]` : `[${name}]`;

const typeNames: Readonly<Record<FieldKind, string>> = {
  string: 'string',
  bool: 'bool',
  int: 'int',
  float: 'float',
  duration: 'duration',
  strings: 'list',
  map: 'table',
  tables: 'table',
};

/** Most alert services have these options, so the page explains them once. */
const serviceOptions = Object.entries<Field<unknown>>(sections.smtp.fields).filter(([key]) =>
  ['enabled', 'global', 'state-changes-only'].includes(key),
);

const isServiceOption = ([key, { help }]: NamedField): boolean =>
  serviceOptions.some(([name, field]) => name === key && field.help === help);

export function configurationText(): string {
  const all = Object.entries<Section<Fields>>(sections);
  const supported = all.filter(([, { hasEffect }]) => hasEffect);
  const unsupported = all.filter(([, { hasEffect }]) => !hasEffect);
  const unsupportedHeaders = unsupported.map(([name, section]) => sectionHeader(name, section));
  const bareHeaders = supported
    .filter(([, { repeats, soleIsBuiltIn }]) => repeats && !soleIsBuiltIn)
    .map(([name, section]) => sectionHeader(name, section));

  return blocks(
    '## Sections',
    contents(supported.map(([name]) => name)),
    `These sections are accepted, so that an existing file loads, but have no effect: ${codeList(unsupportedHeaders)}.`,
    `Each of these must set all the options that it needs, because most defaults are not applied to it: ${codeList(bareHeaders)}.`,
    '## Top level',
    'These options come before the first section.',
    codeBlock('toml', topExample),
    optionTable(Object.entries(top)),
    '## TLS options',
    'Sections that connect to a server share these options.',
    optionTable(Object.entries(tlsClient)),
    '## Options of alert services',
    'You can change an alert service [without a restart](http-api.md#configuration-overrides). Its section says which of these options it takes, and the entry of [its handler](handlers.md#kinds) has an example.',
    optionTable(serviceOptions),
    ...supported.map(([name, section]) => sectionText(name, section)),
  );
}

function sectionText(name: string, section: Section<Fields>): string {
  const fields = Object.entries(section.fields);
  const hasTls = Object.entries(tlsClient).every(([key, { help }]) => section.fields[key]?.help === help);

  const ignored = fields.filter(([, { help }]) => help.startsWith('Has no effect'));
  const common = fields.filter(isServiceOption);
  const listed = fields.filter(
    (entry) => ![...ignored, ...common].includes(entry) && !(hasTls && entry[0] in tlsClient),
  );

  const kind = handlerKinds.find(({ service }) => service?.name === name)?.kind;
  const notes = [
    kind !== undefined && `The service of [${code(kind)} handlers](handlers.md#${kind}).`,
    common.length > 0 && `It [also takes](#options-of-alert-services) ${codeList(common.map(([key]) => key))}.`,
    section.overridable &&
      kind === undefined &&
      'You can change it [without a restart](http-api.md#configuration-overrides).',
    hasTls && 'It takes the [TLS options](#tls-options).',
  ].filter((note) => note !== false);

  return blocks(
    `## ${code(sectionHeader(name, section))}`,
    notes.join(' '),
    // The entry of the service's handler has the example.
    common.length > 0 && kind !== undefined ? '' : codeBlock('toml', sectionExample(name, section)),
    optionTable(listed),
    withoutEffect(ignored.map(([key]) => key)),
  );
}

function optionTable(fields: readonly NamedField[]): string {
  const rows = fields.map(([key, field]) => [code(key), typeNames[field.kind], defaultText(field), meaning(field)]);
  return table(['Option', 'Type', 'Default', 'Meaning'], rows);
}

function defaultText(field: Field<unknown>): string {
  const value = tomlValue(field, field.default);
  const isEmpty = value === '""' || value === '[]';
  if (field.needed && isEmpty) return 'Required';

  return value === '""' ? '' : code(value);
}

function meaning({ help, choices, keys, secret }: Field<unknown>): string {
  const values = choices.filter((choice) => choice !== '');

  return [
    prose(help),
    values.some((value) => !help.includes(code(value))) &&
      `Values: ${values.map((value) => code(`"${value}"`)).join(', ')}.`,
    keys.length > 0 && `Keys: ${keys.map(code).join(', ')}.`,
    secret && 'Secret.',
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
}
