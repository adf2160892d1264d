/** A message under one line of the editor. The line is marked, and the faulty text is underlined. */
import { StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';
import { belowLine } from './below-line.ts';

interface LineProblem {
  readonly line: number;
  /** Offsets of the text to underline. */
  readonly from: number;
  readonly to: number;
  /** The element that shows the message. The caller fills it, for example through a React portal. */
  readonly element: HTMLElement;
}

/** Sets the message, or removes it if the value is null. */
export const setLineProblem = StateEffect.define<LineProblem | null>();

class ProblemWidget extends WidgetType {
  private readonly element: HTMLElement;
  constructor(element: HTMLElement) {
    super();
    this.element = element;
  }

  override eq(other: ProblemWidget): boolean {
    return this.element === other.element;
  }

  override toDOM(): HTMLElement {
    return this.element;
  }

  /** The editor ignores events inside the message, so the message's buttons work normally. */
  override ignoreEvent(): boolean {
    return true;
  }
}

/** `at` is a position in the line. */
type Shown = Omit<LineProblem, 'line'> & { readonly at: number };

function marksOf(problem: Shown | null, doc: Text): DecorationSet {
  if (problem === null) return Decoration.none;
  const { at, from, to, element } = problem;
  return Decoration.set(
    [
      Decoration.line({ class: 'cm-line-wrong' }).range(doc.lineAt(at).from),
      ...(from < to ? [Decoration.mark({ class: 'cm-lintRange-error' }).range(from, to)] : []),
      belowLine(doc, at, new ProblemWidget(element)),
    ],
    true,
  );
}

export const lineProblem = StateField.define<Shown | null>({
  create: () => null,
  update(shown, { effects, changes, docChanged, newDoc: doc }) {
    const set = effects.find((effect) => effect.is(setLineProblem));
    if (set !== undefined) {
      if (set.value === null || set.value.line > doc.lines) return null;
      const { line, from, to, element } = set.value;
      return { at: doc.line(line).from, from: Math.min(from, doc.length), to: Math.min(to, doc.length), element };
    }
    if (shown === null || !docChanged) return shown;
    return { ...shown, at: changes.mapPos(shown.at), from: changes.mapPos(shown.from), to: changes.mapPos(shown.to) };
  },
  provide: (field) => [
    EditorView.decorations.compute([field], (state) => marksOf(state.field(field), state.doc)),
    EditorView.baseTheme({ '.cm-line-wrong': { boxShadow: 'inset 2px 0 0 var(--kl-dead)' } }),
  ],
});
