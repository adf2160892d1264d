/**
 * A code editor for scripts, configuration, YAML and line protocol. CodeMirror is large, so import this only from
 * lazy-loaded screens. Languages and helpers are passed in as extensions.
 */
import { autocompletion, closeBrackets, closeBracketsKeymap, completionKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { bracketMatching, indentOnInput, indentUnit } from '@codemirror/language';
import { lintKeymap } from '@codemirror/lint';
import { highlightSelectionMatches, searchKeymap } from '@codemirror/search';
import { Compartment, EditorState, type Extension } from '@codemirror/state';
import { drawSelection, EditorView, highlightActiveLine, keymap, lineNumbers, placeholder } from '@codemirror/view';
import { useEffect, useRef, type ReactElement, type Ref } from 'react';
import { present } from '../../../member/base/errors/assert.ts';
import { classes } from '../class-names.ts';
import { editorTheme } from './editor-theme.ts';
import { lineMarks, setMarkedLines } from './line-marks.ts';
import { lineNotes, setLineNotes, type LineNote } from './line-notes.ts';
import { useStable } from '../use-stable.ts';

export interface CursorPlace {
  readonly line: number;
  readonly column: number;
}

interface CodeEditorProps {
  /** The accessible name, such as `TICKscript of cpu_high`. */
  readonly label: string;
  readonly value: string;
  readonly onChange?: (value: string) => void;
  readonly onCursor?: (place: CursorPlace) => void;
  /** The language and its helpers. Memoise this value, because each new one makes the editor replace its extensions. */
  readonly extensions?: Extension;
  /** Short notes at the right end of lines, by line number. */
  readonly notes?: ReadonlyMap<number, LineNote>;
  /** The lines to highlight, because something else on the screen refers to them. */
  readonly marked?: readonly number[];
  readonly isReadOnly?: boolean;
  /** Shown while the text is empty. */
  readonly placeholder?: string;
  readonly className?: string;
  /** The editor itself, for commands such as formatting. Null while it is not shown. */
  readonly ref?: Ref<EditorView>;
}

const nothing: Extension = [];

export function CodeEditor(props: CodeEditorProps): ReactElement {
  const { label, value, extensions = nothing, notes, marked, isReadOnly = false, className, ref } = props;
  const place = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  const editor = useRef<EditorView | null>(null);
  const language = useRef(new Compartment());
  const access = useRef(new Compartment());
  // An edit can move a note to another line. Include `value`, so that the notes are repositioned after every edit.
  const noted = useStable({ value, notes: [...(notes ?? [])] });
  useEffect(() => {
    latest.current = props;
  });
  useEffect(() => {
    const view = new EditorView({
      parent: present(place.current, 'the editor has no place'),
      state: EditorState.create({
        doc: latest.current.value,
        extensions: [
          baseExtensions,
          language.current.of(latest.current.extensions ?? nothing),
          access.current.of(accessOf(latest.current)),
          placeholder(latest.current.placeholder ?? ''),
          EditorView.updateListener.of((update) => {
            if (update.docChanged) latest.current.onChange?.(update.state.doc.toString());
            if (update.docChanged || update.selectionSet) latest.current.onCursor?.(cursorOf(update.state));
          }),
        ],
      }),
    });
    editor.current = view;
    return () => {
      editor.current = null;
      view.destroy();
    };
  }, []);
  useEffect(() => {
    if (typeof ref === 'function') return ref(editor.current);
    if (ref !== null && ref !== undefined) ref.current = editor.current;
    return undefined;
  }, [ref]);
  useEffect(() => {
    const view = editor.current;
    if (view !== null && view.state.doc.toString() !== value)
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: value } });
  }, [value]);
  useEffect(() => editor.current?.dispatch({ effects: language.current.reconfigure(extensions) }), [extensions]);
  useEffect(
    () => editor.current?.dispatch({ effects: access.current.reconfigure(accessOf({ label, isReadOnly })) }),
    [label, isReadOnly],
  );
  useEffect(() => editor.current?.dispatch({ effects: setLineNotes.of(new Map(noted.notes)) }), [noted]);
  useEffect(() => editor.current?.dispatch({ effects: setMarkedLines.of(marked ?? []) }), [marked]);
  return <div ref={place} className={classes('min-h-0 min-w-0 overflow-hidden', className)} />;
}

const baseExtensions: Extension = [
  lineNumbers(),
  history(),
  drawSelection(),
  indentOnInput(),
  indentUnit.of('    '),
  bracketMatching(),
  closeBrackets(),
  autocompletion({ icons: false }),
  highlightActiveLine(),
  highlightSelectionMatches(),
  EditorView.lineWrapping,
  lineNotes,
  lineMarks,
  // Tab indents. To leave the editor with the keyboard, press Escape and then Tab.
  keymap.of([
    ...closeBracketsKeymap,
    ...completionKeymap,
    ...lintKeymap,
    ...defaultKeymap,
    ...searchKeymap,
    ...historyKeymap,
    indentWithTab,
  ]),
  editorTheme,
];

function accessOf({ label, isReadOnly = false }: Pick<CodeEditorProps, 'label' | 'isReadOnly'>): Extension {
  return [
    EditorState.readOnly.of(isReadOnly),
    // Without a tab index, the axe accessibility checker does not detect that the text can be scrolled with the
    // keyboard.
    EditorView.contentAttributes.of({ 'aria-label': label, 'aria-readonly': String(isReadOnly), tabindex: '0' }),
  ];
}

function cursorOf(state: EditorState): CursorPlace {
  const { head } = state.selection.main;
  const line = state.doc.lineAt(head);
  return { line: line.number, column: head - line.from + 1 };
}
