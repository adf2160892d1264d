/** `kapacitor-lab intended`: says that the data or the receivers that some tasks lack are meant to be missing. */
import { err, ok } from '../../member/base/result.ts';
import { onOneLine } from '../../member/base/terminal-text.ts';
import { inList } from '../contract/verdict/problem.ts';
import { tellIntended } from '../deploy/server/intended.ts';
import { namedCluster } from './cluster-argument.ts';
import { targetOf } from './cluster-target.ts';
import { command, syntaxOf, type Context, type OrderOf } from './command.ts';
import { clusterHelp, jsonFlag, loginHelp, skipVerifyFlag } from './common-options.ts';
import { flag } from './options.ts';
import { refuse } from './output.ts';
import { isAgreed, openCluster } from './whole-cluster.ts';

const syntax = syntaxOf({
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
  const [{ tasks, isConfirmed }, { home, output, variables }] = [order, context];
  const target = await targetOf(order, variables, home);
  if (!target.ok) return refuse(target.error, output);
  const cluster = await openCluster(target.value, { changes: true, skipsUnreachable: true }, context);
  if (!cluster.ok) return refuse(cluster.error, output);
  const { reached, away, close, productionName } = cluster.value;
  try {
    if (productionName !== null && !isConfirmed && !(await isAgreed(productionName, 'tell its members')))
      return refuse('nothing was changed. To go on without a question, add --yes', output);
    const answers = await Promise.all(
      reached.map(async (one) => ({ ...one, answer: await tellIntended(one, { tasks }) })),
    );
    const told = answers.flatMap(({ name, answer }) =>
      answer.ok && answer.value ? { name, lacks: answer.value } : [],
    );
    const left = [
      ...away.map(({ problem }) => problem),
      ...answers.flatMap(({ answer }) => (answer.ok ? [] : answer.error)),
    ];
    if (told.length === 0)
      return refuse(left.join('\n') || 'only members of 0.7.0 or later remember what their tasks used to have', output);
    const unknown = tasks.filter((id) => told.every(({ lacks }) => lacks.includes(id)));
    const [known, members] = [tasks.filter((id) => !unknown.includes(id)), told.map(({ name }) => name)];
    output.event({ event: 'intended', tasks: known, unknown, members, left });
    if (known.length > 0)
      output.text(onOneLine(`Told ${inList(members)} that what is missing for ${inList(known)} is intended.`));
    if (left.length > 0) output.trouble(`run this again for the other members:\n  ${left.join('\n  ')}`);
    if (unknown.length > 0) return refuse(`no member has a task called ${inList(unknown)}`, output);
    return left.length === 0 ? 0 : 3;
  } finally {
    close();
  }
}
