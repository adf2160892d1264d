/** The options of kapacitor.conf, from the schema that members and the editor use. */
import { tlsClient, type Field, type FieldKind, type Fields } from '../../member/base/config/config-fields.ts';
import type { Section } from '../../member/base/config/config-section.ts';
import { tomlValue } from '../../member/config/print.ts';
import { sections, top } from '../../member/config/schema.ts';
import { handlerKinds } from '../../member/handlers/registry.ts';
import { blocks, code, codeBlock, codeList, contents, prose, table } from './markdown.ts';
import { sectionExample, topExample } from './section-examples.ts';

type NamedField = readonly [key: string, field: Field<unknown>];

export const sectionHeader = (name: string, { repeats }: Section<Fields>): string =>
  repeats ? `[[${name}]]` : `[${name}]`;

/** People tune the numbers in these sections, so their rows say what a higher value does. */
const tunedSections = ['alert', 'cluster'];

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

  return blocks(
    '## Sections',
    contents(supported.map(([name]) => name)),
    `These sections are accepted, so that an existing file loads, but have no effect: ${codeList(unsupportedHeaders)}.`,
    '## Top level',
    'These options come before the first section.',
    codeBlock('toml', topExample),
    optionTable(Object.entries(top), false),
    '## TLS options',
    'Sections that connect to a server share these options.',
    optionTable(Object.entries(tlsClient), false),
    '## Options of alert services',
    'You can change an alert service [without a restart](http-api.md#configuration-overrides). Its section says which of these options it takes.',
    optionTable(serviceOptions, false),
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
  const ignoredLines = ignored.map(([key, { help }]) => `${code(key)} ${prose(help.replace('Has', 'has'))}`);

  const kind = handlerKinds.find(({ service }) => service?.name === name)?.kind;
  const notes = [
    kind !== undefined && `The service of [${code(kind)} handlers](handlers.md#${kind}).`,
    section.repeats &&
      !section.soleIsBuiltIn &&
      'It can appear several times. Each one must set all the options that it needs, because most defaults are not applied to it.',
    common.length > 0 && `It [also takes](#options-of-alert-services) ${codeList(common.map(([key]) => key))}.`,
    section.overridable &&
      kind === undefined &&
      'You can change it [without a restart](http-api.md#configuration-overrides).',
    hasTls && 'It takes the [TLS options](#tls-options).',
  ].filter((note) => note !== false);

  return blocks(
    `## ${code(sectionHeader(name, section))}`,
    notes.join(' '),
    codeBlock('toml', sectionExample(name, section)),
    optionTable(listed, tunedSections.includes(name)),
    ignoredLines.join(' '),
  );
}

function optionTable(fields: readonly NamedField[], showsTradeOffs: boolean): string {
  const rows = fields.map(([key, field]) => [
    code(key),
    typeNames[field.kind],
    defaultText(field),
    meaning(field, showsTradeOffs),
  ]);
  return table(['Option', 'Type', 'Default', 'Meaning'], rows);
}

function defaultText(field: Field<unknown>): string {
  const value = tomlValue(field, field.default);
  const isEmpty = value === '""' || value === '[]';
  if (field.needed && isEmpty) return 'Required';

  return value === '""' ? '' : code(value);
}

function meaning({ help, choices, keys, secret, tradeOff }: Field<unknown>, showsTradeOff: boolean): string {
  const values = choices.filter((choice) => choice !== '').map((choice) => `"${choice}"`);

  return [
    prose(help),
    values.length > 0 && `Values: ${values.map(code).join(', ')}.`,
    keys.length > 0 && `Keys: ${keys.map(code).join(', ')}.`,
    secret && 'Secret.',
    showsTradeOff && tradeOff !== null && `*Gain:* ${prose(tradeOff.gain)} *Price:* ${prose(tradeOff.price)}`,
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
}
