/** UI text for the kapacitor.conf options: defaults, allowed values, end-of-line notes, and quick fixes. */
import type { ConfigCheck, ConfigValue, MemberConfigFile } from '../../../electron/contract/configuration.ts';
import type { Field, FieldKind } from '../../../member/base/config/config-fields.ts';
import { maskedText } from '../../../member/base/secrets/find-secrets.ts';
import { tomlEntries, tomlEntry, valueText } from '../../../member/base/config/toml-text.ts';
import { variableOf } from '../../../member/config/environment.ts';
import { tomlValue } from '../../../member/config/print.ts';
import { optionAt } from '../../../member/config/schema.ts';
import { wanted } from '../../../member/config/value.ts';
import type { LineNote } from '../../ui/editor/line-notes.ts';

export function defaultText(field: Field<unknown>): string {
  const text = tomlValue(field, field.default);
  return text === '""' ? 'empty' : text;
}

/** The heading above the text that explains what happens if an option is increased or turned on. */
export function tradeOffTitle(kind: FieldKind): string {
  if (kind === 'bool') return 'If you turn this on';
  return kind === 'int' || kind === 'float' || kind === 'duration' ? 'If you increase this' : 'If you set this higher';
}

/** Deliberately invalid values. Validating one yields an error message that says which values the field allows. */
const absurd: Readonly<Partial<Record<FieldKind, unknown>>> = {
  string: '\u0000',
  int: -1,
  float: -1,
  duration: -1n,
  strings: ['\u0000'],
};

export function allowedText(field: Field<unknown>): string {
  const limit = field.kind in absurd ? field.check(absurd[field.kind]) : null;
  return limit === null ? wanted[field.kind] : field.kind === 'string' ? limit : `${wanted[field.kind]}, ${limit}`;
}

/** The value that the user probably meant, as written in TOML. */
export function fixFor(field: Field<unknown>, written: string): string | null {
  const bare = written.replace(/^(["'])(.*)\1$/s, '$2').trim();
  const isNumber = /^[+-]?\d+(?:\.\d+)?$/.test(bare);
  switch (field.kind) {
    case 'duration':
      return /^\d+$/.test(bare) ? `"${bare}s"` : null;
    case 'int':
    case 'float':
      return isNumber && bare !== written ? bare : null;
    case 'bool':
      return /^(?:true|false)$/i.test(bare) ? bare.toLowerCase() : null;
    case 'strings':
      return written.startsWith('"') ? `[${written}]` : null;
    default:
      return null;
  }
}

/** Secrets are only compared, never shown. URLs are shown without their passwords. */
export function shownValue(path: string, { text }: Pick<ConfigValue, 'text'>): string {
  return optionAt(path)?.field.secret === true && text !== '""' ? '(a secret)' : maskedText(text);
}

/**
 * Returns the end-of-line notes, keyed by line number. A note shows the source of the line's value, or marks the value
 * as edited or invalid.
 */
export function sourceNotes(
  text: string,
  config: MemberConfigFile,
  wrongLine: number | null = null,
  warnings: ConfigCheck['warnings'] = [],
): ReadonlyMap<number, LineNote> {
  const running = tomlEntries(config.running);
  const notes = new Map<number, LineNote>();
  for (const entry of tomlEntries(text)) {
    if (entry.kind === 'table') continue;
    const before = tomlEntry(running, entry.path);
    const isEdited = before === undefined || valueText(config.running, before) !== valueText(text, entry);
    const note = isEdited ? ({ text: 'edited', tone: 'changed' } as const) : noteFor(entry.path, config);
    if (note !== null) notes.set(entry.line, note);
  }
  for (const { line, message } of warnings) if (line !== null) notes.set(line, { text: message, tone: 'warning' });
  if (wrongLine !== null) notes.set(wrongLine, { text: 'invalid', tone: 'bad' });
  return notes;
}

function noteFor(path: string, { values, locked }: MemberConfigFile): LineNote | null {
  const value = values[path.toLowerCase()];
  const option = optionAt(path);
  if (value === undefined || option === undefined) return null;
  if (value.source === 'override') return { text: `changed to ${shownValue(path, value)}`, tone: 'warning' };
  if (value.source === 'environment') return { text: variableOf(path), tone: 'warning' };
  if (locked.includes(path.toLowerCase())) return { text: 'set by the lab' };
  return { text: value.text === tomlValue(option.field, option.field.default) ? 'default' : 'file' };
}
