/**
 * Runs the lab without the UI. The lab must start, and leave nothing behind no matter how it
 * exits.
 */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { expect, test } from '@playwright/test';
import { until } from '../member/io/testing/until.ts';
import { removeHome, startHost } from './fixtures/app-host.ts';
import { fault, run, startLab, type LabProcess } from './fixtures/lab-process.ts';
import { clusterView } from './fixtures/member-api.ts';
import { allFree } from './fixtures/ports.ts';
import { descendants, isRunning } from './fixtures/processes.ts';
import { reportTime } from './fixtures/timing.ts';

const portsOf = (lab: LabProcess): number[] =>
  lab.ready.members.flatMap(({ api, rpc, gossip }) =>
    [api, rpc, gossip].map((address) => Number(address.split(':').at(-1))),
  );

test('up is ready with three initialized members that list three alive; down leaves no process and no port', async () => {
  const lab = await startLab(['--data', 'generator']);
  try {
    reportTime('the lab is ready', lab.readyMs, 10_000);
    for (const { api } of lab.ready.members) {
      const { state, members } = await clusterView(api);
      expect([state, members.map(({ status }) => status)]).toEqual(['initialized', ['alive', 'alive', 'alive']]);
    }
    const processes = [...descendants(lab.process.pid ?? 0), lab.process.pid ?? 0];
    expect(processes.length).toBeGreaterThanOrEqual(5);
    const status = await run('lab/kapacitor-lab.js', ['status', '--dir', lab.dir, '--json']);
    expect(status.code).toBe(0);
    const down = await run('lab/kapacitor-lab.js', ['down', '--dir', lab.dir]);
    expect(down).toMatchObject({ code: 0, stderr: '' });
    await until(
      () => processes.every((pid) => !isRunning(pid)),
      30_000,
      () => `still running: ${processes.filter(isRunning).join()}`,
    );
    // The lab's last output may arrive after its process has exited.
    await lab.line(({ event }) => event === 'stopped', 30_000);
    expect(lab.lines.at(-1)?.event).toBe('stopped');
    await allFree(portsOf(lab));
  } finally {
    await lab.stop();
  }
});

for (const data of ['generator', 'spawn'] as const) {
  test(`after SIGKILL of the lab process nothing is left, with one member frozen and data from ${data}`, async () => {
    test.skip(
      data === 'spawn' && process.env['INFLUXD'] === undefined && !onPath('influxd'),
      'needs influxd (apt-get install -y influxdb)',
    );
    const lab = await startLab(['--data', data]);
    try {
      const processes = descendants(lab.process.pid ?? 0);
      expect((await fault(lab, 'freeze', 'kapacitor-2')).code).toBe(0);
      lab.process.kill('SIGKILL');
      await until(
        () => processes.every((pid) => !isRunning(pid)),
        30_000,
        () => `still running: ${processes.filter(isRunning).join()}`,
      );
      await allFree(portsOf(lab));
    } finally {
      await lab.stop();
    }
  });
}

test('SIGKILL of the start program ends the browser host', async () => {
  const app = await startHost('browser');
  try {
    const processes = descendants(app.pid);
    expect(processes).not.toEqual([]);
    process.kill(app.pid, 'SIGKILL');
    await until(
      () => processes.every((pid) => !isRunning(pid)),
      30_000,
      () => `still running: ${processes.filter(isRunning).join()}`,
    );
  } finally {
    await app.close();
    removeHome(app.home);
  }
});

test("if other programs use all of a lab's ports, it starts again on new ones with the same cluster", async () => {
  const first = await startLab(['--data', 'none']);
  const before = first.ready;
  await run('lab/kapacitor-lab.js', ['down', '--dir', first.dir]);
  const others = portsOf(first).map((port) => createServer().listen(port, '127.0.0.1'));
  await Promise.all(others.map((server) => once(server, 'listening')));
  const again = await startLab(['--data', 'none', '--dir', first.dir]);
  try {
    expect(again.ready.clusterId).toBe(before.clusterId);
    expect(again.ready.members.map(({ id }) => id)).toEqual(before.members.map(({ id }) => id));
    expect(portsOf(again).filter((port) => portsOf(first).includes(port))).toEqual([]);
  } finally {
    await again.stop();
    for (const server of others) server.close();
  }
});

test('a restarted lab has the same ports, members and cluster', async () => {
  const first = await startLab(['--data', 'none']);
  const before = first.ready;
  await run('lab/kapacitor-lab.js', ['down', '--dir', first.dir]);
  const again = await startLab(['--data', 'none', '--dir', first.dir]);
  try {
    expect(again.ready.clusterId).toBe(before.clusterId);
    expect(again.ready.members.map(({ id, api, rpc, gossip }) => [id, api, rpc, gossip])).toEqual(
      before.members.map(({ id, api, rpc, gossip }) => [id, api, rpc, gossip]),
    );
  } finally {
    await again.stop();
    await first.stop();
  }
});

function onPath(name: string): boolean {
  return (process.env['PATH'] ?? '').split(':').some((folder) => existsSync(`${folder}/${name}`));
}
