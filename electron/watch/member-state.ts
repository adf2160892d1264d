/** Looks up and updates members by name in a cluster's state. */
import type { LabMember } from '../contract/state.ts';
import type { StateStore } from './state-store.ts';

interface WithStore {
  readonly store: StateStore;
}

export function memberState({ store }: WithStore, name: string): LabMember | undefined {
  return store.state.members.find((member) => member.name === name);
}

/** Replaces a member with what `next` makes of it. Does nothing if the member is unknown, or comes back unchanged. */
export function updateMember(context: WithStore, name: string, next: (member: LabMember) => LabMember): void {
  const member = memberState(context, name);
  if (member === undefined) return;

  const changed = next(member);
  if (changed !== member) context.store.change({ part: 'member', value: changed });
}

/** Returns a function that gives the display name for a member ID, or the ID itself for an unknown member. */
export function nameOf({ store }: WithStore): (memberId: string) => string {
  return (memberId) => store.state.members.find(({ id }) => id === memberId)?.name ?? memberId;
}
