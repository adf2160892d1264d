/** Notes at the right end of lines, such as live counts or the source of a value. They are not part of the text. */
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';

export interface LineNote {
  /** A number that is shown more prominently than the text. */
  readonly figure?: string;
  readonly text: string;
  readonly tone?: 'plain' | 'changed' | 'warning' | 'bad';
}

export const setLineNotes = StateEffect.define<ReadonlyMap<number, LineNote>>();

class NoteWidget extends WidgetType {
  private readonly note: LineNote;
  constructor(note: LineNote) {
    super();
    this.note = note;
  }

  override eq(other: NoteWidget): boolean {
    const [a, b] = [this.note, other.note];
    return a.figure === b.figure && a.text === b.text && a.tone === b.tone;
  }

  override toDOM(): HTMLElement {
    const { figure, text, tone = 'plain' } = this.note;
    const element = document.createElement('span');
    element.className = `cm-line-note cm-line-note-${tone}`;
    if (figure !== undefined) {
      const strong = document.createElement('b');
      strong.textContent = figure;
      element.append(strong, ' ');
    }
    element.append(text);
    return element;
  }

  override ignoreEvent(): boolean {
    return true;
  }
}

export const lineNotes = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(shown, transaction) {
    const set = transaction.effects.find((effect) => effect.is(setLineNotes));
    if (set === undefined) return shown.map(transaction.changes);
    const { doc } = transaction.state;
    const notes = [...set.value]
      .filter(([line]) => line >= 1 && line <= doc.lines)
      .map(([line, note]) => Decoration.widget({ widget: new NoteWidget(note), side: 1 }).range(doc.line(line).to));
    return Decoration.set(notes, true);
  },
  provide: (field) => EditorView.decorations.from(field),
});
