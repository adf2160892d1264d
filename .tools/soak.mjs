// Runs the built member for a long time under a normal load and watches its memory.
//
//   npm run soak -- [--minutes 40] [--warm-up 10] [--rate 20000] [--tasks 50] [--hosts 100] [--peer] [--json FILE]
//
// With `--peer`, a second member without tasks makes the first one part of a cluster.
// Beside the tasks, the ready-made rules watch a fleet of full Telegraf hosts. With `--tasks 0`, only the fleet runs.
//
// Passes if, after the warm-up, resident memory grows by less than 1 MB per 10 minutes, no task or node reports
// an error, and every task has counted every written point. Linux only, because it reads /proc.
//
// If memory swings, look for objects that survive minor collections and are dropped soon afterwards, because only full
// collections free them. The inspector's `HeapProfiler.startSampling` with `includeObjectsCollectedByMajorGC` finds them.
import { Agent, createServer, request as httpRequest } from 'node:http';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setTimeout as after } from 'node:timers/promises';
import { tsImport } from 'tsx/esm/api';
import { rng } from './bench/data.mjs';
import { startMember } from './member.mjs';

const { Fleet } = await tsImport('./bench/fleet.ts', import.meta.url);

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
const args = process.argv.slice(2);
const option = (name, otherwise) => {
  const at = args.indexOf(`--${name}`);
  return at < 0 ? otherwise : args[at + 1];
};
const minutes = Number(option('minutes', 40));
const warmUp = Number(option('warm-up', Math.min(10, minutes / 4)));
const taskCount = Number(option('tasks', 50));
const rate = taskCount === 0 ? 0 : Number(option('rate', 20_000));
const fleetHosts = Number(option('hosts', 100));
const jsonFile = option('json', null);

const fleet = new Fleet({ isFull: true, writer: 'telegraf', random: rng(1) });
const rules = fleetHosts === 0 ? [] : fleet.rules(join(root, 'resources/rules/tasks'));
const hosts = 100;
const ticksPerSecond = 20;
const limitMbPer10Minutes = 1;
// The history takes more memory until it is full. One of this size fills during the warm-up.
const historyMb = 20;

// One script per common use case. They are assigned to tasks round-robin.
const cpu = `var cpu = stream|from().measurement('cpu').groupBy('host')`;
const scripts = (post) => [
  `${cpu}\ncpu|alert().id('{{ .TaskName }}/{{ index .Tags "host" }}').crit(lambda: "usage" > 99.0).stateChangesOnly().post('${post}')`,
  `${cpu}\ncpu|where(lambda: "usage" > 10.0)|eval(lambda: "usage" / 100.0, lambda: 100.0 - "usage").as('share', 'idle').keep()|httpOut('last')`,
  `${cpu}\ncpu|window().period(10s).every(5s)|mean('usage').as('mean')|httpOut('mean')`,
  `${cpu}\ncpu|window().period(30s).every(10s)|percentile('usage', 95.0).as('p95')|alert().crit(lambda: "p95" > 101.0)`,
  `${cpu}\nvar mem = stream|from().measurement('mem').groupBy('host')\ncpu|join(mem).as('cpu', 'mem').tolerance(100ms)|eval(lambda: "cpu.usage" * "mem.used").as('product')|httpOut('product')`,
  `${cpu}\ncpu|derivative('usage').unit(1s)|stateDuration(lambda: "usage" > 0.0).unit(1s)|httpOut('state')`,
  `${cpu}\ncpu|changeDetect('state')|deadman(0.0, 10s)`,
  `${cpu}\nvar slow = cpu|sample(100)\nvar seldom = cpu|where(lambda: "usage" > 99.5)\nslow|union(seldom)|stateCount(lambda: "usage" > 50.0)|httpOut('union')`,
  `stream|from().measurement('cpu')|groupBy('region')|window().period(5s).every(5s).align()|count('usage').as('n')|log().level('DEBUG')`,
  `${cpu}\ncpu|eval(lambda: string("state"), lambda: sigma("usage")).as('text', 'sigma')|alert().warn(lambda: "sigma" > 40.0).noRecoveries().topic('soak')`,
];

const folder = mkdtempSync(join(tmpdir(), 'kapacitor-soak-'));
const sink = createServer((request, response) => {
  request.resume().on('end', () => {
    delivered += 1;
    response.writeHead(204).end();
  });
});
let delivered = 0;
await new Promise((ready) => sink.listen(0, '127.0.0.1', ready));
const post = `http://127.0.0.1:${sink.address().port}/`;

const program = join(root, 'dist/member/kapacitord.js');
const member = await startMember(folder, [program], {
  KAPACITOR_ALERT_HISTORY_SIZE_MB: String(historyMb),
});
const failures = [];
let peer;
try {
  if (args.includes('--peer')) peer = await addPeer();
  const scriptsNow = scripts(post);
  for (let n = 0; n < taskCount; n += 1) {
    const id = `soak-${String(n).padStart(2, '0')}`;
    const script = scriptsNow[n % scriptsNow.length];
    await member.ask('POST', 'tasks', {
      id,
      type: 'stream',
      dbrps: [{ db: 'soak', rp: 'autogen' }],
      script,
      status: 'enabled',
    });
  }
  for (const { id, script } of rules)
    await member.ask('POST', 'tasks', { id, script, dbrps: [{ db: 'telegraf', rp: 'autogen' }], status: 'enabled' });
  const [{ written, samples }, reports] = await Promise.all([load(), runFleet()]);
  const report = await judge(written, reports, samples);
  console.log(JSON.stringify(report, null, 2));
  if (jsonFile !== null) writeFileSync(jsonFile, `${JSON.stringify({ ...report, samples }, null, 1)}\n`);
} finally {
  for (const running of [member, peer]) {
    running?.process.kill('SIGTERM');
    await running?.ended;
  }
  sink.close();
  rmSync(folder, { recursive: true, force: true });
}
for (const failure of failures) console.error(`soak: ${failure}`);
process.exitCode = failures.length === 0 ? 0 : 1;

async function addPeer() {
  const peerFolder = join(folder, 'peer');
  mkdirSync(peerFolder);
  const started = await startMember(peerFolder, [program]);

  const { members } = await started.ask('GET', 'cluster');
  await member.ask('POST', 'cluster/members', { rpc: members[0].rpc });
  return started;
}

/**
 * Writes `rate` points per second in evenly spaced requests of equal size. Samples memory and CPU every second, which
 * gives several samples between garbage collections.
 */
async function load() {
  const perTick = Math.round(rate / ticksPerSecond);
  const ticks = Math.round(minutes * 60 * ticksPerSecond);
  const samples = [];
  const begun = Date.now();
  let written = 0;
  for (let tick = 0; tick < ticks; tick += 1) {
    const due = begun + (tick * 1000) / ticksPerSecond;
    const late = Date.now() - due;
    if (late < 0) await after(-late);
    if (perTick > 0) await member.ask('POST', 'write?db=soak&rp=autogen', bodyAt(due, written, perTick));
    written += perTick;
    if (tick % ticksPerSecond === 0) samples.push(sampleAt(tick / ticksPerSecond, Date.now() - due));
  }
  return { written, samples };
}

/** The hosts' reports are spread evenly over the interval. Returns how many the member has accepted. */
async function runFleet() {
  const intervalMs = 1000 * fleet.intervalSeconds;
  const agents = Array.from({ length: fleetHosts }, () => new Agent({ keepAlive: true, maxSockets: 1 }));
  const rounds = Math.ceil((minutes * 60_000) / intervalMs);
  const begun = Date.now();
  const latest = [];
  const refusals = [];
  for (let round = 0; round < rounds; round += 1) {
    const bodyOf = fleet.round(Math.floor((begun + round * intervalMs) / 1000));
    for (const [host, agent] of agents.entries()) {
      await after(Math.max(0, begun + (round + host / fleetHosts) * intervalMs - Date.now()));
      latest[host] = sendReport(agent, bodyOf(host)).then((status) => status === 204 || refusals.push(status));
    }
  }
  await Promise.all(latest);
  for (const agent of agents) agent.destroy();
  if (refusals.length > 0) failures.push(`${refusals.length} of the fleet's writes failed, first: ${refusals[0]}`);
  return rounds * fleetHosts - refusals.length;
}

/** Resolves with the status, or with the connection's error. */
function sendReport(agent, body) {
  return new Promise((resolve) => {
    httpRequest(`${member.url}write?db=telegraf&rp=autogen`, { method: 'POST', agent, headers: fleet.headers })
      .on('response', (response) => resolve(response.resume().statusCode))
      .on('error', resolve)
      .end(body);
  });
}

function bodyAt(timeMs, first, count) {
  const lines = [];
  for (let n = first; n < first + count; n += 1) {
    const host = (n >> 1) % hosts;
    const wave = 50 + 50 * Math.sin(n / 7919 + host);
    const at = `${Math.floor(timeMs)}${String(n % 1_000_000).padStart(6, '0')}`;
    const where = `host=h${host},region=r${host % 4}`;
    lines.push(
      n % 2 === 0
        ? `cpu,${where} usage=${wave.toFixed(3)},state="s${Math.floor(wave / 10)}",count=${n}i ${at}`
        : `mem,${where} used=${(100 - wave).toFixed(3)},free=${n}i ${at}`,
    );
  }
  return lines.join('\n');
}

function sampleAt(seconds, lateMs) {
  const status = readFileSync(`/proc/${member.process.pid}/status`, 'utf8');
  const stat = readFileSync(`/proc/${member.process.pid}/stat`, 'utf8').split(') ')[1].split(' ');
  const sample = {
    seconds,
    rssMb: Number(/VmRSS:\s+(\d+)/.exec(status)[1]) / 1024,
    cpuSeconds: (Number(stat[11]) + Number(stat[12])) / 100,
    mainThreadSeconds: Number.parseInt(readFileSync(`/proc/${member.process.pid}/schedstat`, 'utf8'), 10) / 1e9,
    lateMs: Math.round(lateMs),
    delivered,
  };
  if (seconds % 60 === 0) console.log(`${seconds / 60} min: ${sample.rssMb.toFixed(1)} MB, late ${sample.lateMs} ms`);
  return sample;
}

async function judge(written, reports, samples) {
  const { tasks } = await member.ask(
    'GET',
    'tasks?fields=script&fields=error&fields=stats&fields=executing&limit=1000',
  );
  const complain = (condition, words) => condition && failures.push(words);
  for (const { id, script, error, executing, stats } of tasks) {
    complain(error !== '' || !executing, `${id}: ${executing ? '' : 'not executing, '}error ${JSON.stringify(error)}`);
    const nodes = stats['node-stats'];
    // Half of the points are `cpu` and half are `mem`. Scripts that read `mem` also read `cpu`, so they receive all
    // points.
    const share = script.includes(`'mem'`) ? 1 : 0.5;
    const rule = rules.find((one) => one.id === id);
    const due = rule === undefined ? share * written : rule.points * reports;
    complain(nodes.stream0.collected !== due, `${id}: ${nodes.stream0.collected} of ${due} points counted`);
    for (const [node, counts] of Object.entries(nodes))
      complain((counts.errors ?? 0) !== 0, `${id}: ${node} counted ${counts.errors} errors`);
  }
  complain(tasks.length !== taskCount + rules.length, `${tasks.length} of ${taskCount + rules.length} tasks are there`);
  const errors = member.log().match(/^.*lvl=error.*$/gm) ?? [];
  complain(errors.length > 0, `the log has ${errors.length} errors, first: ${errors[0]}`);
  const warm = samples.filter(({ seconds }) => seconds >= warmUp * 60);
  const slope = slopeOf(warm.map(({ seconds, rssMb }) => [seconds / 600, rssMb]));
  complain(!(slope < limitMbPer10Minutes), `the resident set grew by ${slope.toFixed(2)} MB per 10 minutes`);
  const last = samples.at(-1);
  const [first = last] = warm;
  const perSecond = (figure) => (last[figure] - first[figure]) / (last.seconds - first.seconds);
  const [begun] = samples;
  const afterFirstReport = samples.find(({ seconds }) => seconds >= fleet.intervalSeconds) ?? last;
  const atStart = (figure) => (afterFirstReport[figure] - begun[figure]) / afterFirstReport.seconds;
  return {
    minutes,
    warmUpMinutes: warmUp,
    tasks: tasks.length,
    pointsPerSecond: rate,
    hosts: fleetHosts,
    reports,
    written,
    delivered,
    rssMb: { afterWarmUp: warm[0]?.rssMb, last: last.rssMb, highest: Math.max(...samples.map(({ rssMb }) => rssMb)) },
    slopeMbPer10Minutes: slope,
    cores: perSecond('cpuSeconds'),
    mainThread: perSecond('mainThreadSeconds'),
    firstReport: { cores: atStart('cpuSeconds'), mainThread: atStart('mainThreadSeconds') },
    storeMb: statSync(join(folder, 'kapacitor.db')).size / 1e6,
    failures,
  };
}

/** The least-squares slope. */
function slopeOf(points) {
  const mean = (index) => points.reduce((sum, point) => sum + point[index], 0) / points.length;
  const [meanX, meanY] = [mean(0), mean(1)];
  const over = points.reduce((sum, [x, y]) => sum + (x - meanX) * (y - meanY), 0);
  return over / points.reduce((sum, [x]) => sum + (x - meanX) ** 2, 0);
}
