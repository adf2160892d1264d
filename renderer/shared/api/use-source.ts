/**
 * Polls a source once for all components that show it. Its last value outlives them, so a screen that opens again reads
 * only what has changed.
 */
import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { createStore } from 'zustand/vanilla';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import { useStable } from '../../ui/use-stable.ts';
import { useLab } from '../app/lab-context.tsx';
import { isUnread, nothingYet, poll, type Live, type Needs, type Polling, type Source } from './poll.ts';

/** Names one member's reading of a source, or of one of its parts. */
export const keyOf = (member: string, part = ''): string => (part === '' ? member : `${member}\n${part}`);

/** With more polls than this, the readings in the background are shown together, because each would cost a render. */
const manyPolls = 100;
const togetherMs = 500;
/** How many parts that no component shows any more are kept, in case their member stops responding. */
const mostRetired = 200;

/** The readings of one source in one cluster. */
class Readings<T> {
  readonly lives = new Map<string, Live<T>>();
  /** Counts the changes to `lives`. */
  readonly changes = createStore(() => 0);
  private readonly polls = new Map<string, Polling & { readonly users: Needs[] }>();
  /** The last readings of such parts, oldest first. They are shown only in place of a member that can't be reached. */
  private readonly retired = new Map<string, Live<T>>();
  private readonly bridge: LabBridge;
  private readonly source: Source<T>;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(bridge: LabBridge, source: Source<T>) {
    this.bridge = bridge;
    this.source = source;
  }

  /** Returns a function that gives up this interest. A source may have any number of parts, so few of those are kept. */
  follow(member: string, part = '', needs: Needs = {}): () => void {
    const key = keyOf(member, part);
    const known = this.polls.get(key);
    const polled = known ?? this.start(member, part, [needs]);
    this.polls.set(key, polled);
    const wasInBackground = known?.users.every(({ isBackground }) => isBackground) === true;
    known?.users.push(needs);
    if ((part !== '' || wasInBackground) && needs.isBackground !== true) known?.hurry();
    const leave = (): void => {
      polled.users.splice(polled.users.indexOf(needs), 1);
      if (polled.users.length > 0) return;
      polled.stop();
      this.polls.delete(key);
      if (part !== '') this.retire(key);
    };
    // A component that replaces this one takes the poll over. Starting again may cost the member megabytes.
    return () => queueMicrotask(leave);
  }

  hurry(): void {
    for (const polled of this.polls.values()) polled.hurry();
  }

  private retire(key: string): void {
    const live = this.lives.get(key);
    this.lives.delete(key);
    if (live === undefined || live.value === null) return;

    this.retired.delete(key);
    this.retired.set(key, live);
    const [oldest = ''] = this.retired.keys();
    if (this.retired.size > mostRetired) this.retired.delete(oldest);
  }

  private withLastValue(key: string, live: Live<T>): Live<T> {
    if (live.value !== null || live.error?.code !== 'unreachable') return live;

    const last = this.retired.get(key);
    return last === undefined ? live : { ...last, error: live.error };
  }

  private start(member: string, part: string, users: Needs[]) {
    const { bridge, source, lives } = this;
    const key = keyOf(member, part);
    const needs = (): Needs => users.toSorted(byUrgency)[0] ?? {};
    const show = (live: Live<T>): void => {
      lives.set(key, this.withLastValue(key, live));
      if (needs().isBackground !== true || this.polls.size <= manyPolls) this.announce();
      else this.timer ??= setTimeout(() => this.announce(), togetherMs);
    };
    return { users, ...poll({ bridge, member, part, source, first: lives.get(key) ?? nothingYet, show, needs }) };
  }

  private announce(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.changes.setState((count) => count + 1, true);
  }
}

const byUrgency = (a: Needs, b: Needs): number =>
  Number(a.isBackground === true) - Number(b.isBackground === true) || (a.everyMs ?? 0) - (b.everyMs ?? 0);

export class SharedSource<T> {
  private readonly source: Source<T>;
  private readonly clusters = new WeakMap<LabBridge, Readings<T>>();

  constructor(source: Source<T>) {
    this.source = source;
  }

  of(bridge: LabBridge): Readings<T> {
    const readings = this.clusters.get(bridge) ?? new Readings(bridge, this.source);
    this.clusters.set(bridge, readings);
    return readings;
  }
}

/** The component renders when an item of the list that `pick` returns has changed. */
export function usePicked<T, Item>(
  source: SharedSource<T>,
  pick: (lives: ReadonlyMap<string, Live<T>>) => readonly Item[],
): readonly Item[] {
  const { changes, lives } = source.of(useLab().bridge);
  return useStore(
    changes,
    useShallow(() => pick(lives)),
  );
}

/** Keeps the members polled while the component is shown. */
export function useFollowed<T>(source: SharedSource<T>, members: readonly string[]): readonly string[] {
  const { bridge } = useLab();
  const wanted = useStable(members);
  useEffect(() => {
    const stops = wanted.map((member) => source.of(bridge).follow(member));
    return () => stops.forEach((stop) => stop());
  }, [bridge, source, wanted]);
  return wanted;
}

/** The members' readings with their age and errors. The component renders after each reading. */
export function useLives<T>(source: SharedSource<T>, members: readonly string[]): ReadonlyMap<string, Live<T>> {
  const wanted = useFollowed(source, members);
  const lives = usePicked(source, (all) => wanted.map((member) => all.get(member)));
  return useMemo(() => new Map(wanted.map((member, at) => [member, lives[at] ?? nothingYet])), [lives, wanted]);
}

/** The members whose first reading has neither come nor failed. Nothing may be claimed about them yet. */
export function useUnread<T>(source: SharedSource<T>, members: readonly string[]): readonly string[] {
  const wanted = useFollowed(source, members);
  return usePicked(source, (lives) => wanted.filter((member) => isUnread(lives.get(member))));
}

/** The values of the members that have been read. The component renders only when one of them has changed. */
export function useValues<T>(source: SharedSource<T>, members: readonly string[]): ReadonlyMap<string, T> {
  const wanted = useFollowed(source, members);
  const values = usePicked(source, (lives) => wanted.map((member) => lives.get(member)?.value ?? null));
  return useMemo(
    () =>
      new Map(
        wanted.flatMap((member, at) =>
          values[at] === null || values[at] === undefined ? [] : [[member, values[at]] as const],
        ),
      ),
    [values, wanted],
  );
}
