/** Underlines errors and warnings in the text, and shows each message below its line. */
import { isolateHistory } from '@codemirror/commands';
import { forEachDiagnostic, linter, setDiagnosticsEffect, type Action, type Diagnostic } from '@codemirror/lint';
import { StateField, type EditorState, type Extension, type Text } from '@codemirror/state';
import { Decoration, EditorView, keymap, WidgetType } from '@codemirror/view';
import { belowLine } from './below-line.ts';

export interface Problem {
  /** Offsets in the text. An empty range marks the next character. */
  readonly from: number;
  readonly to: number;
  readonly message: string;
  /** An error, unless it says otherwise. */
  readonly severity?: 'error' | 'warning';
  readonly fix?: { readonly title: string; readonly edits: readonly { from: number; to: number; insert: string }[] };
}

/** The text is checked this long after the last key press. */
const delayMs = 150;

export function problems(find: (text: string) => readonly Problem[]): Extension {
  return [
    linter(
      ({ state: { doc } }) =>
        find(doc.toString()).map(({ from, to, message, severity = 'error', fix }): Diagnostic => {
          const start = Math.min(from, doc.length);
          return {
            from: start,
            to: Math.min(Math.max(to, start), doc.length),
            severity,
            message,
            actions: fix === undefined ? [] : [actionOf(fix, doc)],
          };
        }),
      // The message is already visible, so a tooltip would be redundant.
      { delay: delayMs, tooltipFilter: () => [] },
    ),
    messages,
    keymap.of([{ key: 'Mod-.', run: fixNearest }]),
  ];
}

/** A tooltip is about this many lines high. */
const tooltipLines = 6;

/** Whether a tooltip above this position could cover an error's message, which is below the error's line. */
export function isNearProblem(state: EditorState, position: number): boolean {
  const line = state.doc.lineAt(position).number;

  let isNear = false;
  forEachDiagnostic(state, ({ severity }, from) => {
    const distance = line - state.doc.lineAt(from).number;
    isNear ||= severity === 'error' && distance > 0 && distance <= tooltipLines;
  });
  return isNear;
}

function actionOf({ title, edits }: NonNullable<Problem['fix']>, checked: Text): Action {
  // The offsets are only valid for the text that was checked. The next check comes in a moment.
  const apply = (view: EditorView): void => {
    if (view.state.readOnly || !view.state.doc.eq(checked)) return;
    view.dispatch({ changes: edits, annotations: isolateHistory.of('full') });
    view.focus();
  };
  return { name: title, apply };
}

function fixNearest(view: EditorView): boolean {
  const { head } = view.state.selection.main;
  const found: { readonly action: Action; readonly distance: number }[] = [];
  forEachDiagnostic(view.state, ({ actions = [] }, from) =>
    found.push(...actions.map((action) => ({ action, distance: Math.abs(from - head) }))),
  );
  found.sort((a, b) => a.distance - b.distance)[0]?.action.apply(view, head, head);
  return found.length > 0;
}

class WarningWidget extends WidgetType {
  private readonly warning: Diagnostic;

  constructor(warning: Diagnostic) {
    super();
    this.warning = warning;
  }

  override toDOM(view: EditorView): HTMLElement {
    const { message, actions = [], from, to } = this.warning;
    const [element, box, text, lead] = [
      document.createElement('div'),
      document.createElement('div'),
      document.createElement('span'),
      document.createElement('b'),
    ];
    const [first = '', ...rest] = message.split(/(?<=\.) (?=[A-Z])/);
    lead.textContent = first;
    text.append(lead, ` ${rest.join(' ')}`);
    box.append(text);
    for (const { name, apply } of view.state.readOnly ? [] : actions) {
      const button = Object.assign(document.createElement('button'), {
        type: 'button',
        textContent: name,
        title: /mac/i.test(navigator.userAgent) ? '⌘ .' : 'Ctrl .',
      });
      button.addEventListener('click', () => apply(view, from, to));
      box.append(button);
    }
    // The editor can't measure margins, so the outer element has the space around the box as padding.
    element.className = 'cm-warning';
    element.append(box);
    return element;
  }
}

class MessageWidget extends WidgetType {
  private readonly text: string;
  private readonly column: number;
  constructor(text: string, column: number) {
    super();
    this.text = text;
    this.column = column;
  }

  override eq(other: MessageWidget): boolean {
    return this.text === other.text && this.column === other.column;
  }

  override toDOM(): HTMLElement {
    const element = document.createElement('div');
    element.className = 'cm-problem';
    element.style.paddingLeft = `${Math.min(this.column, 40)}ch`;
    element.textContent = this.text;
    return element;
  }

  override ignoreEvent(): boolean {
    return true;
  }
}

interface Message {
  readonly at: number;
  readonly widget: WidgetType;
}

const messages = StateField.define<readonly Message[]>({
  create: () => [],
  update(shown, { effects, docChanged, changes, newDoc }) {
    const found = effects.find((effect) => effect.is(setDiagnosticsEffect));
    if (found !== undefined) return found.value.map((diagnostic) => messageOf(diagnostic, newDoc));
    return docChanged ? shown.map(({ at, widget }) => ({ at: changes.mapPos(at), widget })) : shown;
  },
  provide: (field) =>
    EditorView.decorations.compute([field], (state) =>
      Decoration.set(
        state.field(field).map(({ at, widget }) => belowLine(state.doc, at, widget)),
        true,
      ),
    ),
});

function messageOf(diagnostic: Diagnostic, doc: Text): Message {
  const { from: at, message, severity, actions = [] } = diagnostic;
  const isPlain = severity !== 'warning' && actions.length === 0;
  return { at, widget: isPlain ? new MessageWidget(message, at - doc.lineAt(at).from) : new WarningWidget(diagnostic) };
}
