import { readFile } from 'node:fs/promises';
import { ok } from '../../member/base/result.ts';
import type { LogLine } from '../contract/notices.ts';
import type { ControlClient } from '../host/control/control-client.ts';
import { logLevel } from '../watch/log-level.ts';
import { labFiles, readPlan } from '../lab/storage/lab-files.ts';
import { command, syntaxOf, type Context, type OrderOf } from './command.ts';
import { inLab } from './common-options.ts';
import { snapshot, withLab } from './lab-client.ts';
import { flag } from './options.ts';
import { refuse, type Output } from './output.ts';

const syntax = syntaxOf({
  name: 'logs',
  synonyms: ['tail'],
  words: '[MEMBER]',
  text: 'Print the log of one member or of all members.',
  options: { isFollowing: flag('follow', 'wait for new lines'), ...inLab },
  mostWords: 1,
  read: ([member]) => ok({ member }),
});

type LogsCommand = OrderOf<typeof syntax>;
export const logsCommand = command({
  ...syntax,
  run: (order, context) =>
    withLab(
      order,
      context,
      (client) => logs(client, order, context),
      (dir) => printLogFiles(dir, order, context.output),
    ),
});

async function logs(
  client: ControlClient,
  { member, isFollowing }: LogsCommand,
  { output, interrupted }: Context,
): Promise<number> {
  const names = [...(await snapshot(client.bridge)).members.map(({ name }) => name), 'influxd'];
  if (member !== undefined && !names.includes(member)) return refuse(noMember(member, names), output);
  const undo = client.bridge.subscribe('log', member ?? '*', (lines) =>
    lines.forEach((line) => printLine(line, output)),
  );
  if (isFollowing) {
    await Promise.race([interrupted, client.closed]);
  } else {
    // The snapshot itself is not needed, but once it arrives, the host has started sending the recent log lines. Wait a
    // little longer for the rest of them.
    await snapshot(client.bridge);
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  undo();
  return 0;
}

async function printLogFiles(dir: string, { member }: LogsCommand, output: Output): Promise<number> {
  const plan = await readPlan(dir);
  if (!plan.ok || plan.value === null) return refuse(plan.ok ? `there is no lab in ${dir}` : plan.error, output);
  const all = [...plan.value.members.map(({ name }) => name), 'influxd'];
  if (member !== undefined && !all.includes(member)) return refuse(noMember(member, all), output);
  for (const name of member === undefined ? all : [member]) {
    const text = await readFile(labFiles.memberLog(dir, name), 'utf8').catch(() => '');
    for (const line of text.split('\n').filter((one) => one !== ''))
      printLine({ member: name, text: line, level: logLevel(line) }, output);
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
