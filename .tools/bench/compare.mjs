// Runs the same workloads on one or two servers that have the HTTP API of Kapacitor 1.5, taking turns. Linux only.
// README.md describes the arguments, the workloads and the figures.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { sleep } from './clock.mjs';
import { fmt, median } from './figures.mjs';
import { lifecycle, withTasks } from './lifecycle.mjs';
import { runOnce } from './run.mjs';
import { Server } from './server.mjs';
import { ALIAS, WORKLOADS } from './workloads.mjs';

/** These measure several stages, and not points per second. */
const STAGED = { L: lifecycle, T200: withTasks(200), T2000: withTasks(2000) };

const live = new Set();
for (const sig of ['SIGINT', 'SIGTERM'])
  process.once(sig, () => {
    stopAll();
    process.exit(130);
  });

function stopAll() {
  for (const s of live) s.child?.kill('SIGKILL');
}

async function main() {
  const flags = {};
  const argv = process.argv.slice(2);
  for (let i = 0; i < argv.length; i++) {
    if (!argv[i].startsWith('--')) {
      console.error(`unexpected ${argv[i]}`);
      process.exit(2);
    }
    const k = argv[i].slice(2);
    if (k === 'no-probe' || k === 'help') flags[k] = true;
    else flags[k] = argv[++i];
  }
  if (flags.help || !flags.a) {
    console.error(
      'usage: compare.mjs --a NAME=URL[,pid=N] [--b NAME=URL[,pid=N]] [--a-cmd CMD] [--b-cmd CMD] [--workload all|quick|W1,…|L] [--points N] [--runs R] [--connections C] [--rate PTS] [--json FILE] [--scratch DIR] [--collector-port P] [--no-probe] [--timeout S] [--silences N] [--rules DIR]',
    );
    process.exit(flags.help ? 0 : 2);
  }
  const servers = [new Server('a', flags.a, flags['a-cmd'])];
  if (flags.b) servers.push(new Server('b', flags.b, flags['b-cmd']));
  const runs = Number(flags.runs ?? 3),
    conns = Number(flags.connections ?? 2),
    rate = Number(flags.rate ?? 2000);
  const scratch = flags.scratch ?? tmpdir();
  const names = (flags.workload ?? 'all').split(',').flatMap((w) => ALIAS[w] ?? [w]);
  for (const n of names)
    if (!STAGED[n] && !WORKLOADS[n]) {
      console.error(`no workload ${n}`);
      process.exit(2);
    }

  const worker = new Worker(new URL('collector.mjs', import.meta.url), {
    workerData: { port: Number(flags['collector-port'] ?? 0) },
  });
  const got = new Map();
  const port = await new Promise((ok) =>
    worker.on('message', (m) => {
      if (m.port) return ok(m.port);
      for (const x of m) {
        if (!got.has(x.path)) got.set(x.path, []);
        got.get(x.path).push(x);
      }
    }),
  );
  const sink = { clear: () => got.clear(), count: (p) => got.get(p)?.length ?? 0, take: (p) => got.get(p) ?? [] };
  const collector = `http://127.0.0.1:${port}`;
  const report = {
    machine: { cpus: cpus().length, model: cpus()[0]?.model, node: process.version, load: loadavg() },
    servers: servers.map((s) => s.name),
    runs,
    connections: conns,
    workloads: {},
  };
  let failed = 0;

  console.log(
    `servers: ${servers.map((s) => `${s.label.toUpperCase()}=${s.name}`).join('  ')}   runs ${runs}, connections ${conns}, ${cpus().length} cores, load ${loadavg()[0].toFixed(2)}`,
  );
  console.log(
    'points/s counts points proven through the last node; ms are write-to-alert; cpu = server CPU seconds; kpts/cpu-s = thousand points per server CPU second\n',
  );
  const head = [
    'workload',
    'server',
    'points',
    'points/s',
    '(min..max)',
    'p50 ms',
    'p99 ms',
    'cpu s',
    'kpts/cpu-s',
    'peak MiB',
    'disk MB',
    'cli cpu',
  ];
  const widths = [9, 14, 8, 11, 19, 9, 9, 8, 11, 9, 8, 8];
  const line = (cells) =>
    console.log(cells.map((c, i) => (i < 2 ? String(c).padEnd(widths[i]) : String(c).padStart(widths[i]))).join(' '));

  for (const name of names) {
    const res = servers.map(() => []);
    const errs = servers.map(() => []);
    if (STAGED[name]) {
      for (let r = 0; r < Math.min(runs, 3); r++)
        for (const [i, s] of servers.entries()) {
          if (!s.cmd && r) continue;
          const dir = mkdtempSync(join(scratch, 'bench-'));
          live.add(s);
          try {
            res[i].push(await STAGED[name](s, dir, { scratch, collector, sink }));
          } catch (e) {
            errs[i].push(e.message);
            failed++;
            await s.stop();
          }
          rmSync(dir, { recursive: true, force: true });
        }
      console.log(`\n${name} (median)`);
      const keys = [...new Set(res.flat().flatMap((x) => Object.keys(x)))];
      const med = res.map((l) =>
        Object.fromEntries(
          keys.map((k) => [k, l.length ? median(l.map((x) => x[k]).filter((v) => v !== undefined)) : NaN]),
        ),
      );
      for (const k of keys)
        console.log(
          `  ${k.padEnd(18)} ${servers.map((s, i) => `${s.name} ${fmt(med[i][k], 1)}${res[i].length > 1 ? ` (${fmt(Math.min(...res[i].map((x) => x[k])), 1)}..${fmt(Math.max(...res[i].map((x) => x[k])), 1)})` : ''}`).join('   ')}${servers.length > 1 ? `   B/A ${fmt(med[1][k] / med[0][k], 2)}` : ''}`,
        );
      errs.forEach((l, i) => new Set(l).forEach((e) => console.log(`  ${servers[i].name} FAILED: ${e.slice(0, 300)}`)));
      report.workloads[name] = { median: med, all: res, errors: errs };
      continue;
    }
    const w = WORKLOADS[name];
    const points = Math.max(1, Math.round(Number(flags.points ?? w.points)));
    const warm = w.warm ?? Math.max(w.per, Math.round(points * 0.3));
    const opts = {
      points,
      warm: warm - (warm % w.per),
      lanes: Math.max(1, conns),
      per: w.per,
      rate,
      rulesFolder: flags.rules ?? join(import.meta.dirname, '../../resources/rules/tasks'),
      collector,
      probe: !flags['no-probe'],
      timeout: Number(flags.timeout ?? 90) * 1000,
      silences: Number(flags.silences ?? 0),
    };
    const data = w.make(opts);
    for (let r = 0; r < runs; r++)
      for (const [i, s] of servers.entries()) {
        // A B A B …
        let dir;
        live.add(s);
        try {
          if (s.cmd) {
            dir = mkdtempSync(join(scratch, 'bench-'));
            await s.start(dir);
          }
          sink.clear();
          res[i].push(await runOnce(s, data, opts, sink));
        } catch (e) {
          errs[i].push(e.message);
          failed++;
        }
        if (s.cmd) {
          await s.stop();
          if (dir) rmSync(dir, { recursive: true, force: true });
        }
        await sleep(200);
      }
    console.log(`${name}  ${w.title}`);
    if (name === names.find((n) => !STAGED[n])) line(head);
    const med = res.map((l) =>
      l.length ? Object.fromEntries(Object.keys(l[0]).map((k) => [k, median(l.map((x) => x[k]))])) : null,
    );
    med.forEach((m, i) => {
      if (m)
        line([
          name,
          servers[i].name,
          data.points ?? points,
          fmt(m.pointsPerSec, 0),
          `(${fmt(Math.min(...res[i].map((x) => x.pointsPerSec)), 0)}..${fmt(Math.max(...res[i].map((x) => x.pointsPerSec)), 0)})`,
          fmt(m.p50, 2),
          fmt(m.p99, 2),
          fmt(m.cpu, 2),
          fmt(m.pointsPerCpuSec / 1000, 1),
          fmt(m.rss, 0),
          fmt(m.disk, 2),
          fmt(m.clientCpu, 2),
        ]);
      for (const e of new Set(errs[i]))
        console.log(
          `          ${servers[i].name} FAILED (${errs[i].filter((x) => x === e).length} of ${runs}): ${e.slice(0, 300)}`,
        );
    });
    if (med.length > 1 && med[0] && med[1]) {
      const q = (k) => fmt(med[1][k] / med[0][k], 2);
      console.log(
        `          ratio B/A  points/s ${q('pointsPerSec')}  p50 ${q('p50')}  p99 ${q('p99')}  cpu ${q('cpu')}  points per cpu-s ${q('pointsPerCpuSec')}  peak rss ${q('rss')}`,
      );
    }
    report.workloads[name] = { title: w.title, points: data.points ?? points, median: med, all: res, errors: errs };
  }
  if (flags.json) writeFileSync(flags.json, JSON.stringify(report, null, 1));
  await worker.terminate();
  for (const s of servers) s.ctl?.close();
  process.exit(failed ? 1 : 0);
}

main().catch((e) => {
  console.error(e?.stack ?? e);
  stopAll();
  process.exit(2);
});
