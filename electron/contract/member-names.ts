import type { HostState, LabMember } from './state.ts';

export function memberOf(members: readonly LabMember[], nameOrId: string): LabMember | undefined {
  return members.find((member) => member.id === nameOrId || member.name === nameOrId);
}

/** The lab's name for a member, given its name or member ID. Returns the input unchanged if it is neither. */
export function nameOf(members: readonly LabMember[], nameOrId: string): string {
  return memberOf(members, nameOrId)?.name ?? nameOrId;
}

/** The names of a topic's owners, in the order of their ranks. */
export function ownersOf({ topics, members }: HostState, topic: string): readonly string[] {
  return (topics.find((each) => each.topic === topic)?.owners ?? []).map((id) => nameOf(members, id));
}

/** Whether the member is known not to run. A remote member that the app can't reach may run, unless the others miss it. */
export function isDown({ members }: HostState, name: string): boolean {
  const process = memberOf(members, name)?.process;
  if (process !== 'unreachable' && process !== undefined) return process !== 'running' && process !== 'starting';
  const views = members
    .filter((observer) => observer.process === 'running')
    .flatMap((observer) => observer.views.filter(({ member }) => nameOf(members, member) === name));
  return views.length > 0 && views.every(({ status }) => status === 'dead' || status === 'left');
}

export const protectedRemedy =
  'Add users and set [http] auth-enabled = true, or set [http] allow-without-login = true if you trust everybody who can reach it.';

/** Why the app can't use a member, after its name. */
export function awayWords(member: Pick<LabMember, 'isProtected'> | undefined): string {
  return member?.isProtected === true ? 'serves only its own computer' : 'is not responding';
}

/** Says of the first member that the app can't use why that is. Null if it can use all. */
export function awayText({ members }: HostState): string | null {
  const away = members.find(({ process }) => process !== 'running');
  return away === undefined ? null : `${away.name} ${awayWords(away)}`;
}

/** The members that have been starting for so long that the user should be told. */
export function slowToStart(members: readonly LabMember[], now: number): readonly LabMember[] {
  return members.filter(({ process, processSince }) => process === 'starting' && now - processSince >= 20_000);
}
