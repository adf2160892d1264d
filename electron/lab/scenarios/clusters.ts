/** Which of a lab's members form a cluster with each other. This module has no side effects. */
import { grouped } from '../../../member/base/values/grouped.ts';
import type { LabMember } from '../../contract/state.ts';

export interface Cluster {
  readonly id: string;
  readonly members: readonly string[];
}

/** A member that is in none of them is alone. */
export function clustersOf(members: readonly LabMember[]): readonly Cluster[] {
  const joined = members.filter(({ clusterState }) => clusterState !== 'uninitialized');
  const byId = grouped(joined, ({ clusterId }) => clusterId ?? '');
  return Array.from(byId, ([id, own]) => ({ id, members: own.map(({ name }) => name) }));
}

export interface Regrouping {
  readonly leaving: readonly string[];
  readonly joining: readonly { readonly name: string; readonly through: string }[];
}

/** Leads from the clusters of `now` to the `wanted` ones. A cluster that still exists keeps its ID and its handlers. */
export function regrouping(wanted: readonly Cluster[], now: readonly Cluster[]): Regrouping {
  const isInPlace = (name: string): boolean =>
    wanted.some(
      ({ id, members }) => members.includes(name) && now.some((one) => one.id === id && one.members.includes(name)),
    );

  const joining = wanted.flatMap(({ members }) => {
    const through = members.find(isInPlace) ?? members[0] ?? '';
    return members.filter((name) => name !== through && !isInPlace(name)).map((name) => ({ name, through }));
  });
  return { leaving: now.flatMap(({ members }) => members).filter((name) => !isInPlace(name)), joining };
}
