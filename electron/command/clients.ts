/** Commands such as fault and config, which control a lab in another process. */
import { readFile } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { err, ok, type Result } from '../../member/base/result.ts';
import { withTomlChange } from '../../member/base/toml-text.ts';
import type { LabBridge } from '../contract/bridge.ts';
import type { LogLine, StateNotice } from '../contract/notices.ts';
import type { HostState } from '../contract/state.ts';
import { itemName } from '../contract/alignment.ts';
import { readSetting } from '../contract/config-command.ts';
import { connectControl, type ControlClient } from '../host/control/control-client.ts';
import { labFiles, lastLab, readPlan } from '../lab/storage/lab-files.ts';
import { logLevel } from '../lab/processes/log-level.ts';
import type { ClientCommand } from './arguments.ts';
import { dataCalls } from './data-command.ts';
import { faultCalls, outcomeText } from './fault-command.ts';
import { readGivenFile } from './given-file.ts';
import { inboxCall, inboxSearch, readInbox, readsInbox } from './inbox-command.ts';
import { markCall } from './mark-command.ts';
import { refuse, type Output } from './output.ts';
import { runSave } from './profile-commands.ts';
import { runStir } from './stir-command.ts';

export interface ClientSurroundings {
  readonly home: string;
  /**
   * The value of `KAPACITOR_LAB_DIR`. A lab sets it in its own terminals, so that commands typed there target that lab.
   */
  readonly labDirVariable: string | undefined;
  readonly output: Output;
  readonly interrupted: Promise<void>;
}

const noLab = 'there is no lab yet; start one with kapacitor-lab up, or name its folder with --dir';
const notRunning = (dir: string): string => `no lab is running in ${dir}; start it with kapacitor-lab up --dir ${dir}`;

export async function connectLab(
  command: { readonly dir: string | null },
  surroundings: ClientSurroundings,
): Promise<Result<ControlClient, string>> {
  const dir = await labDir(command, surroundings);
  if (dir === null) return err(noLab);
  const client = await connectControl(dir);
  return client === null ? err(notRunning(dir)) : ok(client);
}

/** Returns the exit code. */
export async function runClient(command: ClientCommand, surroundings: ClientSurroundings): Promise<number> {
  const { output } = surroundings;
  const dir = await labDir(command, surroundings);
  if (dir === null) {
    output.trouble(noLab);
    return 1;
  }
  const client = await connectControl(dir);
  if (client === null) {
    if (command.kind === 'logs') return printLogFiles(dir, command, output);
    // `down` succeeds if no lab is running, because that is already the desired state.
    const isDone = command.kind === 'down';
    output.trouble(isDone ? `no lab is running in ${dir}` : notRunning(dir));
    return isDone ? 0 : 1;
  }
  try {
    return await act(client, command, surroundings);
  } finally {
    client.close();
  }
}

export async function labDir(
  command: { readonly dir: string | null },
  { home, labDirVariable }: ClientSurroundings,
): Promise<string | null> {
  if (command.dir !== null) return resolve(command.dir);
  return labDirVariable ?? (await lastLab(home));
}

function act(client: ControlClient, command: ClientCommand, surroundings: ClientSurroundings): Promise<number> {
  switch (command.kind) {
    case 'down':
      return down(client, surroundings.output);
    case 'logs':
      return logs(client, command, surroundings);
    case 'fault':
    case 'data':
      return fault(client, command, surroundings.output);
    case 'stir':
      return runStir(client, command.seed, surroundings);
    case 'config':
      return config(client, command, surroundings.output);
    case 'align':
      return align(client, command, surroundings.output);
    case 'measure':
      return measure(client, command, surroundings.output);
    case 'save':
      return runSave(client, command.words[0] ?? '', surroundings.output);
    case 'inbox': {
      if (!readsInbox(command.words)) return singleCall(client, command, surroundings.output);
      const search = inboxSearch(command.words, command.timeout);
      return search.ok
        ? readInbox(client.bridge, search.value, surroundings)
        : Promise.resolve(refuse(search.error, surroundings.output));
    }
    case 'mark':
      return singleCall(client, command, surroundings.output);
    case 'scenario':
      return scenario(client, command, surroundings.output);
  }
}

async function down(client: ControlClient, output: Output): Promise<number> {
  const asked = await client.control('quit', null);
  if (!asked.ok) return refuse(asked.error.message, output);
  await client.closed;
  output.event({ event: 'stopped' });
  output.text('stopped');
  return 0;
}

async function logs(
  client: ControlClient,
  command: ClientCommand,
  { output, interrupted }: ClientSurroundings,
): Promise<number> {
  const [member] = command.words;
  const names = [...(await snapshot(client.bridge)).members.map(({ name }) => name), 'influxd'];
  if (member !== undefined && !names.includes(member)) return refuse(noMember(member, names), output);
  const undo = client.bridge.subscribe('log', member ?? '*', (lines) =>
    lines.forEach((line) => printLine(line, output)),
  );
  if (command.isFollowing) {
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

async function printLogFiles(dir: string, command: ClientCommand, output: Output): Promise<number> {
  const plan = await readPlan(dir);
  if (!plan.ok || plan.value === null) return refuse(plan.ok ? `there is no lab in ${dir}` : plan.error, output);
  const all = [...plan.value.members.map(({ name }) => name), 'influxd'];
  const [member] = command.words;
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

async function fault(client: ControlClient, command: ClientCommand, output: Output): Promise<number> {
  const calls =
    command.kind === 'data' ? dataCalls(command, readGivenFile) : faultCalls(command, await snapshot(client.bridge));
  if (!calls.ok) return refuse(calls.error, output);
  if (calls.value.length === 0) output.text(`${command.words[1] ?? ''} has no fault.`);
  for (const call of calls.value) {
    const { name, input } = call;
    const answer = await client.ask(name, input);
    if (!answer.ok) return refuse(answer.error.message, output);
    output.event({ event: 'fault', call: name, input, value: answer.value });
    const told = outcomeText(call, answer.value);
    if (told !== null) output.text(told);
  }
  return 0;
}

async function config(client: ControlClient, command: ClientCommand, output: Output): Promise<number> {
  const [name = '', ...words] = command.words;
  const read = await client.bridge.request('config.read', { name });
  if (!read.ok) return refuse(read.error.message, output);
  const { file } = read.value;
  if (words.length === 0) {
    output.event({ event: 'config', member: name, text: file });
    output.text(file.trimEnd());
    return 0;
  }
  const changes = words.map(readSetting).flatMap((setting) => (setting.ok ? [setting.value] : []));
  const text = changes.reduce(withTomlChange, file);
  const applied = await client.bridge.request('config.apply', { name, text });
  if (!applied.ok) return refuse(applied.error.message, output);
  output.event({ event: 'configured', member: name, settings: words });
  output.text(
    applied.value.isRunning
      ? `${name} is running with the new settings`
      : `${name} is not running; it will start with the new settings`,
  );
  return 0;
}

async function measure(client: ControlClient, command: ClientCommand, output: Output): Promise<number> {
  const settings = command.words.map(readSetting).flatMap((setting) => (setting.ok ? [setting.value] : []));
  const answer = await client.bridge.request('measure.run', { settings, keep: command.isKept });
  if (!answer.ok) return refuse(answer.error.message, output);
  const { crashes, traffic } = answer.value;
  output.event({ event: 'measured', ...answer.value });
  for (const { deadAfterMs, deliveredAfterMs } of crashes) {
    const delivered = deliveredAfterMs === null ? 'no other owner' : `delivered after ${deliveredAfterMs} ms`;
    output.text(`declared dead after ${deadAfterMs} ms, ${delivered}`);
  }
  output.text(
    `gossip at rest: ${traffic.packetsPerSecond.toFixed(1)} packets/s and ${traffic.packetBytesPerSecond.toFixed(0)} bytes/s per member`,
  );
  return 0;
}

async function align(client: ControlClient, command: ClientCommand, output: Output): Promise<number> {
  const [member = ''] = command.words;
  const like = command.like ?? '';
  const answer = await client.bridge.request('align.run', { member, like, only: [...command.only] });
  if (!answer.ok) return refuse(answer.error.message, output);
  const { items } = answer.value;
  for (const item of items) {
    output.event({ event: 'aligned', member, ...item });
    output.text(
      `${item.error === null ? 'done  ' : 'failed'}  ${itemName(item)}${item.error === null ? '' : `: ${item.error}`}`,
    );
  }
  if (items.length === 0) output.text(`${member} already matches ${like}`);
  return items.some(({ error }) => error !== null) ? 1 : 0;
}

async function singleCall(client: ControlClient, { kind, words }: ClientCommand, output: Output): Promise<number> {
  const call = kind === 'mark' ? markCall(words, Date.now()) : inboxCall(words);
  if (!call.ok) return refuse(call.error, output);
  const { name, input } = call.value;
  const answer = await client.ask(name, input);
  if (!answer.ok) return refuse(answer.error.message, output);
  output.event({ event: kind, call: name, input });
  return 0;
}

async function scenario(client: ControlClient, command: ClientCommand, output: Output): Promise<number> {
  const [word = ''] = command.words;
  const isFile = /[/\\]|\.ya?ml$/i.test(word) && existsSync(word);
  const name = isFile ? basename(word).replace(/\.ya?ml$/i, '') : word;
  const known = (await snapshot(client.bridge)).scenarios.map((one) => one.name);
  if (!isFile && !known.includes(word))
    return refuse(`there is no scenario or file ${JSON.stringify(word)}; choose from ${known.join(', ')}`, output);
  const file = isFile ? readGivenFile(word, 'yaml') : null;
  if (file?.ok === false) return refuse(`cannot read ${word}: ${file.error}`, output);
  let told = -1;
  const undo = client.bridge.subscribe('state', null, (notice) => {
    const run = scenarioIn(notice);
    if (run === null) return;
    // The scenario may have advanced by several steps since the last state update, so print every step not yet printed.
    for (const [i, step] of run.steps.entries()) {
      if (i <= told || i > run.current) continue;
      told = i;
      output.event({ event: 'step', scenario: run.name, step: i + 1, title: step.title, text: step.text });
      output.text(`${i + 1}/${run.steps.length}  ${step.title}`);
    }
  });
  const played = await client.control('scenario', { name, text: file?.value ?? null });
  undo();
  output.event({ event: 'scenario', name, held: played.ok, error: played.ok ? null : played.error.message });
  if (!played.ok) return refuse(played.error.message, output);
  output.text('every expectation was met');
  return 0;
}

function scenarioIn(notice: StateNotice): HostState['scenario'] {
  if (notice.kind === 'snapshot') return notice.state.scenario;
  const change = notice.changes.findLast(({ part }) => part === 'scenario');
  return change?.part === 'scenario' ? change.value : null;
}

export function snapshot(bridge: LabBridge): Promise<HostState> {
  return new Promise((resolve) => {
    const undo = bridge.subscribe('state', null, (notice) => {
      if (notice.kind !== 'snapshot') return;
      setImmediate(() => undo());
      resolve(notice.state);
    });
  });
}
