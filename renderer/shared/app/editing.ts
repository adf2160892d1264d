/** Status bar text for the active editor, such as the cursor position. */
import { useEffect } from 'react';
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import type { CursorPlace } from '../../ui/editor/code-editor.tsx';

const editing = createStore<{ readonly words: readonly string[] }>(() => ({ words: [] }));

/** The status bar's items for the active editor. Empty if no editor is in use. */
export function useEditingWords(): readonly string[] {
  return useStore(editing, ({ words }) => words);
}

/** Returns the editor's `onCursor` callback. The status bar text is cleared when the editor closes. */
export function useCursorWords(language: string): (place: CursorPlace) => void {
  useEffect(() => () => editing.setState({ words: [] }), []);
  return ({ line, column }) => editing.setState({ words: [`Line ${line}, column ${column}`, language] });
}
