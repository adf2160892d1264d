/**
 * `[cluster] host-sets` says that the hosts are split between sets of members. Only members of one set get the same
 * points, so only they can stand in for each other.
 */
import { belongsAt } from '../base/cluster/placement.ts';
import { warning, type Warning } from '../health/warnings/warning.ts';

export interface SetMember {
  readonly api: string;
  readonly status: string;
}

/** A set is written as patterns for its members, separated by spaces. A member belongs to the first one that fits. */
export function hostSetOf(sets: readonly string[], api: string): string | undefined {
  return sets.find((set) => belongsAt(set.split(' '), api));
}

export function hostSetWarnings(sets: readonly string[], members: readonly SetMember[]): readonly Warning[] {
  if (sets.length === 0) return [];
  const membersOf = (set: string | undefined) => members.filter(({ api }) => hostSetOf(sets, api) === set);
  const unfit = (subject: string, problem: string): Warning =>
    warning('host-sets-unfit', [subject], `[cluster] host-sets doesn't fit the members: ${problem}`);
  return [
    ...sets.flatMap((set) => {
      const own = membersOf(set);
      if (own.length === 0) return unfit(set, `the set "${set}" has no member`);
      if (own.some(({ status }) => status !== 'dead' && status !== 'left')) return [];
      const summary = `nobody watches the hosts of the set "${set}", because all its members are down`;
      return warning('host-set-down', [set], summary, ': start one, or send their points to another set');
    }),
    ...membersOf(undefined).map(({ api }) => unfit(api, `${api} is in no set`)),
  ];
}
