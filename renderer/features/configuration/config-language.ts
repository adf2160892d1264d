/**
 * Editor support for kapacitor.conf: syntax highlighting, completion for sections and keys, and help for each option.
 */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { StreamLanguage } from '@codemirror/language';
import { toml } from '@codemirror/legacy-modes/mode/toml';
import type { Extension } from '@codemirror/state';
import { EditorView, hoverTooltip, type Tooltip } from '@codemirror/view';
import type { Field, Fields } from '../../../member/base/config/config-fields.ts';
import { tomlEntries } from '../../../member/base/config/toml-text.ts';
import { tomlValue } from '../../../member/config/print.ts';
import { isSectionName, optionAt, sections, top } from '../../../member/config/schema.ts';
import { configSecrets } from '../../shared/text/secrets.ts';
import { hideSecrets } from '../../ui/editor/hidden-parts.ts';
import { lineProblem } from '../../ui/editor/line-problem.ts';
import { defaultText } from './option-words.ts';

export const tomlLanguage = StreamLanguage.define<unknown>({
  ...toml,
  token(stream, state) {
    // CodeMirror's TOML mode styles section headers like booleans, so give headers a style of their own.
    const isHeader = stream.sol() && /^\s*\[/.test(stream.string);
    const style = toml.token(stream, state);
    return style === 'atom' && isHeader ? 'heading' : style;
  },
});

/** Suggests sections after `[`, keys at the start of a line, and an option's values after the equals sign. */
export function completeConfig(context: CompletionContext): CompletionResult | null {
  const text = context.state.doc.toString();
  const line = context.state.doc.lineAt(context.pos);
  const before = line.text.slice(0, context.pos - line.from);
  const header = /^\s*\[{1,2}([\w-]*)$/.exec(before);
  if (header !== null) return { from: line.from + before.indexOf('['), to: line.to, options: sectionNames };
  const place = tomlEntries(text).findLast(({ kind, from }) => kind === 'table' && from < line.from)?.path ?? '';
  const value = /^\s*([\w-]+)\s*=\s*("?\w*)$/.exec(before);
  if (value !== null) {
    const option = optionAt(place === '' ? (value[1] ?? '') : `${place}.${value[1]}`);
    const labels = option === undefined ? [] : valuesOf(option.field);
    if (labels.length === 0) return null;
    const [rest = ''] = /^\w*"?/.exec(line.text.slice(before.length)) ?? [];
    return {
      from: context.pos - (value[2] ?? '').length,
      to: context.pos + rest.length,
      options: labels.map((label) => ({ label })),
    };
  }
  const typed = /^\s*([\w-]*)$/.exec(before);
  if (typed === null || (typed[1] === '' && !context.explicit)) return null;
  const used = new Set(tomlEntries(text).map(({ path }) => path.toLowerCase()));
  const section = place.replace(/\.\d+$/, '');
  const fields: Fields = section === '' ? top : isSectionName(section) ? sections[section].fields : {};
  const options = Object.entries(fields).flatMap(([key, field]): Completion[] => {
    if (used.has(place === '' ? key : `${place}.${key}`)) return [];
    const standard = defaultText(field);
    return [{ label: key, detail: standard, info: field.help, apply: `${key} = ${tomlValue(field, field.default)}` }];
  });
  return { from: context.pos - (typed[1] ?? '').length, options, validFor: /^[\w-]*$/ };
}

function valuesOf({ kind, choices }: Field<unknown>): readonly string[] {
  return kind === 'bool' ? ['true', 'false'] : choices.map((choice) => JSON.stringify(choice));
}

const sectionNames: readonly Completion[] = Object.entries(sections).map(([name, { repeats }]) => {
  const label = repeats ? `[[${name}]]` : `[${name}]`;
  return { label, apply: `${label}\n  ` };
});

function optionTooltip(view: EditorView, position: number): Tooltip | null {
  const entry = tomlEntries(view.state.doc.toString()).find(({ from, to }) => from <= position && position <= to);
  const option = entry?.kind === 'key' ? optionAt(entry.path) : undefined;
  if (entry === undefined || option === undefined) return null;
  const { field, key } = option;
  return {
    pos: entry.from,
    above: true,
    create: () => {
      const dom = document.createElement('div');
      dom.className = 'cm-option-help';
      const name = document.createElement('b');
      name.textContent = key;
      dom.append(name, ' ', ...withCode(`${field.help} The default is ${defaultText(field)}.`));
      if (field.tradeOff !== null) dom.append(...withCode(` ${field.tradeOff.gain} ${field.tradeOff.price}`));
      return { dom };
    },
  };
}

/** Renders text between backticks as code. */
function withCode(text: string): readonly Node[] {
  return text.split('`').map((part, index) => {
    if (index % 2 === 0) return document.createTextNode(part);
    const code = document.createElement('code');
    code.textContent = part;
    return code;
  });
}

export const configLanguage: Extension = [
  tomlLanguage,
  tomlLanguage.data.of({ autocomplete: completeConfig }),
  lineProblem,
  hideSecrets(configSecrets),
];

/** For an editor without the inspector, which explains the options otherwise. */
export const configLanguageWithHelp: Extension = [
  configLanguage,
  hoverTooltip(optionTooltip, { hideOnChange: true }),
  EditorView.baseTheme({ '.cm-option-help': { maxWidth: '360px', padding: '8px 12px', lineHeight: '18px' } }),
];
