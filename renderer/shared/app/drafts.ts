/**
 * Drafts are scripts and files that have been edited but not yet defined or applied. They are kept as long as the app
 * is open, even when another screen is shown. Drafts of scripts and project files also survive a restart. Those of
 * configurations and handlers are never written to disk, because they usually hold secrets.
 */
import { useEffect, useMemo } from 'react';
import { z } from 'zod';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { countTypedAddresses, newTaskDrafts } from '../rules/new-task.ts';
import { useServiceDrafts } from '../services/service-drafts.ts';
import { moveDrafts as moveStoreDrafts, type DraftStore } from './persist-drafts.ts';
import { session, useSession } from './session.ts';

export interface Draft {
  readonly text: string;
  /** The saved text that the draft started from. After the draft has been saved, this is the same as `text`. */
  readonly base: string;
  /** After a save, the text that was there before. It may still be read for a moment. */
  readonly replaced?: string;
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
  /** Like `draftSaved`, for this draft. */
  readonly onSaved: (text: string) => void;
}

interface NamedText {
  readonly name: string;
  readonly text: string;
}

const drafts = createStore<Readonly<Record<string, Draft>>>(() => ({}));

const storedDraft = z.object({ text: z.string(), base: z.string(), isKept: z.boolean() });

export const textDrafts: DraftStore<Draft> = {
  prefix: 'text\n',
  store: drafts,
  read: (stored) => storedDraft.safeParse(stored).data,
  isKept: ({ text, base, isKept }) => isKept && text !== base,
};

/** Gives the drafts of a lab or a connection to its new name, or drops them if `to` is null. */
export function moveClusterDrafts(cluster: string, to: string | null): void {
  moveStoreDrafts(textDrafts, cluster, to);
  moveStoreDrafts(newTaskDrafts, cluster, to);
  moveStoreDrafts({ store: useServiceDrafts }, cluster, to);
}

/** Reports how many drafts would be lost with the page, whenever a draft changes. */
export function followUnsaved(report: (count: number) => void): void {
  const count = (): void => {
    const texts = Object.values(drafts.getState()).filter(({ text, base, isKept }) => !isKept && text !== base);
    const services = Object.values(useServiceDrafts.getState()).filter((entered) => entered !== undefined);
    report(texts.length + services.length + countTypedAddresses());
  };

  drafts.subscribe(count);
  useServiceDrafts.subscribe(count);
  newTaskDrafts.store.subscribe(count);
}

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
export function useDraft(name: string, saved: string, { isKept = false } = {}): DraftState {
  const key = keyOf(
    useSession((state) => state.cluster),
    name,
  );
  const draft = useStore(drafts, (all) => all[key]);
  const isSaved = draft !== undefined && hasEnded(draft, saved);
  useEffect(() => {
    if (isSaved) keep(key, null, saved);
  }, [isSaved, key, saved]);
  return {
    text: draft?.text ?? saved,
    base: draft?.base ?? saved,
    isOutdated:
      draft !== undefined && draft.text !== draft.base && ![draft.text, draft.base, draft.replaced].includes(saved),
    edit: (text) => keep(key, text, saved, isKept),
    onSaved: (text) => rebase(key, text),
  };
}

function hasEnded({ text, base, replaced, isKept }: Draft, saved: string): boolean {
  if (text === saved) return text === base || isKept;
  // Somebody has changed the text again before it was read back.
  return text === base && replaced !== undefined && replaced !== saved;
}

/**
 * Like `draftSaved`, for a text that may get another name and another form when it is saved. Its draft ends, unless the
 * user has typed something since it was sent.
 */
export function draftSavedAs(cluster: string, sent: NamedText, saved: NamedText): void {
  const { [keyOf(cluster, sent.name)]: draft, ...others } = drafts.getState();
  const isTyped = draft !== undefined && draft.text !== sent.text;
  const next = isTyped ? { [keyOf(cluster, saved.name)]: { ...draft, base: saved.text } } : {};
  drafts.setState({ ...others, ...next }, true);
}

/** Edits a draft from outside the screen that shows it. Starts from `saved` if there is no draft yet. */
export function changeDraft(
  name: string,
  saved: string,
  change: (text: string) => string,
  { isKept = false } = {},
): void {
  const key = keyOf(session.getState().cluster, name);
  keep(key, change(drafts.getState()[key]?.text ?? saved), saved, isKept);
}

/**
 * Call this once the text has been saved. What the user has typed since then stays a draft, and is based on it.
 * Otherwise the draft is kept until the new text has been read back, so that the old text does not briefly reappear.
 */
export function draftSaved(name: string, text: string): void {
  rebase(keyOf(session.getState().cluster, name), text);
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

function rebase(key: string, base: string): void {
  const draft = drafts.getState()[key];
  if (draft !== undefined) drafts.setState({ [key]: { ...draft, base, replaced: draft.base } });
}

function keep(key: string, text: string | null, saved: string, isKept = false): void {
  const { [key]: before, ...others } = drafts.getState();
  const isNone = text === null || text === saved;
  drafts.setState(isNone ? others : { ...others, [key]: { base: saved, ...before, text, isKept } }, true);
}
