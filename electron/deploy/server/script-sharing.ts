/** Asks members whether they share the handlers in scripts, and says what follows from that. */
import { scriptSharing } from '../../../member/api/script-sharing.ts';
import { sharingOption } from '../../../member/base/script-topic.ts';
import type { ReachedMember } from './reached-member.ts';

export interface HandlerSharing {
  /** The asked members that send for themselves. */
  readonly alone: readonly string[];
  /** How often an alert is sent if every member runs its task. A member that was not asked is taken to be like the first. */
  readonly pages: number;
  /** The kinds of handlers that each member runs although it shares the others. */
  readonly perMember: readonly string[];
}

export async function readSharing(members: readonly ReachedMember[]): Promise<HandlerSharing> {
  const answers = await Promise.all(members.map(({ api }) => api.read('/cluster', scriptSharing)));
  const each = answers.map((answer) => answer?.['shared-script-handlers']);
  const alone = members.filter((_, at) => each[at] === undefined).map(({ name }) => name);
  const unasked = Math.max(0, (answers[0]?.members.length ?? 0) - members.length);
  const pages = alone.length + (each[0] === undefined ? unasked : 0) + (alone.length < members.length ? 1 : 0);
  return { alone, pages, perMember: [...new Set(each.flatMap((one) => one?.except ?? []))] };
}

/** How a plan checks the scripts: for the members as they are, whatever the project says. */
export async function fetchCheckTarget(isCluster: boolean, members: readonly ReachedMember[]) {
  return { isCluster, sharesHandlers: isCluster && (await readSharing(members)).alone.length === 0 };
}

/** `tasks` are those that have handlers in their scripts. */
export function pagesText({ alone, pages, perMember }: HandlerSharing, tasks: readonly string[]): string {
  if (tasks.length === 0) return 'Each alert will page once.';
  if (pages === 1 && alone.length > 0)
    return `Each alert will page once. Before you add members, set ${sharingOption}, or each member will send those of handlers in scripts.`;
  const except = perMember.length === 0 ? '' : ` Only their ${perMember.join(' and ')} handlers run on every member.`;
  if (pages === 1) return `Each alert will page once, also from handlers in scripts.${except}`;
  return (
    `These tasks have handlers in their scripts, so each of their alerts will page ${pages} times:\n  ${tasks.join(' ')}\n` +
    `To make that once, set ${sharingOption} on every member, and restart it. All members need 0.7.0 or later.\n` +
    `It is not in force on ${alone.join(', ')}.`
  );
}

/** What a plan says if the project declares the option, and members differ from that. */
export async function sharingDoubts(
  isDeclared: boolean | undefined,
  members: readonly ReachedMember[],
): Promise<readonly string[]> {
  if (isDeclared === undefined) return [];
  const { alone } = await readSharing(members);
  const others = members
    .map(({ name }) => name)
    .filter((name) => alone.includes(name) === isDeclared)
    .join(', ');
  if (others === '') return [];
  return [
    isDeclared
      ? `the project expects ${sharingOption}, but that is not in force on ${others}. Each such member sends the alerts of handlers in scripts itself.`
      : `the project has share-script-handlers: false, but the option is set on ${others}.`,
  ];
}
