/**
 * Masks secrets in an editor with dots. The underlying text is unchanged, so saving or copying uses the real values.
 * Clicking the dots reveals a secret until the cursor leaves its line.
 */
import { Facet, StateEffect, StateField, type EditorState, type Extension, type Text } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';
import { dots, type FindSecrets, type Span } from '../hidden-text.tsx';

interface Hidden {
  readonly secrets: readonly Span[];
  /** A position inside the currently revealed secret, or null. */
  readonly shown: number | null;
  readonly marks: DecorationSet;
}

const finder = Facet.define<FindSecrets, FindSecrets>({ combine: ([find]) => find ?? (() => []) });
const show = StateEffect.define<number | null>();

export function hideSecrets(find: FindSecrets): Extension {
  return [finder.of(find), hidden];
}

/** Shows or hides the secret on the current line. */
export function toggleSecret(view: EditorView): void {
  const { state } = view;
  const line = state.doc.lineAt(state.selection.main.head);
  const { secrets, shown } = state.field(hidden);
  const secret = secrets.find(({ from, to }) => from <= line.to && to >= line.from);
  if (secret !== undefined) view.dispatch({ effects: show.of(shown === null ? secret.from : null) });
}

class Dots extends WidgetType {
  override eq(): boolean {
    return true;
  }

  override toDOM(view: EditorView): HTMLElement {
    const button = document.createElement('button');
    button.type = 'button';
    button.tabIndex = -1;
    button.className = 'cm-hidden';
    button.textContent = dots;
    button.title = 'Show secret';
    button.setAttribute('aria-label', 'Show secret');
    button.addEventListener('click', () => {
      const from = view.posAtDOM(button);
      view.dispatch({ effects: show.of(from), selection: { anchor: from } });
      view.focus();
    });
    return button;
  }

  override ignoreEvent(): boolean {
    return true;
  }
}

const mark = Decoration.replace({ widget: new Dots() });

function hiddenWith(secrets: readonly Span[], shown: number | null): Hidden {
  const covered = secrets.filter(({ from, to }) => shown === null || shown < from || shown > to);
  return { secrets, shown, marks: Decoration.set(covered.map(({ from, to }) => mark.range(from, to))) };
}

const hidden = StateField.define<Hidden>({
  create: (state) => hiddenWith(secretsOf(state, state.doc), null),
  update(before, { startState, newDoc, newSelection, docChanged, changes, effects }) {
    const asked = effects.find((effect) => effect.is(show));
    let shown = asked === undefined ? before.shown : asked.value;
    if (asked === undefined && shown !== null) {
      shown = changes.mapPos(shown);
      if (newDoc.lineAt(shown).number !== newDoc.lineAt(newSelection.main.head).number) shown = null;
    }
    if (!docChanged && shown === before.shown) return before;
    return hiddenWith(docChanged ? secretsOf(startState, newDoc) : before.secrets, shown);
  },
  provide: (field) => [
    EditorView.decorations.from(field, ({ marks }) => marks),
    // The cursor can't be placed inside the dots, so no keystroke can delete part of a hidden secret.
    EditorView.atomicRanges.of((view) => view.state.field(field).marks),
    EditorView.baseTheme({
      '.cm-hidden': {
        padding: '0 4px',
        borderRadius: '3px',
        backgroundColor: 'var(--kl-hover)',
        color: 'var(--kl-ink-2)',
      },
      '.cm-hidden:hover': { color: 'var(--kl-ink-1)' },
    }),
  ],
});

function secretsOf(state: EditorState, doc: Text): readonly Span[] {
  return state.facet(finder)(doc.toString());
}
