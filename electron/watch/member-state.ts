/** Looks up and updates members by name in a cluster's state. */
import type { LabMember } from '../contract/state.ts';
import type { StateStore } from './state-store.ts';

interface WithStore {
  readonly store: StateStore;
}

export function memberState({ store }: WithStore, name: string): LabMember | undefined {
  return store.state.members.find((member) => member.name === name);
}

export function updateMember(context: WithStore, name: string, next: (member: LabMember) => LabMember): void {
  const member = memberState(context, name);
  const changed = member === undefined ? undefined : next(member);
  if (changed !== undefined && changed !== member) context.store.change({ part: 'member', value: changed });
}

/** The display name for a member ID. Returns the ID itself for unknown members. */
export function nameOf({ store }: WithStore): (memberId: string) => string {
  return (memberId) => store.state.members.find(({ id }) => id === memberId)?.name ?? memberId;
}
