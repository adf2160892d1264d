/** `kapacitor-lab status`: the app's verdict and its list of problems, for a lab or for a cluster elsewhere. */
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { ageText } from '../../../member/base/time/duration.ts';
import { err, ok } from '../../../member/base/errors/result.ts';
import { areOriginals } from '../../contract/originals.ts';
import { clusterIdOf, type HostState, type LabMember } from '../../contract/state.ts';
import type { Verdict } from '../../contract/verdict/verdict.ts';
import { connectionNames } from '../../host/saved-labs.ts';
import { troubleOnce } from '../output/trouble-once.ts';
import { clusterWord, namedCluster, type NamedCluster } from '../arguments/cluster-argument.ts';
import { command, defineSyntax, type Context, type OrderOf } from '../command.ts';
import { clusterHelp, inLab, loginHelp, skipVerifyFlag } from '../arguments/common-options.ts';
import { durationMs } from '../arguments/duration-argument.ts';
import { currentView, labFacts } from '../output/event-lines.ts';
import { membersTable, table, writingHint } from '../output/human.ts';
import { connectLab, hasLab, fetchLabState } from '../targets/lab-client.ts';
import { clusterReader, labReader } from '../targets/member-reading.ts';
import { flag, valued } from '../arguments/options.ts';
import { fetchFiring, originalsText } from './originals-text.ts';
import { refuse } from '../output/output.ts';
import { accountFacts, accountText, readAccount, isoTime } from './status-account.ts';
import { watchCluster } from '../targets/watched-cluster.ts';
import { noAudit } from '../targets/whole-cluster.ts';

const labIsWatched = '--watch needs a cluster, because a running lab is always watched';

const syntax = defineSyntax({
  name: 'status',
  synonyms: ['health', 'info'],
  words: '[LAB|CLUSTER]',
  text: 'Say whether alerts are getting through, in the lab or in a cluster, and list the problems.',
  more: [clusterHelp, ...loginHelp],
  options: {
    isCheck: flag('check', 'exit with 0 if all is well, 1 if something is wrong, and 3 if that is unknown'),
    watchMs: valued(
      'watch',
      'DURATION',
      "watch the cluster for this long first, to find stopped data and growing groups on InfluxData's Kapacitor",
      (text, name) => durationMs(name, text, { example: '2m', most: '1d' }),
      undefined,
    ),
    skipVerify: skipVerifyFlag,
    ...inLab,
  },
  read(words, { dir, watchMs }) {
    if (watchMs !== undefined && words.length === 0) return err(labIsWatched);
    if (dir !== null && words.length > 0)
      return err('status takes either a lab or a cluster; see kapacitor-lab help status');

    const cluster = words.length === 0 ? ok(null) : namedCluster('status', words);
    return cluster.ok ? ok({ cluster: cluster.value }) : cluster;
  },
});

type StatusOrder = OrderOf<typeof syntax>;
export const statusCommand = command({ ...syntax, run: runStatus });

/** The exit code of `--check` for each verdict. An invalid command line has 2. */
export const exitCodes = { good: 0, degraded: 1, 'at-risk': 1, failing: 1, unknown: 3 } as const;

async function runStatus(order: StatusOrder, context: Context): Promise<number> {
  const verdict = await printStatus(order, context);

  if (order.isCheck) return exitCodes[verdict?.state ?? 'unknown'];
  return verdict === null ? 1 : 0;
}

/** Prints the status of what the command names. Returns null if that could not be asked. */
async function printStatus(order: StatusOrder, context: Context): Promise<Verdict | null> {
  const { cluster, watchMs } = order;
  if (cluster === null) return printLabStatus(order, context);

  const dir = await findNamedLab(cluster, context.home);
  if (dir === null) return printClusterStatus(cluster, order, context);

  if (watchMs !== undefined) {
    refuse(labIsWatched, context.output);
    return null;
  }
  return printLabStatus({ ...order, dir }, context);
}

/** The folder of the lab that the word on the command line names. A saved connection of that name comes first. */
async function findNamedLab(cluster: NamedCluster, home: string): Promise<string | null> {
  if (!('connection' in cluster) || !hasLab(home, cluster.connection)) return null;

  const connections = await connectionNames(home);
  return connections.includes(cluster.connection) ? null : join(home, cluster.connection);
}

async function printLabStatus(order: StatusOrder, context: Context): Promise<Verdict | null> {
  const { output } = context;
  const client = await connectLab(order, context);
  if (!client.ok) {
    output.trouble(client.error);
    return null;
  }

  const { bridge, pid } = client.value;
  const reading = fetchLabState(bridge).then((state) => readAccount(state, labReader(client.value)));
  const [account, link] = await Promise.all([reading, client.value.control('link', null)]).finally(() =>
    client.value.close(),
  );

  const { state, verdict } = account;
  const ui = link.ok && typeof link.value === 'string' ? link.value : null;
  const { lab, faults, members } = state;
  const views = members.map((member) => ({ name: member.name, state: member.process, ...currentView(member) }));
  output.event({
    event: 'status',
    status: lab.status,
    pid,
    ...labFacts(state),
    views,
    faults,
    ui,
    ...accountFacts(account),
  });

  output.text(`Lab ${lab.plan.name} in ${lab.plan.dir}: ${lab.status}, supervised by process ${pid}`);
  output.text(
    `Cluster ${clusterIdOf(members) ?? '-'}, inbox ${lab.inbox ?? '-'}, ${lab.deliveries} deliveries, data: ${state.data.title}\n`,
  );
  output.block(membersTable(state));
  if (lab.plan.keepsAlerts) output.text('This lab holds copied or untrusted tasks, so all its alerts go to its inbox.');
  for (const fault of faults) output.text(['Fault:', fault.kind, ...fault.members].join(' '));

  const running = members.find(({ process }) => process === 'running');
  output.block(accountText(account, running?.api ?? 'CLUSTER'));
  output.block(writingHint(state));
  if (ui !== null) output.text(`\nOpen ${ui} (once)`);
  return verdict;
}

/** Prints a remote cluster's status, and returns its verdict. Null if no member could be asked. */
async function printClusterStatus(
  cluster: NamedCluster,
  { skipVerify, watchMs }: StatusOrder,
  { home, output, interrupted }: Context,
): Promise<Verdict | null> {
  const linger = () => Promise.race([pause(watchMs, undefined, { ref: false }), interrupted]);

  const watched = await watchCluster(cluster, skipVerify, home, {
    onConnecting: () => output.progress(watchMs === undefined ? 'Asking the members' : 'Watching the members'),
    linger: watchMs === undefined ? undefined : linger,
    influx: { logsInOnlyIfNeeded: true, onTokenWithheld: troubleOnce(output) },
  });
  if (!watched.ok) {
    refuse(watched.error, output);
    return null;
  }

  const { remote, state } = watched.value;
  // Reading changes nothing, so there is nothing to audit.
  const firing = areOriginals(state) ? await fetchFiring(remote.reached(() => noAudit).reached) : null;
  const account = await readAccount(state, clusterReader(remote));
  remote.close();

  const members = state.members.map((member) => memberFacts(member, state));
  output.event({ event: 'status', members, ...accountFacts(account), ...(firing && { firing: firing.alerts }) });

  if (firing === null) {
    output.block(
      table([['Member', 'Release', 'Up', 'Ready', 'Last point', 'CPU', 'Memory'], ...members.map(memberRow)]),
    );
    for (const { name, reason } of members) if (reason !== null) output.text(`${name}: ${reason}`);
  }
  output.block(accountText(account, clusterWord(cluster)));
  if (firing !== null) output.block(originalsText(state.members, firing));

  return state.members.some(({ process }) => process === 'running') ? account.verdict : null;
}

function memberFacts({ name, api, process, isProtected, reason, report, survey }: LabMember, { members }: HostState) {
  return {
    name,
    api,
    responds: process === 'running' || isProtected === true,
    reason,
    release: members.flatMap(({ releases }) => releases?.[name] ?? [])[0] ?? survey?.server?.version ?? null,
    started: isoTime(report?.startedAt ?? survey?.server?.startedAt),
    ready: report?.isReady ?? null,
    lastPoint: isoTime(report?.lastPointAt),
    cpu: report?.cpu ?? null,
    memoryBytes: report?.memoryBytes ?? null,
  };
}

function memberRow(facts: ReturnType<typeof memberFacts>): readonly string[] {
  const { name, release, started, ready, lastPoint, cpu, memoryBytes } = facts;
  const age = (time: string): string => ageText(Date.now() - Date.parse(time));
  const readiness = ready ? 'yes' : 'no';
  // Only a member that has reported is known to have had no point.
  const withoutPoint = started === null ? null : 'none';

  const cells = [
    name,
    release,
    started === null ? null : age(started),
    ready === null ? null : readiness,
    lastPoint === null ? withoutPoint : `${age(lastPoint)} ago`,
    cpu === null ? null : `${Math.round(100 * cpu)}%`,
    memoryBytes === null ? null : `${Math.round(memoryBytes / 2 ** 20)} MiB`,
  ];
  return cells.map((cell) => cell ?? 'unknown');
}
