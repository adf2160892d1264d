/** The one-line status of a remote cluster. It says which members are responding and what is known about the rest. */
import { failedStep } from '../../../electron/contract/connections.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { protectedProblems } from '../../../electron/contract/verdict/member-problems.ts';
import { answers } from './sides.ts';
import { age, clock, counted, listed } from './words.ts';
import type { World } from '../world.ts';

export interface RemoteStory {
  readonly text: string;
  readonly isWrong: boolean;
}

const allOf = (count: number): string => (count === 2 ? 'Both members' : `All ${counted(count, 'member')}`);

export function remoteStory(host: HostState, now: number): RemoteStory {
  const { members, connection } = host;
  const { name } = host.lab.plan;
  const tunnel = connection?.tunnel ?? null;
  if (tunnel !== null) return { text: tunnel.cause, isWrong: true };
  const up = members.filter(({ process }) => process === 'running');
  const away = members.filter(({ process }) => process === 'unreachable');
  if (members.some(({ process }) => process === 'starting') && away.length === 0)
    return { text: `Connecting to ${counted(members.length, 'member')} of ${name}.`, isWrong: false };
  if (away.length === 0) {
    const all =
      members.length === 1
        ? `${name} has one member, which is responding.`
        : `${allOf(members.length)} of ${name} are responding.`;
    return { text: all, isWrong: false };
  }
  const [closed] = protectedProblems(away);
  if (closed !== undefined) return { text: closed.text, isWrong: true };
  if (isLoginRefused(host)) return { text: refusalText(host), isWrong: true };
  if (up.length === 0) {
    const seen = Math.max(...members.map(({ seenAt }) => seenAt ?? 0));
    const since = seen === 0 ? 'has not responded yet' : `has not responded for ${age(now - seen)}`;
    return { text: `${name} ${since}.`, isWrong: true };
  }
  const [first] = away;
  const names = listed(away.map((member) => member.name));
  const since = clock(first?.processSince ?? now);
  const isAlive = away.every((member) =>
    up.some(({ views }) => views.some((view) => view.member === member.name && view.status === 'alive')),
  );
  const verb = away.length === 1 ? 'has' : 'have';
  const gossip = isAlive ? ` The others still see ${away.length === 1 ? 'it' : 'them'} as alive.` : '';
  return { text: `${names} ${verb} not responded to API requests since ${since}.${gossip}`, isWrong: true };
}

/** True if no member can be used, and one has refused the login. */
export function isLoginRefused({ connection, members }: HostState): boolean {
  const isRefused =
    connection?.reach.some(({ report }) => failedStep(report) === 'login' && !report?.isProtected) === true;
  return isRefused && members.every(({ process }) => process !== 'running');
}

function refusalText({ connection, lab: { plan } }: HostState): string {
  const { login, user } = connection?.settings ?? {};
  if (login === 'none') return `${plan.name} needs a login.`;

  const lacksSecret = connection?.reach.some(({ report }) => report?.lacksSecret) === true;
  if (lacksSecret) return `${plan.name} needs ${login === 'token' ? 'a token' : `the password of ${user}`}.`;
  return `${plan.name} has refused ${login === 'token' ? 'the token' : `the login of ${user}`}.`;
}

/**
 * True if no updates can arrive: either the connection to the host is lost, or no member of a remote cluster is
 * responding.
 */
export function isDisconnected({ connection, host }: World): boolean {
  return connection === 'lost' || (host !== null && host.connection !== null && !host.members.some(answers));
}

/** Data older than this is shown with its age. */
export const staleMs = 15_000;

/**
 * The age of what is shown about a remote cluster's responding members, or null while it is fresh. It is judged by the
 * data itself, so it also notices a page that has fallen behind its host.
 */
export function staleFor({ connection, members }: HostState, now: number): number | null {
  const times = members.flatMap(({ process, seenAt }) => (process === 'running' && seenAt !== null ? [seenAt] : []));
  const ms = now - Math.min(now, ...times);
  return connection !== null && ms > staleMs ? ms : null;
}
