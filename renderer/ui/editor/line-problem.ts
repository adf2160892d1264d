/** A message under one line of the editor. The line is marked, and the faulty text is underlined. */
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';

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

export const lineProblem = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(shown, transaction) {
    const set = transaction.effects.find((effect) => effect.is(setLineProblem));
    if (set === undefined) return shown.map(transaction.changes);
    const problem = set.value;
    const { doc } = transaction.state;
    if (problem === null || problem.line > doc.lines) return Decoration.none;
    const line = doc.line(problem.line);
    const to = Math.min(problem.to, doc.length);
    const underlined =
      problem.from < to ? [Decoration.mark({ class: 'cm-lintRange-error' }).range(problem.from, to)] : [];
    const widget = Decoration.widget({ widget: new ProblemWidget(problem.element), block: true, side: 2 });
    return Decoration.set(
      [Decoration.line({ class: 'cm-line-wrong' }).range(line.from), ...underlined, widget.range(line.to)],
      true,
    );
  },
  provide: (field) => [
    EditorView.decorations.from(field),
    EditorView.baseTheme({ '.cm-line-wrong': { boxShadow: 'inset 2px 0 0 var(--kl-dead)' } }),
  ],
});
