/** The page about kapacitor.conf, from the schema that members and the editor use. */
import type { Field, FieldKind, Fields } from '../../member/base/config-fields.ts';
import type { Section } from '../../member/base/config-section.ts';
import { tomlValue } from '../../member/config/print.ts';
import { sections, top } from '../../member/config/schema.ts';
import { blocks, code, contents, page, prose, table } from './markdown.ts';

const typeNames: Readonly<Record<FieldKind, string>> = {
  string: 'string',
  bool: 'bool',
  int: 'integer',
  float: 'number',
  duration: 'duration',
  strings: 'list',
  map: 'table',
  tables: 'tables',
};

export const sectionHeader = (name: string, { repeats }: Section<Fields>): string =>
  repeats ? `[[${name}]]` : `[${name}]`;

export function configurationPage(): string {
  return page(
    'Options of kapacitor.conf',
    'The file is TOML. Durations are strings such as `"10s"` or `"1h30m"`. A member reads the file when it starts, and ' +
      '`kapacitord config` prints the values that it would use. ' +
      '[Command lines](command-lines.md#where-the-configuration-comes-from) says where the file is, and how the ' +
      'environment overrides it.',
    contents(Object.keys(sections)),
    '## Top level',
    optionTable(top),
    ...Object.entries(sections).map(([name, section]) => sectionText(name, section)),
  );
}

function sectionText(name: string, section: Section<Fields>): string {
  const notes = [
    !section.hasEffect && '**This section is read and checked, but has no effect.**',
    section.repeats && 'It can appear several times.',
    section.repeats &&
      !section.soleIsBuiltIn &&
      'Each one must set all the options that it needs, because most defaults are not applied to it.',
    section.overridable && 'It can be [changed through the API](http-api.md#configuration-overrides).',
  ].filter((note) => note !== false);
  return blocks(`## ${code(sectionHeader(name, section))}`, notes.join(' '), optionTable(section.fields));
}

function optionTable(fields: Fields): string {
  const rows = Object.entries(fields).map(([key, field]) => [
    code(key),
    typeNames[field.kind],
    code(tomlValue(field, field.default)),
    meaning(field),
  ]);
  return table(['option', 'type', 'default', 'meaning'], rows);
}

function meaning({ help, choices, keys, needed, secret, tradeOff }: Field<unknown>): string {
  return [
    prose(help),
    choices.length > 0 && `Values: ${choices.map((choice) => code(`"${choice}"`)).join(', ')}.`,
    keys.length > 0 && `Keys: ${keys.map(code).join(', ')}.`,
    needed && 'Must not be empty if the section is enabled.',
    secret && 'It is never shown through the API.',
    tradeOff !== null && `*Gain:* ${prose(tradeOff.gain)} *Price:* ${prose(tradeOff.price)}`,
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
}
