/** `kapacitor-lab logs`: prints the members' logs, from the running lab or from a stopped lab's files. */
import { readFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { ok } from '../../../member/base/errors/result.ts';
import type { LogLine } from '../../contract/notices.ts';
import type { ControlClient } from '../../host/control/control-client.ts';
import { logLevel } from '../../watch/log-level.ts';
import { labFiles, readPlan } from '../../lab/storage/lab-files.ts';
import { command, defineSyntax, type Context, type OrderOf } from '../command.ts';
import { inLab } from '../arguments/common-options.ts';
import { fetchLabState, withLab } from '../targets/lab-client.ts';
import { flag } from '../arguments/options.ts';
import { refuse, type Output } from '../output/output.ts';

const syntax = defineSyntax({
  name: 'logs',
  synonyms: ['tail'],
  words: '[MEMBER]',
  text: 'Print the log of one member or of all members.',
  options: { isFollowing: flag('follow', 'wait for new lines'), ...inLab },
  mostWords: 1,
  read: ([member]) => ok({ member }),
});

type LogsOrder = OrderOf<typeof syntax>;
export const logsCommand = command({
  ...syntax,
  run: (order, context) =>
    withLab(
      order,
      context,
      (client) => printLiveLogs(client, order, context),
      (dir) => printLogFiles(dir, order, context.output),
    ),
});

async function printLiveLogs(
  client: ControlClient,
  { member, isFollowing }: LogsOrder,
  { output, interrupted }: Context,
): Promise<number> {
  const { members } = await fetchLabState(client.bridge);
  const names = [...members.map(({ name }) => name), 'influxd'];
  if (member !== undefined && !names.includes(member)) return refuse(noMember(member, names), output);

  const unsubscribe = client.bridge.subscribe('log', member ?? '*', (lines) =>
    lines.forEach((line) => printLine(line, output)),
  );
  if (isFollowing) {
    await Promise.race([interrupted, client.closed]);
  } else {
    // The snapshot itself is not needed, but once it arrives, the host has started sending the recent log lines. Wait a
    // little longer for the rest of them.
    await fetchLabState(client.bridge);
    await pause(200);
  }

  unsubscribe();
  return 0;
}

async function printLogFiles(dir: string, { member }: LogsOrder, output: Output): Promise<number> {
  const plan = await readPlan(dir);
  if (!plan.ok) return refuse(plan.error, output);
  if (plan.value === null) return refuse(`there is no lab in ${dir}`, output);

  const names = [...plan.value.members.map(({ name }) => name), 'influxd'];
  if (member !== undefined && !names.includes(member)) return refuse(noMember(member, names), output);

  const chosenNames = member === undefined ? names : [member];
  for (const name of chosenNames) {
    const text = await readFile(labFiles.memberLog(dir, name), 'utf8').catch(() => '');
    const lines = text.split('\n').filter((line) => line !== '');
    for (const line of lines) printLine({ member: name, text: line, level: logLevel(line) }, output);
  }
  return 0;
}

function noMember(name: string, names: readonly string[]): string {
  return `there is no ${name} in this lab; choose from ${names.join(', ')}`;
}

function printLine({ member, text, level }: Pick<LogLine, 'member' | 'text' | 'level'>, output: Output): void {
  output.event({ event: 'log', member, level, text });
  output.text(`${member} | ${text}`);
}
