/**
 * Drafts are scripts and files that have been edited but not yet defined or applied. They are kept as long as the app
 * is open, even when another screen is shown.
 */
import { useEffect } from 'react';
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { session, useSession } from './session.ts';

interface Draft {
  readonly text: string;
  /** The saved text that the draft started from. After the draft has been saved, this is the same as `text`. */
  readonly base: string;
}

export interface DraftState {
  /** The draft if there is one, otherwise the saved text. */
  readonly text: string;
  /** Whether the saved text has changed since the draft was started. */
  readonly isOutdated: boolean;
  /** Updates the draft. Passing null discards it. */
  readonly edit: (text: string | null) => void;
}

const drafts = createStore<Readonly<Record<string, Draft>>>(() => ({}));

const keyOf = (cluster: string, name: string): string => `${cluster}\n${name}`;

/** `name` identifies the task, template or file, and `saved` is its text on the members. */
export function useDraft(name: string, saved: string): DraftState {
  const key = keyOf(
    useSession((state) => state.cluster),
    name,
  );
  const draft = useStore(drafts, (all) => all[key]);
  const isSaved = draft !== undefined && draft.text === draft.base && draft.text === saved;
  useEffect(() => {
    if (isSaved) keep(key, null, saved);
  }, [isSaved, key, saved]);
  return {
    text: draft?.text ?? saved,
    isOutdated: draft !== undefined && ![draft.text, saved].includes(draft.base) && draft.text !== saved,
    edit: (text) => keep(key, text, saved),
  };
}

/** Edits a draft from outside the screen that shows it. Starts from `saved` if there is no draft yet. */
export function changeDraft(name: string, saved: string, change: (text: string) => string): void {
  const key = keyOf(session.getState().cluster, name);
  keep(key, change(drafts.getState()[key]?.text ?? saved), saved);
}

/**
 * Call this once the members have accepted the text. The draft is kept until the new text has been read back, so that
 * the old text does not briefly reappear.
 */
export function draftSaved(name: string, text: string): void {
  const key = keyOf(session.getState().cluster, name);
  if (drafts.getState()[key]?.text === text) drafts.setState({ [key]: { text, base: text } });
}

function keep(key: string, text: string | null, saved: string): void {
  const { [key]: before, ...others } = drafts.getState();
  const isNone = text === null || text === saved;
  drafts.setState(isNone ? others : { ...others, [key]: { text, base: before?.base ?? saved } }, true);
}
