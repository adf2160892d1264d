/**
 * `kapacitor-lab replay`: replays a recording through a task's script and prints the resulting alerts. It can also
 * compare the alerts from two versions of the script. No alerts are sent.
 */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { ReplayJob } from '../../contract/jobs.ts';
import type { ControlClient } from '../../host/control/control-client.ts';
import { runInTerminal } from '../../system/jobs/run-in-terminal.ts';
import { command, defineSyntax, type Context, type OrderOf } from '../command.ts';
import { inLab } from '../arguments/common-options.ts';
import { readGivenFile } from '../arguments/given-file.ts';
import { connectLab, fetchLabState } from '../targets/lab-client.ts';
import { labReader } from '../targets/member-reading.ts';
import { optional, orNull } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';
import { fetchReplayInput } from './replay-input.ts';

const syntax = defineSyntax({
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

type ReplayOrder = OrderOf<typeof syntax>;
export const replayCommand = command({ ...syntax, run: runReplay });

/** Runs the replay in a child process, which has the task engine. Returns its exit code. */
async function runReplay(order: ReplayOrder, context: Context): Promise<number> {
  const { output, programs } = context;
  const client = await connectLab(order, context);
  if (!client.ok) return refuse('no lab is running; start it with kapacitor-lab up', output);

  const job = await prepareJob(client.value, order).finally(() => client.value.close());
  if (!job.ok) return refuse(job.error, output);

  return runInTerminal(programs, 'replay', { input: job.value });
}

/** Collects the child process's input: the recording, the task, and the script to compare it with. */
async function prepareJob(client: ControlClient, order: ReplayOrder): Promise<Result<ReplayJob, string>> {
  const { compare, isJson } = order;
  const { members } = await fetchLabState(client.bridge);
  const running = members.filter(({ process }) => process === 'running').map(({ name }) => name);

  const input = await fetchReplayInput(running, order, labReader(client));
  if (!input.ok) return input;
  if (compare === null) return ok({ ...input.value, edited: null, isJson });

  const edited = readGivenFile(compare, 'tick');
  if (!edited.ok) return err(`${compare} could not be read: ${edited.error}`);
  return ok({ ...input.value, edited: edited.value, isJson });
}
