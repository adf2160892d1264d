/** `kapacitor-lab align`: makes a lab's member like another one. `align-cluster.ts` does that for a remote cluster. */
import { isUnavailable } from '../../../member/api/client.ts';
import { getComparison, getSharedTasks } from '../../../member/api/routes/cluster.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import { itemName } from '../../contract/alignment.ts';
import type { RequestInput } from '../../contract/requests.ts';
import type { ControlClient } from '../../host/control/control-client.ts';
import { alignCluster } from './align-cluster.ts';
import { namedCluster, type NamedCluster } from '../arguments/cluster-argument.ts';
import { command } from '../command.ts';
import { clusterHelp, inLab, loginHelp, skipVerifyFlag } from '../arguments/common-options.ts';
import { fetchLabState, withLab } from '../targets/lab-client.ts';
import { labReader, fetchRuleNamer } from '../targets/member-reading.ts';
import { flag, orNull, repeated } from '../arguments/options.ts';
import { refuse, type Output } from '../output/output.ts';

interface Subject {
  readonly like: string;
  /** A lab's member, or all members of a cluster. */
  readonly target: string | NamedCluster;
}

export const alignCommand = command({
  name: 'align',
  words: '[MEMBER] --like MEMBER',
  text: 'Give a member the tasks, templates and configuration of another one.',
  more: [
    'In a lab, addresses and folders stay as they are, and so do tasks that only a few members have, unless --only names them.',
    'Changed options restart the member, so they come last.',
    'With --to, all other members of that cluster get the tasks and templates, after a review. --like is then a host name or an address.',
    'With [cluster] share-tasks, a task changes everywhere at once, and equal tasks are saved again so that they become shared.',
    clusterHelp,
    ...loginHelp,
  ],
  options: {
    like: orNull('like', 'MEMBER', 'the member to copy from'),
    only: repeated('only', 'KIND/ID', 'one item, such as task/cpu_high or option/logging.level; may be repeated', ok),
    to: repeated('to', 'CLUSTER', "change this cluster's members instead of a lab's", ok),
    prunes: flag('prune', 'with --to: delete the tasks and templates that only the other members have'),
    isConfirmed: flag('yes', 'with --to: ask nothing'),
    skipsUnreachable: flag('skip-unreachable', 'with --to: go on without the members that do not answer'),
    skipVerify: skipVerifyFlag,
    ...inLab,
  },
  read([member, surplus], { like, to, dir, prunes }): Result<Subject, string> {
    if (to.length === 0) {
      if (member === undefined || surplus !== undefined || like === null)
        return err('align needs two members, as in kapacitor-lab align kapacitor-3 --like kapacitor-1');
      return prunes ? err('--prune needs --to CLUSTER') : ok({ like, target: member });
    }

    if (member !== undefined || like === null || dir !== null)
      return err(
        'with --to, align takes only the member to copy from, as in kapacitor-lab align --like kapacitor-1 --to prod',
      );

    const cluster = namedCluster('--to', to);
    return cluster.ok ? ok({ like, target: cluster.value }) : cluster;
  },
  run({ target, ...order }, context) {
    if (typeof target !== 'string') return alignCluster({ ...order, cluster: target }, context);
    return withLab(order, context, (client) => alignInLab(client, { ...order, member: target }, context.output));
  },
});

async function alignInLab(
  client: ControlClient,
  { member, like, only }: RequestInput<'align.run'>,
  output: Output,
): Promise<number> {
  const answer = await client.bridge.request('align.run', { member, like, only });
  if (!answer.ok) return refuse(answer.error.message, output);

  const { items } = answer.value;
  const { members } = await fetchLabState(client.bridge);
  const named = await fetchRuleNamer(items.map(itemName), members, labReader(client));
  for (const item of items) {
    const name = onOneLine(named(itemName(item)));
    output.event({ event: 'aligned', member, ...item });
    output.text(item.error === null ? `done    ${name}` : `failed  ${name}: ${item.error}`);
    if (item.warning !== undefined) output.trouble(item.warning);
  }

  if (items.some(({ kind }) => kind !== 'option')) await printSharing(client, member, output);
  const compared = await labReader(client)(member, getComparison);
  const uncopied = compared.ok ? uncopiedServices(compared.value.comparison?.differences ?? [], items) : [];
  for (const difference of uncopied)
    output.trouble(`${difference}. Keys that were saved through the API can't be copied, so save them on each member`);
  if (!compared.ok) output.trouble(`it is unknown whether the services' keys match: ${compared.error.message}`);

  if (items.length + uncopied.length === 0) output.text(`${member} already matches ${like}`);
  return items.some(({ error }) => error !== null) ? 1 : 0;
}

/** The members compare digests, so they know of differences in options that their API doesn't show. */
export function uncopiedServices(differences: readonly string[], copied: readonly { id: string }[]): readonly string[] {
  return differences.flatMap((difference) => {
    const [summary, keys] = /^owners differ in \S+ (?:"[^"]*" )?([^:]+)(?=: )/.exec(difference) ?? [];
    const isLeft = (key: string): boolean => !copied.some(({ id }) => id.endsWith(`.${key}`));
    return summary !== undefined && keys?.split(', ').some(isLeft) === true ? [summary] : [];
  });
}

/** Says so if the member's changed tasks have reached the other members too, or if that is unknown. */
async function printSharing(client: ControlClient, member: string, output: Output): Promise<void> {
  const read = labReader(client);
  const sharing = await read(member, getSharedTasks);

  if (sharing.ok && sharing.value.active)
    output.text(`${member} shares its tasks and templates, so they have changed everywhere at once.`);
  else if (!sharing.ok && !isUnavailable(sharing.error))
    output.trouble(`it is unknown whether ${member} shares its tasks with the others: ${sharing.error.message}`);
}
