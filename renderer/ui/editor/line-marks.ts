/** Lines that are highlighted because something else on the screen refers to them. */
import { StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';

export const setMarkedLines = StateEffect.define<readonly number[]>();

const mark = Decoration.line({ class: 'cm-marked-line' });

export const lineMarks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(shown, transaction) {
    const set = transaction.effects.find((effect) => effect.is(setMarkedLines));
    return set === undefined ? shown.map(transaction.changes) : marksOf(set.value, transaction.state.doc);
  },
  provide: (field) => EditorView.decorations.from(field),
});

function marksOf(lines: readonly number[], doc: Text): DecorationSet {
  const known = lines.filter((line) => line >= 1 && line <= doc.lines);
  return Decoration.set(
    known.map((line) => mark.range(doc.line(line).from)),
    true,
  );
}
