/** `kapacitor-lab intended`: says that the data or the receivers that some tasks lack are meant to be missing. */
import { err, ok } from '../../../member/base/errors/result.ts';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import { inList } from '../../contract/verdict/problem.ts';
import { tellIntended } from '../../deploy/server/intended.ts';
import { namedCluster } from '../arguments/cluster-argument.ts';
import { resolveTarget } from '../targets/cluster-target.ts';
import { command, defineSyntax, type Context, type OrderOf } from '../command.ts';
import { clusterHelp, jsonFlag, loginHelp, skipVerifyFlag } from '../arguments/common-options.ts';
import { flag } from '../arguments/options.ts';
import { refuse, type Output } from '../output/output.ts';
import { askToConfirm, openCluster, type OpenedCluster } from '../targets/whole-cluster.ts';

const syntax = defineSyntax({
  name: 'intended',
  words: 'TASKS CLUSTER',
  text: 'Say that these tasks are meant to lack the data or the handlers that they lack now. No alert is held back.',
  more: [
    'TASKS is one ID, or several with commas. The exit status is 3 if some member could not be told.',
    clusterHelp,
    ...loginHelp,
  ],
  options: {
    isConfirmed: flag('yes', 'do not ask for the name of a production cluster'),
    skipVerify: skipVerifyFlag,
    isJson: jsonFlag,
  },
  read([ids = '', ...rest]) {
    const tasks = ids.split(',').filter((id) => id !== '');
    if (tasks.length === 0 || rest.length === 0)
      return err('intended needs a task and its cluster, as in kapacitor-lab intended backup_age prod');

    const cluster = namedCluster('intended', rest);
    return cluster.ok ? ok({ tasks, cluster: cluster.value }) : cluster;
  },
});

export const intendedCommand = command({ ...syntax, run: runIntended });

async function runIntended(order: OrderOf<typeof syntax>, context: Context): Promise<number> {
  const { home, output, variables } = context;
  const target = await resolveTarget(order, variables, home);
  if (!target.ok) return refuse(target.error, output);

  const cluster = await openCluster(target.value, { changes: true, skipsUnreachable: true }, context);
  if (!cluster.ok) return refuse(cluster.error, output);

  const { close, productionName } = cluster.value;
  try {
    if (productionName !== null && !order.isConfirmed) {
      const hasAgreed = await askToConfirm(productionName, 'tell its members');
      if (!hasAgreed) return refuse('nothing was changed. To go on without a question, add --yes', output);
    }
    return await tellMembers(cluster.value, order.tasks, output);
  } finally {
    close();
  }
}

/** Tells every member that can be reached, and prints the outcome. Returns the exit code. */
async function tellMembers({ reached, away }: OpenedCluster, tasks: string[], output: Output): Promise<number> {
  const answers = await Promise.all(
    reached.map(async (member) => ({ name: member.name, answer: await tellIntended(member, { tasks }) })),
  );

  const members: string[] = [];
  const left = away.map(({ problem }) => problem);
  let unknown = tasks;
  for (const { name, answer } of answers) {
    if (!answer.ok) {
      left.push(answer.error);
      continue;
    }

    // An original can't be told.
    const lackedTasks = answer.value;
    if (lackedTasks === null) continue;
    members.push(name);
    unknown = unknown.filter((id) => lackedTasks.includes(id));
  }
  if (members.length === 0)
    return refuse(
      left.join('\n') || 'only current members of Kapacitor Lab remember what their tasks used to have',
      output,
    );

  const existing = tasks.filter((id) => !unknown.includes(id));
  output.event({ event: 'intended', tasks: existing, unknown, members, left });
  if (existing.length > 0)
    output.text(onOneLine(`Told ${inList(members)} that what is missing for ${inList(existing)} is intended.`));
  if (left.length > 0) output.trouble(`run this again for the other members:\n  ${left.join('\n  ')}`);

  if (unknown.length > 0) return refuse(`no member has a task called ${inList(unknown)}`, output);
  return left.length === 0 ? 0 : 3;
}
