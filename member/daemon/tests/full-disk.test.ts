/** Tests a member whose data folder is on a 2 MB file system. The test fills the disk and then frees up space. */
import { spawn, spawnSync } from 'node:child_process';
import { closeSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const canMount = process.getuid?.() === 0 && spawnSync('unshare', ['-m', 'true']).status === 0;
/** A small task could still be saved, in the free pages inside the store's file. */
const largeTask = {
  id: 'x',
  type: 'stream',
  script: `// ${'x'.repeat(60_000)}\nstream\n    |from()\n`,
  dbrps: [{ db: 'd', rp: 'r' }],
};

/**
 * Starts a member on a small file system. Only the member can see that file system, so the test accesses the data
 * folder through the member's /proc entry.
 */
async function startOnSmallDisk() {
  const folder = await members.folder();
  const data = join(folder.dir, 'data');
  const mounted = 'mount -t tmpfs -o size=2m none "$0" && exec "$@"';
  const run = [process.execPath, members.program, '-config', folder.config];
  const child = spawn('unshare', ['-m', 'sh', '-c', mounted, data, ...run], { stdio: ['ignore', 'ignore', 'pipe'] });
  let log = '';
  child.stderr.on('data', (chunk) => (log += String(chunk)));
  const exited = new Promise<number | null>((resolve) => child.once('exit', resolve));
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await exited;
  });
  await until(async () => (await folder.api.ask('GET', '/ping').catch(() => undefined))?.status === 204);
  return { folder, data: `/proc/${child.pid}/root${data}`, log: () => log, child, exited };
}

function fill(path: string): void {
  const file = openSync(path, 'w');
  try {
    for (;;) writeSync(file, Buffer.alloc(4096));
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ENOSPC')) throw error;
  } finally {
    closeSync(file);
  }
}

test.runIf(canMount)(
  'a member on a full disk still alerts, reports the problem, and saves everything once there is space',
  async () => {
    const { folder, data, log, child, exited } = await startOnSmallDisk();
    const { api } = folder;
    const alerts = join(folder.dir, 'alerts.log');
    const script = `stream\n    |from()\n    |alert()\n        .id('{{ index .Tags "host" }}')\n        .crit(lambda: "v" > 0)\n        .log('${alerts}')\n`;
    await api.define({ id: 't', type: 'stream', script });
    fill(join(data, 'fill'));
    const warnings = async (): Promise<unknown> => (await api.get('/cluster'))['warnings'];
    const health = async (): Promise<unknown> => {
      const response = await fetch(api.url.replace('/kapacitor/v1', '/health'));
      return [response.status, JSON.stringify(await response.json()).includes('No space left on device')];
    };
    let hosts = 0;
    await until(async () => {
      for (let i = 0; i < 50; i++) await api.write(`m,host=h${++hosts} v=1`);
      return JSON.stringify(await warnings()).includes('Alerts continue');
    });
    expect(await health()).toEqual([503, true]);
    await api.write('m,host=last v=1');
    await until(() => readFileSync(alerts, 'utf8').includes('"id":"last"'));
    const refused = await api.ask('POST', '/tasks', largeTask);
    expect([refused.status, refused.text]).toEqual([500, expect.stringContaining('No space left on device')]);

    rmSync(join(data, 'fill'));
    await until(async () => JSON.stringify(await warnings()) === '[]');
    expect(await health()).toEqual([200, false]);
    expect(log()).toContain('saving works again; all changes are saved');
    await api.define({ id: 'x', type: 'stream', script });
    child.kill('SIGTERM');
    expect(await exited).toBe(0);
  },
);

test.runIf(canMount)('a member on a full disk refuses changes that it could not save, and stops cleanly', async () => {
  const { folder, data, child, exited } = await startOnSmallDisk();
  fill(join(data, 'fill'));
  const handler = { id: 'h', kind: 'log', options: { path: '/tmp/alerts.log' } };
  for (const [path, body] of [
    ['/alerts/topics/t/handlers', handler],
    ['/cluster/members', { rpc: '127.0.0.1:1' }],
  ] as const) {
    const refused = await folder.api.ask('POST', path, body);
    expect([refused.status, refused.text]).toEqual([500, expect.stringContaining('No space left on device')]);
  }
  expect(await folder.api.get('/alerts/topics/t/handlers')).toMatchObject({ handlers: [] });
  expect((await folder.api.ask('POST', '/tasks', largeTask)).status).toBe(500);
  child.kill('SIGTERM');
  expect(await exited).toBe(0);
});

test.runIf(canMount)('a member on a full disk joins a cluster only once it can save its membership', async () => {
  const { folder, data } = await startOnSmallDisk();
  const { api } = await members.startNew();
  const [{ rpc }] = (await folder.api.get('/cluster'))['members'];
  fill(join(data, 'fill'));
  const refused = await api.ask('POST', '/cluster/members', { rpc });
  expect([refused.status, refused.text]).toEqual([409, expect.stringContaining('free some disk space there')]);
  expect(await folder.api.get('/cluster')).toMatchObject({ state: 'uninitialized' });
  expect((await api.get('/cluster'))['members']).toHaveLength(1);

  rmSync(join(data, 'fill'));
  await until(async () => JSON.stringify((await folder.api.get('/cluster'))['warnings']) === '[]');
  await api.ask('POST', '/cluster/members', { rpc });
  expect(await folder.api.get('/cluster')).toMatchObject({ state: 'initialized' });
});
