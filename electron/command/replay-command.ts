/**
 * `kapacitor-lab replay`: replays a recording through a task's script and prints the resulting alerts. It can also
 * compare the alerts from two versions of the script. No alerts are sent.
 */
import { spawn } from 'node:child_process';
import { declaresDatabases } from '../../member/base/dbrp-statement.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { ControlClient } from '../host/control/control-client.ts';
import { childEnvironment } from '../system/child-environment.ts';
import { command, syntaxOf, type Context, type OrderOf } from './command.ts';
import { inLab } from './common-options.ts';
import { readGivenFile } from './given-file.ts';
import { connectLab, snapshot } from './lab-client.ts';
import { optional, orNull } from './options.ts';
import { refuse } from './output.ts';

const syntax = syntaxOf({
  name: 'replay',
  words: 'RECORDING --task TASK',
  text: 'Show the alerts that a script raises on a recording. Nothing is sent.',
  options: {
    task: optional('task', 'TASK', 'the task to replay the recording into'),
    compare: orNull('compare', 'FILE', 'another version of the script: shows which alerts are gained, lost or moved'),
    ...inLab,
  },
  read: ([recording, surplus], { task }) =>
    recording === undefined || task === undefined || surplus !== undefined
      ? err('replay needs one recording and a task, as in kapacitor-lab replay web-03 --task cpu_high')
      : ok({ recording, task }),
});

type ReplayCommand = OrderOf<typeof syntax>;
export const replayCommand = command({ ...syntax, run: runReplay });

/** The replay runs in a child process, which has the task engine. */
async function runReplay(order: ReplayCommand, context: Context): Promise<number> {
  const { output, programs } = context;
  const client = await connectLab(order, context);
  if (!client.ok) return refuse('no lab is running; start it with kapacitor-lab up', output);
  const job = await jobOf(client.value, order).finally(() => client.value.close());
  if (!job.ok) return refuse(job.error, output);
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [programs.replay], {
      stdio: ['pipe', 'inherit', 'inherit'],
      env: childEnvironment(),
    });
    child.on('error', reject);
    child.on('exit', (code) => resolve(code ?? 1));
    child.stdin.end(JSON.stringify(job.value));
  });
}

/** Fetches everything needed for the replay from the member that stores the recording. */
async function jobOf(client: ControlClient, command: ReplayCommand): Promise<Result<object, string>> {
  const { recording, task: wanted, compare, isJson } = command;
  const read = async (member: string, path: string): Promise<unknown> => {
    const answer = await client.bridge.request('api.read', { member, path });
    return answer.ok && answer.value.status === 200 ? JSON.parse(answer.value.body) : null;
  };
  const { members } = await snapshot(client.bridge);
  const path = `/recordings/${encodeURIComponent(recording)}/data?limit=999999999`;
  for (const { name } of members.filter(({ process }) => process === 'running')) {
    const data = await read(name, path);
    if (data === null) continue;
    const task = await read(name, `/tasks/${encodeURIComponent(wanted)}?script-format=raw`);
    if (task === null) return err(`${name} has the recording ${recording}, but no task ${wanted}`);
    const { script, dbrps, vars } = task as {
      readonly script: string;
      readonly dbrps: unknown;
      readonly vars: unknown;
    };
    const file = compare === null ? ok(null) : readGivenFile(compare, 'tick');
    if (!file.ok) return err(`${compare ?? ''} could not be read: ${file.error}`);
    const edited = file.value;
    // If the script has its own `dbrp` statements, the task's `dbrps` must not be passed as well.
    return ok({ task: wanted, script, edited, dbrps: declaresDatabases(script) ? [] : dbrps, vars, data, isJson });
  }
  return err(`no running member has a recording ${recording}; see kapacitor list recordings`);
}
