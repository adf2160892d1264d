/** Sends drafts to the host as they change, so that they survive a reload and a restart. */
import type { StoreApi } from 'zustand/vanilla';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import { showNote } from '../../ui/toasts.tsx';

export interface DraftStore<D> {
  /** Tells this store's drafts from the others in the file. */
  readonly prefix: string;
  readonly store: StoreApi<Readonly<Record<string, D>>>;
  /** Checks what the file has. Undefined drops it. */
  readonly read: (stored: unknown) => D | undefined;
  readonly isKept: (draft: D) => boolean;
  /** Leaves out what must not be written to disk. */
  readonly toStored?: (draft: D) => D;
}

/** Gives the drafts of a lab or a connection to its new name, or drops them if `to` is null. A key's first line names it. */
export function moveDrafts<D>({ store }: Pick<DraftStore<D>, 'store'>, lab: string, to: string | null): void {
  const moved = Object.entries(store.getState()).flatMap(([key, draft]) => {
    if (key.split('\n')[0] !== lab) return [[key, draft] as const];
    return to === null ? [] : [[to + key.slice(lab.length), draft] as const];
  });
  store.setState(Object.fromEntries(moved), true);
}

/** Restores the drafts, and then saves every change. Returns a function that stops saving. */
export async function persistDrafts<D>(
  bridge: Pick<LabBridge, 'request'>,
  { prefix, store, read, isKept, toStored = (draft) => draft }: DraftStore<D>,
): Promise<() => void> {
  let hasFailed = false;
  const complain = (original: string): void => {
    if (!hasFailed) showNote({ title: 'Your drafts will be lost when you close the window.', original, tone: 'bad' });
    hasFailed = true;
  };
  const stored = await bridge.request('drafts.read', null);
  if (!stored.ok && stored.error.code === 'refused') complain(stored.error.message);
  const restored = Object.entries(stored.ok ? stored.value : {}).flatMap(([key, value]) => {
    const draft = key.startsWith(prefix) ? read(value) : undefined;
    return draft === undefined ? [] : [[key.slice(prefix.length), draft] as const];
  });
  const write = (key: string, draft: D | null): void =>
    void bridge
      .request('drafts.write', { key: prefix + key, draft: draft && toStored(draft) })
      .then((answer) => answer.ok || complain(answer.error.message));

  // An earlier release has stored typed addresses too.
  for (const [key, draft] of restored) if (JSON.stringify(toStored(draft)) !== JSON.stringify(draft)) write(key, draft);

  store.setState({ ...Object.fromEntries(restored), ...store.getState() });
  const kept = (draft: D | undefined): D | null => (draft !== undefined && isKept(draft) ? draft : null);
  return store.subscribe((now, before) => {
    for (const key of new Set([...Object.keys(now), ...Object.keys(before)])) {
      if (kept(now[key]) !== kept(before[key])) write(key, kept(now[key]));
    }
  });
}
