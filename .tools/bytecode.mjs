// Creates the V8 bytecode caches that kapacitord, kapacitor and kapacitor-lab load at startup. This script runs a program with
// bytecode-recorder.mjs, and gives it typical work. The cache contains everything that V8 has compiled by then.
// Functions that were never called are still compiled from source.
import { execFile, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { tsImport } from 'tsx/esm/api';
import { startMember } from './member.mjs';

const { rename } = await tsImport('../member/io/files/rename.ts', import.meta.url);
const { runtimeStamp } = await tsImport('../member/cli/run-program.ts', import.meta.url);

const tools = dirname(fileURLToPath(import.meta.url));
const samples = join(tools, '../resources/samples');
const limitMs = 60_000;
const database = 'db=telegraf&rp=autogen';

/**
 * A TICKscript for the workload. It covers features that the sample tasks rarely use: lambdas of every type, window
 * statistics, and an endpoint for reading results.
 */
const everyday = `stream
    |from()
        .measurement('cpu')
        .groupBy('host')
    |eval(lambda: 100.0 - "usage_idle", lambda: if("usage_idle" < 50.0, 'busy', 'calm'), lambda: int(floor("usage_idle")))
        .as('used', 'state', 'whole')
        .keep()
    |where(lambda: "used" > 0.0 AND "state" != '')
    |window()
        .period(1m)
        .every(10s)
    |percentile('used', 95.0)
        .as('p95')
    |httpOut('p95')
`;

/**
 * Lets `work` run the launcher `program`, and saves its bytecode cache at the path `bytecode`. Throws if the program
 * fails or rejects the cache.
 */
export async function makeBytecode(program, bytecode, work) {
  const folder = mkdtempSync(join(tmpdir(), 'kapacitor-bytecode-'));
  // A rename can't cross file systems, and the temporary folder is often on another one.
  const recorded = `${bytecode}.part`;
  const recorder = ['--import', pathToFileURL(join(tools, 'bytecode-recorder.mjs')).href, program];
  const environment = { BYTECODE_FILE: recorded };
  try {
    await work(folder, recorder, environment);
    appendFileSync(recorded, runtimeStamp());
    await rename(recorded, bytecode);
    const { status, stderr } = runNode([...recorder, '--version'], environment);
    if (status !== 0) throw new Error(`V8 refuses the bytecode it has just made (exit ${status}): ${stderr}`);
  } finally {
    rmSync(recorded, { force: true });
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

const runNode = (args, environment) =>
  spawnSync(process.execPath, args, { env: { ...process.env, ...environment }, encoding: 'utf8', timeout: limitMs });

/** Most of a command's time goes into loading its modules, and every command loads the same. */
export function workAsCommand(_folder, recorder, environment) {
  const { status, stderr } = runNode([...recorder, 'up', '--help'], environment);
  if (status !== 0) throw new Error(`the command ended with ${status}: ${stderr}`);
}

/** Lists the tasks of a server in this process. */
export async function workAsClient(_folder, recorder, environment) {
  const tasks = [{ id: 'cpu', type: 'stream', status: 'enabled', dbrps: [{ db: 'telegraf', rp: 'autogen' }] }];
  const server = createServer((_request, response) => response.end(JSON.stringify({ tasks })));
  await once(server.listen(0, '127.0.0.1'), 'listening');

  try {
    const words = [...recorder, '-url', `http://127.0.0.1:${server.address().port}`, 'list', 'tasks'];
    const env = { ...process.env, KAPACITOR_URL: undefined, ...environment };
    await promisify(execFile)(process.execPath, words, { env, timeout: limitMs });
  } finally {
    server.close();
  }
}

export async function workAsMember(folder, recorder, environment) {
  const member = await startMember(folder, recorder, environment);
  const timer = setTimeout(() => member.process.kill('SIGKILL'), limitMs);
  try {
    await liveADay(member.ask);
  } catch (error) {
    console.error(member.log());
    throw error;
  } finally {
    member.process.stdin.end();
    await member.ended;
    clearTimeout(timer);
  }
}

/**
 * Defines tasks, writes points one at a time and in batches, reads the results and deletes the tasks. The tasks post
 * their alerts to a server in this process.
 */
async function liveADay(ask) {
  const sink = createServer((request, response) => {
    request.resume().on('end', () => response.end());
  });
  await new Promise((listening) => sink.listen(0, '127.0.0.1', listening));
  const post = { id: 'inbox', kind: 'post', options: { url: `http://127.0.0.1:${sink.address().port}/` } };
  const tasks = streamSamples();
  try {
    const dbrps = [{ db: 'telegraf', rp: 'autogen' }];
    await ask('POST', 'tasks', { id: 'everyday', script: everyday, type: 'stream', dbrps, status: 'enabled' });
    for (const { name, script, topic } of tasks) {
      await ask('POST', `alerts/topics/${topic}/handlers`, post);
      await ask('POST', 'tasks', { id: name, script, status: 'enabled' });
    }
    for (const { data } of tasks) {
      for (const line of data.split('\n')) await ask('POST', `write?${database}`, line);
    }
    await ask('POST', `write?${database}`, tasks.map(({ data }) => data).join('\n'));
    await ask('GET', 'tasks');
    await ask('GET', 'tasks/everyday?dot-view=attributes');
    await ask('GET', 'tasks/everyday/p95');
    await ask('GET', 'alerts/topics');
    for (const { name, topic } of tasks) {
      await ask('GET', `tasks/${name}`);
      await ask('GET', `alerts/topics/${topic}/events`);
      await ask('DELETE', `tasks/${name}`);
    }
  } finally {
    sink.close();
  }
}

function streamSamples() {
  return readdirSync(samples, { withFileTypes: true }).flatMap((entry) => {
    if (!entry.isDirectory()) return [];
    const read = (file) =>
      readFileSync(join(samples, entry.name, file), 'utf8')
        .replaceAll('\r\n', '\n')
        .trimEnd();
    const script = read('script.tick');
    const [, topic] = /\.topic\('([^']*)'\)/.exec(script) ?? [];
    return topic === undefined ? [] : [{ name: entry.name, script, topic, data: read('data.lp') }];
  });
}
