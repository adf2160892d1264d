/**
 * Three members of a real release are upgraded under traffic, and go back as maintenance.md#upgrading says. A standalone member gets
 * the same data, and says what is right.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { hostsTask, openReceiver, setUpAlerts } from '../testing/hosts-and-racks.ts';
import { bundleRelease, isInHistory } from '../testing/released-member.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const releases = [
  { commit: 'f8fa8d6c', release: '0.10.0' },
  { commit: 'a2607310', release: '0.11.0' },
];
/** A handler may wait for 30 s before it tries again. */
const patienceMs = 120_000;

async function machine(program: string) {
  const folder = await members.folder('[alert]\ndelay-per-member = "3s"\n');
  let member = await members.startProgram(program, folder);
  let backup = new Uint8Array();
  await folder.api.define(hostsTask);
  const self = {
    api: folder.api,
    rpc: member.listening.rpc,
    isRunning: true,
    async backUp() {
      // The receiver has an alert before its sender has the answer. A backup from between would send the alert again.
      const topics = async () => (await folder.api.get('/cluster/topics')).topics;
      await until(topics, (all) => all.every(({ pending }) => pending === 0), patienceMs);
      backup = new Uint8Array(await (await fetch(`${folder.api.url}/storage/backup`)).arrayBuffer());
    },
    async stop() {
      self.isRunning = false;
      expect(await member.end('SIGTERM')).toBe(0);
    },
    restore() {
      const data = join(folder.dir, 'data');
      rmSync(data, { recursive: true });
      mkdirSync(data, { mode: 0o700 });
      writeFileSync(join(data, 'kapacitor.db'), backup);
    },
    async start(next: string) {
      member = await members.startProgram(next, folder);
      self.isRunning = true;
    },
    async ready() {
      const readiness = async () => (await fetch(new URL('/ready', folder.api.url))).json();
      await until(readiness, ({ status }) => status === 'pass', patienceMs);
    },
  };
  return self;
}

const byId = (lines) => lines.toSorted((a, b) => a.split(' ')[0].localeCompare(b.split(' ')[0]));

test.for(releases)('from $release and back, the receiver hears each change', { timeout: 600_000 }, async (old, t) => {
  t.skip(!isInHistory(old.commit), 'the git history is missing');
  const released = await bundleRelease(old.commit);
  onTestFinished(() => released.dispose());
  const receiver = await openReceiver();
  const { told } = receiver;
  const alone = await machine(members.program);
  const all = [await machine(released.program), await machine(released.program), await machine(released.program)];
  const [a, b, c] = all;
  for (const { rpc } of [b, c]) await a.api.post('/cluster/members', { rpc });
  const silences = [
    await setUpAlerts(alone.api, `${receiver.url}/alone`),
    await setUpAlerts(a.api, `${receiver.url}/cluster`),
  ];
  for (const { api } of all) await expect.poll(async () => (await api.get('/alerts/silences')).silences.length).toBe(1);

  const values = { 'grouped,rack=r1': 1, 'silenced,rack=r1': 1, 'flapping,rack=r2': 1 };
  let second = Math.floor(Date.now() / 1000) - 300;
  const write = async (changes = {}) => {
    Object.assign(values, { 'flapping,rack=r2': 1 - values['flapping,rack=r2'] }, changes);
    const lines = Object.entries(values).map(([tags, value]) => `m,host=${tags} v=${value} ${second}000000000`);
    second++;
    const running = [alone, ...all].filter(({ isRunning }) => isRunning);
    await Promise.all(running.map(({ api }) => api.write(lines.join('\n'))));
  };
  const bothAgreeOn = (line: string) =>
    vi.waitFor(() => {
      expect(told['/alone']).toContain(line);
      expect(byId(told['/cluster'])).toEqual(byId(told['/alone']));
    }, patienceMs);
  let marks = 0;
  /** A new host fails, so that the test can tell when both have sent everything. */
  const writeAndCompare = async (changes = {}) => {
    const host = `mark${++marks}`;
    await write({ ...changes, [`${host},rack=r2`]: 1 });
    await bothAgreeOn(`${host} CRITICAL`);
  };
  const change = async (one, program: string) => {
    await one.stop();
    await (receiver.isDown ? write() : writeAndCompare());
    if (program === released.program) one.restore();
    await one.start(program);
    await one.ready();
    await (receiver.isDown ? write() : writeAndCompare());
  };
  await write();
  await bothAgreeOn('hosts:g:rack=r1 CRITICAL');
  for (const one of all) await one.backUp();

  // Two members are upgraded with a backlog, and then the cluster stays mixed.
  receiver.isDown = true;
  await write();
  for (const one of [a, b]) await change(one, members.program);
  receiver.isDown = false;
  for (let round = 0; round < 10; round++) await writeAndCompare();
  const listed = (await a.api.get('/cluster')).members.map(({ release }) => release);
  expect(listed.filter((release) => release === old.release)).toHaveLength(1);

  // While a member still has the old release, another one goes back alone.
  await change(b, released.program);
  await writeAndCompare({ 'grouped,rack=r1': 0 });
  for (const one of [b, c]) await change(one, members.program);
  for (const [index, { api }] of [alone, a].entries()) await api.delete(`/alerts/silences/${silences[index]}`);
  await bothAgreeOn('silenced CRITICAL');
  expect(told['/cluster']).not.toContain('hosts:g:rack=r1 OK');
  await write({ 'silenced,rack=r1': 0, 'flapping,rack=r2': 0 });
  await bothAgreeOn('hosts:g:rack=r1 OK');

  // After the last upgrade, all go back together. They send again what has changed since the backups.
  for (const one of all) await one.stop();
  for (const one of all) one.restore();
  told['/cluster'] = [];
  await Promise.all(all.map((one) => one.start(released.program)));
  for (const one of all) await one.ready();
  await write();
  const stillOpen = Array.from({ length: marks }, (_, index) => `mark${index + 1} CRITICAL`);
  const expected = byId([...stillOpen, 'flapping CRITICAL', 'grouped OK', 'hosts:g:rack=r1 OK']);
  await vi.waitFor(() => expect(byId(told['/cluster'])).toEqual(expected), patienceMs);
});
