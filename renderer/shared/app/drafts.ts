/**
 * Drafts are scripts and files that have been edited but not yet defined or applied. They are kept as long as the app
 * is open, even when another screen is shown. Drafts of scripts and project files also survive a restart. Those of
 * configurations and handlers are never written to disk, because they usually hold secrets.
 */
import { useEffect, useMemo } from 'react';
import { z } from 'zod';
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { session, useSession } from './session.ts';
import type { DraftStore } from './persist-drafts.ts';

export interface Draft {
  readonly text: string;
  /** The saved text that the draft started from. After the draft has been saved, this is the same as `text`. */
  readonly base: string;
  /** Whether the draft survives a restart. */
  readonly isKept: boolean;
}

export interface DraftState {
  /** The draft if there is one, otherwise the saved text. */
  readonly text: string;
  /** Whether the saved text has changed since the draft was started. */
  readonly isOutdated: boolean;
  /** The saved text that the draft started from. */
  readonly base: string;
  /** Updates the draft. Passing null discards it. */
  readonly edit: (text: string | null) => void;
}

const drafts = createStore<Readonly<Record<string, Draft>>>(() => ({}));

const storedDraft = z.object({ text: z.string(), base: z.string(), isKept: z.boolean() });

export const textDrafts: DraftStore<Draft> = {
  prefix: 'text\n',
  store: drafts,
  read: (stored) => storedDraft.safeParse(stored).data,
  isKept: ({ text, base, isKept }) => isKept && text !== base,
};

/** All drafts of the cluster on screen, by name. */
export function useDrafts(): ReadonlyMap<string, Draft> {
  const prefix = keyOf(
    useSession((state) => state.cluster),
    '',
  );
  const all = useStore(drafts);
  return useMemo(
    () =>
      new Map(
        Object.entries(all).flatMap(([key, draft]) =>
          key.startsWith(prefix) ? [[key.slice(prefix.length), draft]] : [],
        ),
      ),
    [all, prefix],
  );
}

const keyOf = (cluster: string, name: string): string => `${cluster}\n${name}`;

/** `name` identifies the task, template or file, and `saved` is its text on the members. */
export function useDraft(name: string, saved: string, isKept = false): DraftState {
  const key = keyOf(
    useSession((state) => state.cluster),
    name,
  );
  const draft = useStore(drafts, (all) => all[key]);
  const isSaved = draft !== undefined && draft.text === saved && (draft.text === draft.base || draft.isKept);
  useEffect(() => {
    if (isSaved) keep(key, null, saved);
  }, [isSaved, key, saved]);
  return {
    text: draft?.text ?? saved,
    base: draft?.base ?? saved,
    isOutdated: draft !== undefined && ![draft.text, saved].includes(draft.base) && draft.text !== saved,
    edit: (text) => keep(key, text, saved, isKept),
  };
}

/** Edits a draft from outside the screen that shows it. Starts from `saved` if there is no draft yet. */
export function changeDraft(name: string, saved: string, change: (text: string) => string, isKept = false): void {
  const key = keyOf(session.getState().cluster, name);
  keep(key, change(drafts.getState()[key]?.text ?? saved), saved, isKept);
}

/**
 * Call this once the members have accepted the text. The draft is kept until the new text has been read back, so that
 * the old text does not briefly reappear.
 */
export function draftSaved(name: string, text: string): void {
  const key = keyOf(session.getState().cluster, name);
  if (drafts.getState()[key]?.text === text) drafts.setState({ [key]: { text, base: text, isKept: false } });
}

/** Call this once a file has this text. What the user has typed since then stays a draft, and is based on it. */
export function draftWritten(name: string, text: string): void {
  const key = keyOf(session.getState().cluster, name);
  const draft = drafts.getState()[key];
  if (draft !== undefined) drafts.setState({ [key]: { ...draft, base: text } });
}

/** Renames the drafts whose names begin with `from`, for a folder that has moved. */
export function moveDrafts(from: string, to: string): void {
  const { cluster } = session.getState();
  const [before, after] = [keyOf(cluster, from), keyOf(cluster, to)];
  const moved = Object.entries(drafts.getState()).map(([key, draft]) => [
    key.startsWith(before) ? after + key.slice(before.length) : key,
    draft,
  ]);
  drafts.setState(Object.fromEntries(moved), true);
}

function keep(key: string, text: string | null, saved: string, isKept = false): void {
  const { [key]: before, ...others } = drafts.getState();
  const isNone = text === null || text === saved;
  drafts.setState(isNone ? others : { ...others, [key]: { text, base: before?.base ?? saved, isKept } }, true);
}
