/** `kapacitor-lab ok-to-stop`: says whether pages would still arrive without one member. It changes nothing. */
import { isUnavailable } from '../../../member/api/client.ts';
import { getCluster, getDuties } from '../../../member/api/routes/cluster.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import type { RemoteCluster } from '../../connections/remote-cluster.ts';
import type { ReachedMember } from '../../deploy/server/reached-member.ts';
import { couldNotCheck, failureCause } from '../../deploy/server/read-failure.ts';
import type { HostState, LabMember } from '../../contract/state.ts';
import {
  outlookOf,
  outlookText,
  readDuties,
  takeoverTexts,
  unknowable,
} from '../../contract/verdict/failover-outlook.ts';
import { namedCluster } from '../arguments/cluster-argument.ts';
import { command, defineSyntax, type Context, type OrderOf } from '../command.ts';
import { clusterHelp, jsonFlag, loginHelp, skipVerifyFlag } from '../arguments/common-options.ts';
import { clusterReader, fetchRuleNamer } from '../targets/member-reading.ts';
import { refuse, type Output } from '../output/output.ts';
import { troubleOnce } from '../output/trouble-once.ts';
import { watchCluster } from '../targets/watched-cluster.ts';
import { noAudit } from '../targets/whole-cluster.ts';

const syntax = defineSyntax({
  name: 'ok-to-stop',
  words: 'MEMBER CLUSTER',
  text: 'Say whether pages would still arrive without this member. It changes nothing.',
  more: [
    'MEMBER is its host name, host:port or ID. The exit status is 0 for yes, 1 for no, and 3 if that is unknown.',
    clusterHelp,
    ...loginHelp,
  ],
  options: { skipVerify: skipVerifyFlag, isJson: jsonFlag },
  read([member, ...rest]) {
    if (member === undefined || rest.length === 0)
      return err('ok-to-stop needs a member and its cluster, as in kapacitor-lab ok-to-stop kapacitor-2 prod');

    const cluster = namedCluster('ok-to-stop', rest);
    return cluster.ok ? ok({ member, cluster: cluster.value }) : cluster;
  },
});

type OkToStopOrder = OrderOf<typeof syntax>;
export const okToStopCommand = command({ ...syntax, run: runOkToStop });

const exitCodes = { safe: 0, unsafe: 1, unknown: 3 } as const;

async function runOkToStop(order: OkToStopOrder, { home, output }: Context): Promise<number> {
  const watched = await watchCluster(order.cluster, order.skipVerify, home, {
    influx: { onTokenWithheld: troubleOnce(output) },
  });
  if (!watched.ok) return failAsUnknown(watched.error, output);

  const { remote, state } = watched.value;
  try {
    const member = findMember(state.members, order.member);
    if (!member.ok) return failAsUnknown(member.error, output);
    return await printOutlook(member.value, remote, state, output);
  } finally {
    remote.close();
  }
}

function failAsUnknown(message: string, output: Output): number {
  refuse(message, output);
  return exitCodes.unknown;
}

/** Finds the one member that the word on the command line names. */
function findMember(members: readonly LabMember[], word: string): Result<LabMember, string> {
  const [member, other] = members.filter((candidate) => isCalled(candidate, word));
  if (member !== undefined && other === undefined) return ok(member);

  const problem = member === undefined ? 'no member is' : 'several members are';
  const choices = members.map(({ api, reason }) => {
    const { host } = new URL(api);
    return reason === null ? host : `${host} (${reason})`;
  });
  return err(`${problem} called ${word}; choose from ${choices.join(', ')}`);
}

/** Asks the members for their duties, and prints what would happen without this one. Returns the exit code. */
async function printOutlook(
  member: LabMember,
  remote: RemoteCluster,
  state: HostState,
  output: Output,
): Promise<number> {
  const { reached } = remote.reached(() => noAudit);
  const doubt = await confirmOriginals(reached.filter(({ name }) => remote.isForeign(name)));
  if (doubt !== null) return failAsUnknown(doubt, output);

  const clients = new Map(reached.map(({ name, api }) => [name, api]));
  const duties = await readDuties(member.name, state, async (name) => {
    const read = await clients.get(name)?.send(getDuties);
    if (read?.ok === false) output.trouble(`${name} has not told its duties: ${failureCause(read.error)}`);
    return read ?? err(`${name} is not reached`);
  });

  const outlook = outlookOf(member.name, state, duties);
  const { answer, takeovers, losses, doubts, unchanged, notes = [] } = outlook;
  const asides = unchanged.map((text) => `With or without this member: ${text}`);
  output.event({ event: 'ok-to-stop', member: member.name, answer, takeovers, losses, doubts, unchanged, notes });

  const lines = [
    outlookText(outlook),
    ...losses,
    ...doubts,
    ...notes,
    ...asides,
    ...takeoverTexts(takeovers),
    unknowable,
  ];
  const named = await fetchRuleNamer(lines, state.members, clusterReader(remote));
  output.block(lines.map(named).map(onOneLine).join('\n  '));
  return exitCodes[answer];
}

/** Checks that these servers lack a list of members, and have not only failed to send it. Returns the doubt, or null. */
async function confirmOriginals(servers: readonly ReachedMember[]): Promise<string | null> {
  for (const { name, api } of servers) {
    const cluster = await api.send(getCluster(['member-id']));
    if (cluster.ok) return `${name} has listed its cluster's members too late; try again`;
    if (!isUnavailable(cluster.error)) return couldNotCheck('which Kapacitor runs', api, cluster.error);
  }

  return null;
}

function isCalled({ name, id, api }: LabMember, word: string): boolean {
  const { host, hostname } = new URL(api);
  return [name, id, api, host, hostname].includes(word);
}
