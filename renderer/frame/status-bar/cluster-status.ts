/** Sums up a cluster for the status bar. */
import type { HostState } from '../../../electron/contract/state.ts';
import { allMembers, carriesOn, type MemberFacts } from '../../state/selectors/members.ts';
import { clusterSides, partedText, separateClusters } from '../../state/selectors/sides.ts';
import { listed } from '../../state/selectors/words.ts';
import type { StatusShape } from '../../ui/glyphs.tsx';

interface ClusterStatus {
  readonly text: string;
  readonly shape: StatusShape;
}

export const unknownStatus: ClusterStatus = { text: 'status unknown', shape: 'unknown' };

/**
 * Such as `2 of 3 alive`, `partition, 2 and 1 of 3` or `0 of 3 running`. Unless it `isShort`, the text begins with
 * the state of a cluster that is not initialized.
 */
export function clusterStatus(host: HostState | null, { isShort }: { readonly isShort: boolean }): ClusterStatus {
  if (host === null || host.members.length === 0) return { text: 'no members', shape: 'unknown' };

  const members = allMembers(host);
  const total = members.length;

  // A side is a group of running members that reach each other.
  const { sides } = clusterSides(host);

  const protectedCount = members.filter(({ isProtected }) => isProtected).length;
  if (sides.length === 0 && protectedCount > 0)
    return { text: `${protectedCount} of ${total} protected`, shape: 'unknown' };

  if (sides.length === 0) {
    return { text: `0 of ${total} ${host.connection === null ? 'running' : 'responding'}`, shape: 'dead' };
  }

  // Members with different cluster IDs get a text such as `two clusters`.
  const areSeparateClusters = separateClusters(host).size > 0;
  if (areSeparateClusters) return { text: partedText(host) ?? '', shape: 'suspect' };

  if (sides.length > 1) {
    const sizes = sides.map((side) => String(side.length));
    return { text: `partition, ${listed(sizes)} of ${total}`, shape: 'suspect' };
  }

  // If two members suspect each other, neither would count as alive.
  const areAllSuspect = members.every(({ process, status }) => process !== 'running' || status === 'suspect');
  if (areAllSuspect)
    return { text: `${sides.flat().length} of ${total} responding, all marked suspect`, shape: 'suspect' };

  // A member that is known to be down doesn't count, even if the others have not noticed yet.
  const aliveCount = members.filter(carriesOn).length;
  const shape = worstStatus(members) ?? (aliveCount < total ? 'unknown' : 'alive');

  const lacksMemberList = host.connection?.lacks.includes('members') === true;
  if (lacksMemberList) return { text: `${aliveCount} of ${total} responding`, shape };

  const text = `${aliveCount} of ${total} alive`;
  const state = host.members.find((member) => member.clusterState !== null)?.clusterState ?? 'not started';
  return { text: isShort || state === 'initialized' ? text : `${state}, ${text}`, shape };
}

/** Undefined if all members are alive. */
function worstStatus(members: readonly MemberFacts[]): StatusShape | undefined {
  const statuses = members.map(({ status }) => status).filter((status) => status !== 'alive');

  if (statuses.includes('dead')) return 'dead';
  if (statuses.includes('suspect')) return 'suspect';
  return statuses[0];
}
