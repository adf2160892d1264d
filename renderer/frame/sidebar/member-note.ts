/** Chooses the short note beside a member’s name in the sidebar. */
import type { HostState } from '../../../electron/contract/state.ts';
import { isTrouble, type Problem } from '../../../electron/contract/verdict/problem.ts';
import { verdictOf } from '../../../electron/contract/verdict/verdict.ts';
import type { Owner } from '../../state/selectors/deliveries.ts';
import type { MemberFacts } from '../../state/selectors/members.ts';
import { clusterSides } from '../../state/selectors/sides.ts';
import { counted } from '../../state/selectors/words.ts';

/** The note for a member that a partition has cut off from all others. */
export const aloneNote = 'alone';

/**
 * The most important thing to say, such as `crashed`, `alone`, `took over` or `2 problems`. `owner` is the member's
 * part in the topic on the map.
 */
export function memberNote(host: HostState, member: MemberFacts, owner: Owner | undefined): string | null {
  return (
    member.badge ??
    partitionNote(host, member.name) ??
    rolloutNote(host, member.name) ??
    ownerNote(owner) ??
    problemNote(host, member)
  );
}

function partitionNote(host: HostState, name: string): string | null {
  const { sides } = clusterSides(host);
  const isAlone = sides.length > 1 && sides.some((side) => side.length === 1 && side[0] === name);
  return isAlone ? aloneNote : null;
}

function rolloutNote({ connection }: HostState, name: string): string | null {
  const rollout = connection?.rollout;
  if (rollout?.status !== 'running' && rollout?.status !== 'paused') return null;

  const state = rollout.members.find((member) => member.name === name)?.state;
  if (state === 'watched') return 'monitored';
  return state === 'done' || state === 'changed' ? 'changed' : null;
}

/** An owner holds an alert while it waits for its turn. */
function ownerNote(owner: Owner | undefined): string | null {
  if (owner === undefined) return null;
  if (owner.tookOver !== null) return 'took over';
  return owner.wait === null ? null : 'holds 1';
}

/** In an exercise, the student must find the problems. */
function problemNote(host: HostState, { name, status }: MemberFacts): string | null {
  if (host.exercise !== undefined || status !== 'alive') return null;

  const runningCount = host.members.filter(({ process }) => process === 'running').length;
  const problems = verdictOf(host).roots.filter((root) => isTrouble(root) && isOwnProblem(root, name, runningCount));
  if (problems.length === 0) return null;

  return problems.every(({ code }) => code === 'not-ready') ? 'not ready' : counted(problems.length, 'problem');
}

/**
 * Whether the problem counts against this member. One that all running members have is the cluster's, and Topology
 * counts it. `not-ready` is the exception, because each member gets ready by itself.
 */
function isOwnProblem({ code, members }: Problem, name: string, memberCount: number): boolean {
  const isShared = memberCount > 1 && members.length >= memberCount && code !== 'not-ready';
  return members.includes(name) && !isShared;
}
