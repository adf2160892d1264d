/** Asks members whether they share the handlers in scripts, and says what follows from that. */
import { isUnavailable } from '../../../member/api/client.ts';
import { getMemberAbilities } from '../../../member/api/routes/cluster.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { sharingOption } from '../../../member/base/rules/script-topic.ts';
import type { ReachedMember } from './reached-member.ts';
import { couldNotCheck } from './read-failure.ts';

export interface HandlerSharing {
  /** The asked members that send for themselves. */
  readonly alone: readonly string[];
  /** How often an alert is sent if every member runs its task. A member that was not asked is taken to be like the first. */
  readonly pages: number;
  /** The kinds of handlers that each member runs although it shares the others. */
  readonly perMember: readonly string[];
  /** What could not be checked, for each member that forbids the question. Such a member counts as alone. */
  readonly unchecked: readonly { readonly member: string; readonly text: string }[];
}

export async function readSharing(members: readonly ReachedMember[]): Promise<Result<HandlerSharing, string>> {
  const answers = await Promise.all(
    members.map(async (member) => ({ ...member, cluster: await member.api.send(getMemberAbilities) })),
  );

  const alone: string[] = [];
  const perMember = new Set<string>();
  const unchecked: { member: string; text: string }[] = [];
  for (const { name, api, cluster } of answers) {
    if (!cluster.ok) {
      const text = couldNotCheck('whether the handlers in scripts are shared', api, cluster.error);
      if (!isUnavailable(cluster.error)) return err(text);
      if (cluster.error.code === 'forbidden') unchecked.push({ member: name, text });
    }

    const sharing = cluster.ok ? cluster.value['shared-script-handlers'] : undefined;
    if (sharing === undefined) alone.push(name);
    for (const kind of sharing?.except ?? []) perMember.add(kind);
  }

  let pages = alone.length;
  if (alone.length < members.length) pages += 1;

  const [first] = answers;
  if (first?.cluster.ok === true && alone.includes(first.name)) {
    const unasked = first.cluster.value.members.length - members.length;
    pages += Math.max(0, unasked);
  }

  return ok({ alone, pages, perMember: [...perMember], unchecked });
}

/** Finds out how a plan must check the scripts: for the members as they are, whatever the project says. */
export async function fetchCheckTarget(
  isCluster: boolean,
  members: readonly ReachedMember[],
): Promise<Result<{ isCluster: boolean; sharesHandlers: boolean }, string>> {
  if (!isCluster) return ok({ isCluster, sharesHandlers: false });

  const sharing = await readSharing(members);
  if (!sharing.ok) return sharing;

  return ok({ isCluster, sharesHandlers: sharing.value.alone.length === 0 });
}

/** Says how often each alert will page. `tasks` are those that have handlers in their scripts. */
export function pagesText({ alone, pages, perMember, unchecked }: HandlerSharing, tasks: readonly string[]): string {
  if (tasks.length === 0) return 'Each alert will page once.';

  if (unchecked.length > 0) {
    const causes = unchecked.map(({ text }) => `The import ${text}`).join('\n');
    return `${causes}\nThese tasks have such handlers, so each member may send their alerts:\n  ${tasks.join(' ')}`;
  }

  if (pages === 1 && alone.length > 0)
    return `Each alert will page once. Before you add members, set ${sharingOption}, or each member will send those of handlers in scripts.`;

  if (pages === 1) {
    const except = perMember.length === 0 ? '' : ` Only their ${perMember.join(' and ')} handlers run on every member.`;
    return `Each alert will page once, also from handlers in scripts.${except}`;
  }

  return (
    `These tasks have handlers in their scripts, so each of their alerts will page ${pages} times:\n  ${tasks.join(' ')}\n` +
    `To make that once, set ${sharingOption} on every member, and restart it.\n` +
    `It is not in force on ${alone.join(', ')}.`
  );
}

/** Warns of the members that differ from what the project declares about the option. */
export async function checkDeclaredSharing(
  isDeclared: boolean | undefined,
  members: readonly ReachedMember[],
): Promise<readonly string[]> {
  if (isDeclared === undefined) return [];

  const sharing = await readSharing(members);
  if (!sharing.ok) return [`The plan ${sharing.error}`];

  const { alone, unchecked } = sharing.value;
  const doubts = unchecked.map(({ text }) => `The plan ${text}`);
  const others = members
    .map(({ name }) => name)
    .filter((name) => unchecked.every(({ member }) => member !== name))
    .filter((name) => alone.includes(name) === isDeclared)
    .join(', ');
  if (others === '') return doubts;

  return [
    ...doubts,
    isDeclared
      ? `the project expects ${sharingOption}, but that is not in force on ${others}. Each such member sends the alerts of handlers in scripts itself.`
      : `the project has share-script-handlers: false, but the option is set on ${others}.`,
  ];
}
