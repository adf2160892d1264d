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
import { isUnread, nothingYet, poll, type Live, type Source } from './poll.ts';

export class SharedSource<T> {
  private readonly source: Source<T>;
  private readonly clusters = new WeakMap<LabBridge, ReturnType<typeof newCluster<T>>>();

  constructor(source: Source<T>) {
    this.source = source;
  }

  of(bridge: LabBridge) {
    const cluster = this.clusters.get(bridge) ?? newCluster<T>();
    this.clusters.set(bridge, cluster);
    return cluster;
  }

  /** Returns a function that gives up this interest in the member. */
  follow(bridge: LabBridge, member: string): () => void {
    const { lives, polls } = this.of(bridge);
    const show = (live: Live<T>): void => lives.setState((known) => new Map(known).set(member, live), true);
    const first = lives.getState().get(member) ?? nothingYet;
    const polled = polls.get(member) ?? { users: 0, stop: poll({ bridge, member, source: this.source, first, show }) };
    polls.set(member, polled);
    polled.users++;
    return () => {
      if (--polled.users > 0) return;
      polled.stop();
      polls.delete(member);
    };
  }
}

function newCluster<T>() {
  return {
    lives: createStore<ReadonlyMap<string, Live<T>>>(() => new Map()),
    polls: new Map<string, { users: number; readonly stop: () => void }>(),
  };
}

function useFollowed<T>(source: SharedSource<T>, members: readonly string[]) {
  const { bridge } = useLab();
  const wanted = useStable(members);
  useEffect(() => {
    const stops = wanted.map((member) => source.follow(bridge, member));
    return () => stops.forEach((stop) => stop());
  }, [bridge, source, wanted]);
  return { store: source.of(bridge).lives, wanted };
}

/** The members' readings with their age and errors. The component renders after each reading. */
export function useLives<T>(source: SharedSource<T>, members: readonly string[]): ReadonlyMap<string, Live<T>> {
  const { store, wanted } = useFollowed(source, members);
  const lives = useStore(store);
  return useMemo(() => new Map(wanted.map((member) => [member, lives.get(member) ?? nothingYet])), [lives, wanted]);
}

/** The members whose first reading has neither come nor failed. Nothing may be claimed about them yet. */
export function useUnread<T>(source: SharedSource<T>, members: readonly string[]): readonly string[] {
  const { store, wanted } = useFollowed(source, members);
  return useStore(
    store,
    useShallow((lives) => wanted.filter((member) => isUnread(lives.get(member)))),
  );
}

/** The values of the members that have been read. The component renders only when one of them has changed. */
export function useValues<T>(source: SharedSource<T>, members: readonly string[]): ReadonlyMap<string, T> {
  const { store, wanted } = useFollowed(source, members);
  const values = useStore(
    store,
    useShallow((lives) => wanted.map((member) => lives.get(member)?.value ?? null)),
  );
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
