// Workload L: starting, idling, 500 tasks, restarting and stopping. It also gives `many-tasks.ts` its server.
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { tsImport } from 'tsx/esm/api';
import { now, sleep } from './clock.mjs';
import { DBRP } from './data.mjs';
import { cpuClock, cpuSpan, memMiB } from './usage.mjs';

export async function lifecycle(server, dir, opts) {
  const out = {};
  if (server.cmd) out.coldStartMs = await server.start(dir);
  await sleep(3000);
  const c0 = cpuClock(server.pid);
  await sleep(20000);
  out.idleCpuMsPerSec = (cpuSpan(c0, cpuClock(server.pid)) * 1000) / 20;
  out.idleRssMiB = memMiB(server.pid, 'VmRSS');
  const N = 500;
  const t = now();
  for (let i = 0; i < N; i++) {
    const r = await server.api('POST', '/tasks', {
      id: `bench_l${i}`,
      type: 'stream',
      dbrps: DBRP,
      status: 'enabled',
      script: `stream\n    |from()\n        .measurement('l${i}')\n        .groupBy('host')\n    |window()\n        .period(1m)\n        .every(10s)\n    |mean('value')\n    |eval(lambda: "mean" * 100.0)\n        .as('pct')\n    |httpOut('out')\n`,
    });
    if (r.status !== 200) throw new Error(`define: ${r.status} ${JSON.stringify(r.json)}`);
  }
  out.define500Ms = now() - t;
  await sleep(1000);
  out.rss500MiB = memMiB(server.pid, 'VmRSS');
  const c1 = cpuClock(server.pid);
  await sleep(5000);
  out.cpu500MsPerSec = (cpuSpan(c1, cpuClock(server.pid)) * 1000) / 5;
  if (server.cmd) {
    out.stop500Ms = await server.stop();
    const again = now();
    out.start500PingMs = await server.start(dir);
    for (;;) {
      // until the task defined last runs again
      const r = await server.api('GET', `/tasks/bench_l${N - 1}?fields=executing`);
      if (r.json?.executing === true) break;
      if (now() - again > 60000) throw new Error('a task is not executing after the restart');
      await sleep(5);
    }
    out.start500ReadyMs = now() - again;
    await server.stop();
    const d2 = mkdtempSync(join(opts.scratch, 'bench-'));
    await server.start(d2);
    await sleep(500);
    out.stopEmptyMs = await server.stop();
    rmSync(d2, { recursive: true, force: true });
  } else for (let i = 0; i < N; i++) await server.api('DELETE', `/tasks/bench_l${i}`);
  return out;
}

export const withTasks =
  (count) =>
  async (server, dir, { collector, sink }) => {
    const { manyTasks } = await tsImport('./many-tasks.ts', import.meta.url);
    const { cmd } = server;
    if (!cmd) throw new Error('this workload needs a command that starts the server');
    // Statistics are on by default, and their cost grows with the tasks.
    server.cmd = `KAPACITOR_STATS_ENABLED=true ${cmd}`;
    await server.start(dir).finally(() => (server.cmd = cmd));
    const writer = await server.conn();
    const demand = (what, { status, json }) => {
      if (status >= 300) throw new Error(`${what}: ${status} ${JSON.stringify(json)}`);
    };
    const measured = {
      call: async (method, path, body) => demand(path, await server.api(method, path, body)),
      async write(lines) {
        const body = Buffer.from(lines);
        demand('write', await writer.send(server.head('POST', '/write?db=bench&rp=autogen', body.length), body));
      },
      cpuMeter() {
        const before = cpuClock(server.pid);
        return () => 1000 * cpuSpan(before, cpuClock(server.pid));
      },
      memoryMiB: () => memMiB(server.pid, 'VmRSS'),
    };
    sink.clear();
    const receiver = { url: `${collector}/storm`, count: () => sink.count('/storm') };
    const figures = await manyTasks(measured, count, receiver);
    writer.close();
    await server.stop();
    return figures;
  };
