// The wide suite (README.md#the-wide-suite). `npm run bench -- --wide` starts it with the servers' command lines.
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual, parseArgs, promisify } from 'node:util';
import { freePorts } from '../../../member/io/testing/free-ports.ts';
import { sleep } from '../clock.mjs';
import { Server } from '../server.mjs';
import { memMiB, resetPeak } from '../usage.mjs';
import { commandCases } from './command-cases.ts';
import { functionCases } from './function-cases.ts';
import { inputCases } from './input-cases.ts';
import { listingCases } from './listing-cases.ts';
import { nodeCases } from './node-cases.ts';
import { queryCases } from './query-cases.ts';
import { screenOutcomes } from './screen-cases.mjs';
import { socketCases } from './socket-cases.ts';
import { startStandIn } from './stand-in.ts';
import { rowOf, tableOf } from './table.ts';

const names = ['a', 'a-cmd', 'a-client', 'b', 'b-cmd', 'b-client', 'ctl', 'lab', 'seed', 'only', 'json'];
const { values: options } = parseArgs({ options: Object.fromEntries(names.map((name) => [name, { type: 'string' }])) });
const seed = Number(options.seed ?? 1);
const only = new RegExp(options.only ?? '');
const [original, ours] = options.b === undefined ? [undefined, 'a'] : ['a', 'b'];

/** A running member has compiled its hot code, so a fresh one first gets the case several times. */
const warmUpScales = [0.5, 0.6, 0.7, 0.8, 0.9];
const scales = [1, 10];
/** A command has hundreds of running tasks around it, and with those the original never rests. */
const programRestMs = 3_000;
const restMs = 60;
/** A server at rest runs, or waits for a core, for less than this in that time. */
const restingMs = 3;

/** The milliseconds for which a process's threads have run, and for which they have waited for a core. */
function timesOf(pid) {
  const times = { runMs: 0, waitMs: 0 };
  for (const thread of readdirSync(`/proc/${pid}/task`)) {
    const [runNs, waitNs] = readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ').map(Number);
    times.runMs += runNs / 1e6;
    times.waitMs += waitNs / 1e6;
  }
  return times;
}

async function rest(pid, mostMs = Infinity) {
  const endMs = performance.now() + mostMs;
  for (let before = timesOf(pid), calm = 0; calm < 2 && performance.now() < endMs;) {
    await sleep(restMs);
    const after = timesOf(pid);
    calm = after.runMs + after.waitMs - before.runMs - before.waitMs < restingMs ? calm + 1 : 0;
    before = after;
  }
}

/** Only a shell can tell a child's CPU time. It prints that to descriptor 2. */
async function runTimed(line) {
  const script = `TIMEFORMAT='%3U %3S'; time { ${line}; } 2>&1 || true`;
  const { stdout, stderr } = await promisify(execFile)('bash', ['-c', script], { maxBuffer: 2 ** 28 });
  const [user, system] = stderr.trim().split(' ').map(Number);
  return { stdout, cpuMs: 1_000 * (user + system) };
}

function subjectOf(server, client, connection, scratch) {
  let commandsMs = 0;
  const functions = Object.entries({ kapacitor: client, kapacitorctl: options.ctl, 'kapacitor-lab': options.lab })
    .map(([name, program]) => `function ${name} { ${program} "$@"; };`)
    .join(' ');

  async function shell(line) {
    const url = `http://${server.host}:${server.port}`;
    const { stdout, cpuMs } = await runTimed(`${functions} export KAPACITOR_URL=${url}; ${line}`);
    commandsMs += cpuMs;
    return stdout;
  }

  return {
    cpuMs: () => timesOf(server.pid).runMs + commandsMs,
    rest: () => rest(server.pid),
    async call(method, path, body) {
      const { status, json } = await server.api(method, path, body);
      if (status >= 300) throw new Error(`${method} ${path} got ${status}: ${JSON.stringify(json)}`);
      return json;
    },
    async write(body, headers) {
      const head = server.head('POST', '/write?db=bench&rp=autogen&precision=s', body.length, headers);
      return (await connection.send(head, body)).status;
    },
    shell,
    command: (words) => shell(`kapacitor ${words.join(' ')}`),
    async restart() {
      await server.stop();
      await server.start(scratch);
      const { runMs } = timesOf(server.pid);
      connection = await server.conn();
      return runMs;
    },
    residentMiB: () => memMiB(server.pid, 'VmRSS'),
  };
}

/** Runs a case at each size on a fresh server. */
async function measure(one, side, standIn) {
  const influx = `KAPACITOR_INFLUXDB_0_ENABLED=true KAPACITOR_INFLUXDB_0_URLS_0=${standIn} KAPACITOR_INFLUXDB_0_DISABLE_SUBSCRIPTIONS=true`;
  const scratch = mkdtempSync(join(tmpdir(), 'kapacitor-wide-'));
  const [port] = await freePorts(1);
  const [program, common] = options[`${side}-cmd`].split(' -config ');
  const config = join(scratch, 'kapacitor.conf');
  writeFileSync(
    config,
    `${readFileSync(common.replaceAll("'", ''), 'utf8')}\n${one.config?.({ standIn, port }) ?? ''}\n`,
  );
  const server = new Server(side, options[side], `${influx} ${program} -config '${config}'`);
  const folder = join(scratch, 'files');
  mkdirSync(folder);
  try {
    await server.start(scratch);
    const subject = subjectOf(server, options[`${side}-client`], await server.conn(), scratch);
    const measured = [];
    for (const scale of [...warmUpScales.slice(0, one.isProgram ? 1 : undefined), ...scales]) {
      const work = await one.prepare({ subject, scale, seed, standIn, folder, port });
      await rest(server.pid, one.isProgram ? programRestMs : undefined);
      resetPeak(server.pid);
      const startMs = subject.cpuMs();
      await work.perform();
      if (!one.isProgram) await subject.rest();
      const figures = work.figures?.() ?? { cpuMs: subject.cpuMs() - startMs, peakMiB: memMiB(server.pid, 'VmHWM') };
      measured.push({ figures, result: await work.result() });
    }
    return measured.slice(-scales.length);
  } catch (error) {
    throw new Error(`${server.name}: ${error.message}`, { cause: error });
  } finally {
    await server.stop();
    rmSync(scratch, { recursive: true, force: true });
  }
}

async function outcomeOf(one, standIn) {
  const outcome = { name: one.name, ours: [], original: [] };
  try {
    const mine = await measure(one, ours, standIn);
    outcome.ours = mine.map(({ figures }) => figures);
    if (original === undefined || one.isOursOnly) return outcome;

    const theirs = await measure(one, original, standIn);
    outcome.original = theirs.map(({ figures }) => figures);
    const isSame = mine.every(({ result }, size) => isDeepStrictEqual(result, theirs[size].result));
    return isSame ? outcome : { ...outcome, problem: 'the results differ', results: [mine, theirs] };
  } catch (error) {
    return { ...outcome, problem: error.message };
  }
}

const cases = [
  ...inputCases,
  ...socketCases,
  ...nodeCases,
  ...queryCases,
  ...listingCases,
  ...functionCases,
  ...commandCases,
];
const standIn = await startStandIn();
const outcomes = [];
for (const one of cases.filter(({ name }) => only.test(name))) {
  outcomes.push(await outcomeOf(one, standIn.url));
  console.error(rowOf(outcomes.at(-1)));
}
standIn.close();
outcomes.push(...(await screenOutcomes(only, scales, seed)));

console.log(`\nThe seed is ${seed}.\n\n${tableOf(outcomes)}`);
if (options.json !== undefined) writeFileSync(options.json, JSON.stringify({ seed, outcomes }));
process.exitCode = outcomes.some(({ problem }) => problem !== undefined) ? 1 : 0;
