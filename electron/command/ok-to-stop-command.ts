/** `kapacitor-lab ok-to-stop`: says whether pages would still arrive without one member. It changes nothing. */
import { onOneLine } from '../../member/base/terminal-text.ts';
import type { LabMember } from '../contract/state.ts';
import { outlookOf, outlookText, readDuties, takeoverTexts, unknowable } from '../contract/verdict/failover-outlook.ts';
import type { OkToStopCommand } from './arguments.ts';
import type { ClientSurroundings } from './clients.ts';
import { refuse } from './output.ts';
import { watchCluster } from './watched-cluster.ts';

const exitCodes = { safe: 0, unsafe: 1, unknown: 3 } as const;

export async function runOkToStop(command: OkToStopCommand, { home, output }: ClientSurroundings): Promise<number> {
  const fail = (message: string): number => {
    refuse(message, output);
    return exitCodes.unknown;
  };
  const watched = await watchCluster(command.cluster, command.skipVerify, home);
  if (!watched.ok) return fail(watched.error);
  const { remote, state } = watched.value;
  try {
    const [member, other] = state.members.filter((one) => isCalled(one, command.member));
    if (member === undefined || other !== undefined) {
      const choice = state.members
        .map(({ api, reason }) => `${new URL(api).host}${reason === null ? '' : ` (${reason})`}`)
        .join(', ');
      return fail(
        `${member === undefined ? 'no member is' : 'several members are'} called ${command.member}; choose from ${choice}`,
      );
    }
    const duties = await readDuties(member.name, state, async (name) => {
      const read = await remote.client(name)?.duties();
      return read?.ok === true ? read.value : null;
    });
    const outlook = outlookOf(member.name, state, duties);
    const { answer, takeovers, losses, doubts } = outlook;
    output.event({ event: 'ok-to-stop', member: member.name, answer, takeovers, losses, doubts });
    output.text(
      [outlookText(outlook), ...losses, ...doubts, ...takeoverTexts(takeovers), unknowable].map(onOneLine).join('\n  '),
    );
    return exitCodes[answer];
  } finally {
    remote.close();
  }
}

function isCalled({ name, id, api }: LabMember, word: string): boolean {
  const { host, hostname } = new URL(api);
  return [name, id, api, host, hostname].includes(word);
}
