import type { LabMember } from '../../../electron/contract/state.ts';

/** The lab's name for a member, given its name or member ID. Returns the input unchanged if it is neither. */
export function nameOf(members: readonly LabMember[], nameOrId: string): string {
  const known = members.find((member) => member.id === nameOrId || member.name === nameOrId);
  return known?.name ?? nameOrId;
}

export function memberOf(members: readonly LabMember[], nameOrId: string): LabMember | undefined {
  return members.find((member) => member.id === nameOrId || member.name === nameOrId);
}

/** The first block of a UUID, as shown in the status bar. */
export function shortId(id: string): string {
  return id.slice(0, 8);
}
