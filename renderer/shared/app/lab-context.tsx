/**
 * Gives components the lab's state and the bridge for calling the host. A component re-renders only when the part of
 * the state that it selects changes.
 */
import { createContext, useContext, type ReactElement, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { assert } from '../../../member/base/errors/assert.ts';
import type { Moment } from '../../state/replay/replay.ts';
import type { Feed } from '../../state/store.ts';
import type { World } from '../../state/world.ts';
import { HeldTimeContext } from '../../ui/use-now.ts';
import { areOriginals } from '../../../electron/contract/originals.ts';

export interface LabHandle {
  readonly bridge: LabBridge;
  readonly feed: Feed;
}

const LabContext = createContext<LabHandle | null>(null);

export function LabProvider({
  handle,
  children,
}: {
  readonly handle: LabHandle;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <LabContext value={handle}>
      <HeldTimeContext value={handle.feed.replay.moment}>{children}</HeldTimeContext>
    </LabContext>
  );
}

export function useLab(): LabHandle {
  const handle = useContext(LabContext);
  assert(handle !== null, "this component needs the lab's provider around it");
  return handle;
}

export function useWorld<T>(select: (world: World) => T): T {
  return useStore(useLab().feed.store, select);
}

/** Selects from the live lab state, even during playback. */
export function useWorldNow<T>(select: (world: World) => T): T {
  return useStore(useLab().feed.live, select);
}

/** Selects from the `Moment`, which says what point in time the app is showing, and whether playback is running. */
export function useMoment<T>(select: (moment: Moment) => T): T {
  return useStore(useLab().feed.replay.moment, select);
}

/** Whether the app plays back the past. Playback is read-only, so controls that make changes are hidden there. */
export function useIsPast(): boolean {
  return useMoment(({ at }) => at !== null);
}

/** Use this for selectors that build a new list or object. The component re-renders only if the contents change. */
export function useWorldParts<T>(select: (world: World) => T): T {
  return useStore(useLab().feed.store, useShallow(select));
}

/** Selects from the host's state. Use this only in components that render after the host has first sent its state. */
export function useHost<T>(select: (host: HostState) => T): T {
  return useWorld((world) => select(presentHost(world)));
}

export function presentHost(world: World): HostState {
  assert(world.host !== null, 'this component was drawn before the first snapshot');
  return world.host;
}

/**
 * Whether the cluster is a lab. A remote cluster has no local processes, faults, data source or inbox, so
 * screens omit these.
 */
export function useIsLab(): boolean {
  return useHost((host) => host.connection === null);
}

/** The same list for as long as the names stay the same. */
export function useMemberNames(): readonly string[] {
  return useWorldParts((world) => presentHost(world).members.map(({ name }) => name));
}

/** A member's address, for the command lines that screens show. Undefined if there is no such member. */
export function useAddress(member: string | null): { readonly api: string } | undefined {
  const api = useHost((host) => host.members.find(({ name }) => name === member)?.api);
  return api === undefined ? undefined : { api };
}

/** True if the members' API lacks the given kind of information, as is the case with Kapacitor 1.5.4. */
export function useLacks(what: 'members' | 'alerts'): boolean {
  return useHost((host) => host.connection?.lacks.includes(what) === true);
}

/** True if the members are InfluxData's Kapacitor, judging by their API: only that one lacks the routes for alerts. */
export function useHasOriginalApi(): boolean {
  return useLacks('alerts');
}

/** Like `useHasOriginalApi`, but also true if the app's surveys have found only originals. */
export function useAreOriginals(): boolean {
  return useHost(areOriginals);
}

/** Whether faults can be injected and healed, which is only possible in a lab's live view, and not in an exercise. */
export function useCanBreak(): boolean {
  const isPast = useIsPast();
  return useHost((host) => host.connection === null && host.exercise === undefined) && !isPast;
}

/** True while the app is disconnected from the host and can't send requests. */
export function useIsLost(): boolean {
  return useWorld((world) => world.connection === 'lost');
}

/** Whether the user is allowed to change the cluster. If not, screens offer only read-only actions. */
export function useCanChange(): boolean {
  const isPast = useIsPast();
  return useHost((host) => host.connection?.settings.isReadOnly !== true) && !isPast;
}
