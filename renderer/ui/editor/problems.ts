/** Underlines errors in the text, and shows each message below its line. */
import { linter, setDiagnosticsEffect, type Diagnostic } from '@codemirror/lint';
import { StateField, type EditorState, type Extension } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';

export interface Problem {
  /** Offsets in the text. An empty range marks the next character. */
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

/** The text is checked this long after the last key press. */
const delayMs = 150;

export function problems(find: (text: string) => readonly Problem[]): Extension {
  return [
    linter(
      ({ state: { doc } }) =>
        find(doc.toString()).map(({ from, to, message }): Diagnostic => {
          const start = Math.min(from, doc.length);
          return { from: start, to: Math.min(Math.max(to, start), doc.length), severity: 'error', message };
        }),
      // The message is already visible, so a tooltip would be redundant.
      { delay: delayMs, tooltipFilter: () => [] },
    ),
    messages,
  ];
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

const messages = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(shown, transaction) {
    const found = transaction.effects.find((effect) => effect.is(setDiagnosticsEffect));
    return found === undefined ? shown.map(transaction.changes) : messagesOf(found.value, transaction.state);
  },
  provide: (field) => EditorView.decorations.from(field),
});

function messagesOf(diagnostics: readonly Diagnostic[], { doc }: EditorState): DecorationSet {
  return Decoration.set(
    diagnostics.map(({ from, message }) => {
      const line = doc.lineAt(from);
      const widget = new MessageWidget(message, from - line.from);
      return Decoration.widget({ widget, block: true, side: 1 }).range(line.to);
    }),
    true,
  );
}
