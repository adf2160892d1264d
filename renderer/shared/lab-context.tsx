/** Gives components the bridge and the state. A component renders again only when the part that it selects changes. */
import { createContext, useContext, type ReactElement, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { LabBridge } from '../../electron/contract/bridge.ts';
import type { HostState } from '../../electron/contract/state.ts';
import { assert } from '../../member/base/assert.ts';
import type { Moment } from '../state/replay.ts';
import type { Feed } from '../state/store.ts';
import type { World } from '../state/world.ts';
import { HeldTimeContext } from '../ui/use-now.ts';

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

/** Selects from the lab as it is now, even while the window shows the past. */
export function useWorldNow<T>(select: (world: World) => T): T {
  return useStore(useLab().feed.live, select);
}

/** Which moment the window shows. */
export function useMoment<T>(select: (moment: Moment) => T): T {
  return useStore(useLab().feed.replay.moment, select);
}

/** Nothing can be changed in the past, so controls that would change something are hidden there. */
export function useIsPast(): boolean {
  return useMoment(({ at }) => at !== null);
}

/** For selectors that build a new list or object. Equal contents do not cause a redraw. */
export function useWorldParts<T>(select: (world: World) => T): T {
  return useStore(useLab().feed.store, useShallow(select));
}

/** Selects from the host's state, for components that are drawn only after the first snapshot. */
export function useHost<T>(select: (host: HostState) => T): T {
  return useWorld((world) => select(presentHost(world)));
}

export function presentHost(world: World): HostState {
  assert(world.host !== null, 'this component was drawn before the first snapshot');
  return world.host;
}

/**
 * False for a cluster that runs elsewhere. It has no processes, faults, data source, inbox or terminals here, so screens
 * leave these out.
 */
export function useIsLab(): boolean {
  return useHost((host) => host.connection === null);
}

/** A member's address, for the command lines that screens show. Undefined if there is no such member. */
export function useAddress(member: string | null): { readonly api: string } | undefined {
  const api = useHost((host) => host.members.find(({ name }) => name === member)?.api);
  return api === undefined ? undefined : { api };
}

/** True if the members' API does not provide this information. The original Kapacitor's API does not, for example. */
export function useLacks(what: 'members' | 'alerts'): boolean {
  return useHost((host) => host.connection?.lacks.includes(what) === true);
}

/** Whether members can be broken and healed. This is possible only in a lab, and only in the present. */
export function useCanBreak(): boolean {
  const isPast = useIsPast();
  return useIsLab() && !isPast;
}

/** Whether the user may change the cluster. If not, screens offer only actions that change nothing. */
export function useCanChange(): boolean {
  const isPast = useIsPast();
  return useHost((host) => host.connection?.settings.isReadOnly !== true) && !isPast;
}
