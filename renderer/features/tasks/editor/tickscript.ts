/** TICKscript support for the editor: highlighting, completion, help, errors and warnings. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import { hoverTooltip, type EditorView, type Tooltip } from '@codemirror/view';
import { findProblems } from '../../../../electron/authoring/check/check-script.ts';
import type { CheckOptions } from '../../../../member/pipeline/check/finding.ts';
import type { DataNames } from '../../../../member/pipeline/editing/data-names.ts';
import { formatScript as formatted } from '../../../../member/pipeline/editing/format-script.ts';
import { wordAt, wordsAtEnd, type Word } from '../../../../member/pipeline/editing/tick-words.ts';
import { tickLanguage } from '../../../shared/tickscript/tick-language.ts';
import { isNearProblem, problems, type Problem } from '../../../ui/editor/problems.ts';
import { showNote } from '../../../ui/toasts.tsx';

interface TickscriptOptions extends CheckOptions {
  readonly names: DataNames;
  /** In an exercise, a warning would name the cause that the student is to find. */
  readonly hidesWarnings?: boolean;
  /** Called after each check. */
  readonly onProblems?: (problems: readonly Problem[]) => void;
}

export function tickscript({
  names,
  onProblems,
  hidesWarnings = false,
  ...checkOptions
}: TickscriptOptions): Extension {
  return [
    tickLanguage,
    tickLanguage.data.of({ autocomplete: (context: CompletionContext) => complete(context, names) }),
    hoverTooltip(helpTooltip),
    problems((script) => {
      // The editor has one mark for all that doesn't stop a script.
      const findings = findProblems(script, { ...checkOptions, names })
        .filter(({ severity }) => !hidesWarnings || severity === 'error')
        .map(({ severity, ...finding }) => ({ ...finding, severity: severity === 'note' ? 'warning' : severity }));
      onProblems?.(findings);
      return findings;
    }),
  ];
}

/** Formats a script the same way as Kapacitor 1.5.4. If that fails, a toast says why, and the script stays unchanged. */
export function formatScript(script: string): string {
  const result = formatted(script);
  if (!result.ok) showNote({ title: 'The script was not formatted.', original: result.error, durationMs: 6_000 });
  return result.ok ? result.value : script;
}

/** The help for the word under the pointer. Null if it has none. */
function helpTooltip({ state }: EditorView, position: number): Tooltip | null {
  const range = state.wordAt(position);
  if (range === null) return null;

  const word = wordAt(state.doc.toString(), range.from, range.to);
  const dom = word === null ? null : helpElement(word);
  if (dom === null) return null;

  // A problem's own tooltip is above the line, so the help goes below it there.
  const above = !isNearProblem(state, position);
  return { pos: range.from, end: range.to, above, create: () => ({ dom }) };
}

function complete(context: CompletionContext, names: DataNames): CompletionResult | null {
  const offer = wordsAtEnd(context.state.sliceDoc(0, context.pos), names);
  if (offer === null || offer.words.length === 0) return null;

  // Some lists appear only if the user asks for them, with Ctrl Space.
  if (offer.isUnasked === true && !context.explicit) return null;
  return { from: offer.from, options: offer.words.map(completionOf), validFor: /^[\p{L}\p{N}_.-]*$/u };
}

function completionOf(word: Word): Completion {
  const { name, detail, isCall } = word;
  return {
    label: name,
    detail,
    ...(isCall ? { apply: (view, _completion, from, to) => insertCall(view, word, from, to) } : {}),
    info: () => helpElement(word),
  };
}

/** Inserts a call, and leaves the cursor between the parentheses if the call takes arguments. */
function insertCall(view: EditorView, { name, detail }: Word, from: number, to: number): void {
  const hasBrackets = view.state.sliceDoc(to, to + 1) === '(';
  // `detail` is the call's signature.
  const takesArguments = !detail.startsWith('()');
  const beforeCursor = hasBrackets || takesArguments ? `${name}(` : `${name}()`;

  view.dispatch({
    changes: { from, to, insert: hasBrackets ? name : `${name}()` },
    selection: { anchor: from + beforeCursor.length },
    userEvent: 'input.complete',
  });
}

function helpElement({ name, detail, help }: Word): HTMLElement | null {
  if (help === undefined) return null;

  const [text, example] = help;
  const box = document.createElement('div');
  box.className = 'cm-help';
  const head = document.createElement('code');
  const body = document.createElement('p');
  const code = document.createElement('code');
  head.textContent = name + detail;
  body.textContent = text;
  code.textContent = example;
  box.append(head, body, code);
  return box;
}
