/** Which release each member runs. */
import type { LabMember } from '../../../electron/contract/state.ts';
import { ownOf } from '../../../member/base/values/own-members.ts';

/** The others speak for a member that doesn't answer. Null if none of those that answer knows. */
export function releaseOf(members: readonly LabMember[], name: string): string | null {
  const running = members.filter(({ process }) => process === 'running');
  const asked = [...running.filter((one) => one.name === name), ...running];
  return asked.flatMap(({ releases = {} }) => ownOf(releases, name) ?? [])[0] ?? null;
}

/** The members' names by their release, as far as it is known. */
export function membersByRelease(members: readonly LabMember[]): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, readonly string[]>();
  for (const { name } of members) {
    const release = releaseOf(members, name);
    if (release !== null) found.set(release, [...(found.get(release) ?? []), name]);
  }
  return found;
}
