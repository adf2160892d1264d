/** Two sets of two real members each get a part of the hosts, as in the guide on sizing. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openReceiver } from '../testing/hosts-and-racks.ts';
import { root } from '../testing/member-process.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const eventually = (read: () => unknown) => expect.poll(read, { timeout: 90_000, interval: 200 });
const hostSilent = readFileSync(join(root, 'resources/rules/tasks/host_silent.tick'), 'utf8')
  .replace(/^dbrp .*$/m, '')
  .replace(/var hold = .*/, 'var hold = 7s');
const load = `stream|from().measurement('system').groupBy('host')|alert().id('load:{{ index .Tags "host" }}')
  .crit(lambda: "load1" > 5).stateChangesOnly().topic('infra')`;

async function twoSets() {
  const folders = await Promise.all([0, 1, 2, 3].map(() => members.folder('[alert]\ndelay-per-member = "2s"')));
  const [a1, a2, b1, b2] = folders.map(({ ports }) => `127.0.0.1:${ports.api}`);
  const environment = { KAPACITOR_CLUSTER_HOST_SETS: `${a1} ${a2},${b1} ${b2}` };
  const processes = await Promise.all(folders.map((folder) => members.start(folder, [], environment)));
  const apis = folders.map(({ api }) => api);
  for (const { ports } of folders.slice(1)) await apis[0].post('/cluster/members', { rpc: `127.0.0.1:${ports.rpc}` });
  const { url, told } = await openReceiver();
  await apis[0].post('/alerts/topics/infra/handlers', { id: 'rx', kind: 'post', options: { url: `${url}/cluster` } });
  for (const api of apis) {
    await api.define({ id: 'host_silent', script: hostSilent });
    await api.define({ id: 'load', script: load });
    await api.shows('/alerts/topics/infra/handlers', /"rx"/);
  }
  const hosts = { a: { set: 0, load: 0 }, b: { set: 1, load: 0 }, moved: { set: 0, load: 0 } };
  const writing = apis.map(() => Promise.resolve());
  const timer = setInterval(() => {
    const time = `${Date.now()}000000`;
    for (const [index, api] of apis.entries()) {
      const own = Object.entries(hosts).filter(([, { set }]) => set === index >> 1);
      const lines = own.map(([name, host]) => `system,host=${name} load1=${host.load} ${time}`).join('\n');
      // Writes to a crashed member fail.
      writing[index] = writing[index].then(() => api.write(lines)).catch(() => undefined);
    }
  }, 250);
  onTestFinished(() => clearInterval(timer));
  return { apis, processes, hosts, heard: () => told['/cluster'] };
}

test('each change arrives once despite a moved host and a crash in each set, and a lost set is reported', async () => {
  const { apis, processes, hosts, heard } = await twoSets();
  const expected: string[] = [];
  const hears = (change: string) => {
    expected.push(change);
    return eventually(heard).toEqual(expected);
  };
  const warnings = async () => (await apis[1].get('/cluster')).warnings?.join() ?? '';
  for (const name of ['a', 'b', 'moved']) {
    hosts[name].load = 9;
    await hears(`load:${name} CRITICAL`);
  }
  hosts.moved.set = 1;
  // By then the first set has missed the moved host for longer than `hold`.
  await eventually(
    async () => (await apis[3].get('/tasks/load')).stats['node-stats'].stream0.collected,
  ).toBeGreaterThan(100);

  await Promise.all([0, 2].map((index) => processes[index].end('SIGKILL')));
  for (const name of ['a', 'b', 'moved']) {
    hosts[name].load = 0;
    await hears(`load:${name} OK`);
  }
  hosts.moved.set = -1;
  await hears('host_silent:moved CRITICAL');
  hosts.moved.set = 1;
  await hears('host_silent:moved OK');
  expect(await warnings()).not.toMatch(/nobody watches|host-sets|gets no data/);

  await processes[3].end('SIGKILL');
  await eventually(warnings).toContain('nobody watches the hosts of the set');
}, 300_000);

test('if a whole set gets no data, its hosts are reported as silent', async () => {
  const { hosts, heard } = await twoSets();
  hosts.b.load = 9;
  await eventually(heard).toEqual(['load:b CRITICAL']);
  hosts.b.set = -1;
  await eventually(heard).toHaveLength(2);
  expect(heard()).toEqual(['load:b CRITICAL', 'host_silent:b CRITICAL']);
}, 300_000);
