/** All three machines are replaced under traffic. A standalone member gets the same data, and says what is right. */
import { expect, test, vi } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { hostsTask, openReceiver, setUpAlerts } from '../testing/hosts-and-racks.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

async function machine() {
  const started = await members.startNew('[alert]\nredundancy = 2\ndelay-per-member = "2s"\n');
  await started.api.define(hostsTask);
  return started;
}

async function acceptedChanges(api): Promise<string[]> {
  const changes: string[] = [];
  for (let before = ''; before !== null;) {
    const page = await api.get(`/alerts/history?outcome=accepted&before=${before}`);
    expect(page['complete-from']).toBeUndefined();
    const isSent = ({ kind, outcome }) => kind === 'post' && outcome === 'accepted';
    const isUpdate = (entry) => entry.id.startsWith('hosts:') && entry.level === entry['previous-level'];
    changes.push(
      ...page.entries
        .filter((entry) => !isUpdate(entry))
        .filter(({ handlers }) => handlers.some(isSent))
        .map(({ id, level }) => `${id} ${level}`),
    );
    before = page.next;
  }
  return changes.sort();
}

test('the receiver hears what a standalone member says, and the history is whole', { timeout: 300_000 }, async () => {
  const receiver = await openReceiver();
  const { told } = receiver;
  const [alone, ...all] = [await machine(), await machine(), await machine(), await machine()];
  for (const { member } of all.slice(1)) await all[0].api.post('/cluster/members', { rpc: member.listening.rpc });
  const silences = [
    await setUpAlerts(alone.api, `${receiver.url}/alone`),
    await setUpAlerts(all[0].api, `${receiver.url}/cluster`),
  ];
  for (const { api } of all)
    await until(
      () => api.get('/alerts/silences'),
      (list) => list.silences.length === 1,
    );

  const values = { 'grouped,rack=r1': 1, 'silenced,rack=r1': 1, 'flapping,rack=r2': 0 };
  let second = Math.floor(Date.now() / 1000) - 300;
  const write = async (changes = {}) => {
    Object.assign(values, changes, { 'flapping,rack=r2': second % 2 });
    const lines = Object.entries(values).map(([tags, value]) => `m,host=${tags} v=${value} ${second}000000000`);
    second++;
    await Promise.all([alone, ...all].map(({ api }) => api.write(lines.join('\n'))));
  };
  const bothHave = (line: string) =>
    until(() => Object.values(told).every((lines) => lines.includes(line)), Boolean, 120_000);
  await write();
  await bothHave('hosts:g:rack=r1 CRITICAL');

  receiver.isDown = true;
  for (let round = 0; round < 3; round++) {
    const fresh = await machine();
    all.push(fresh);
    await write();
    await all[1].api.post('/cluster/members', { rpc: fresh.member.listening.rpc });
    const readiness = async () => (await fetch(new URL('/ready', fresh.api.url))).json();
    await until(readiness, ({ status }) => status === 'pass', 60_000);
    await write();
    const old = all.shift();
    await fresh.api.delete(`/cluster/members/${old.member.listening.memberId}`);
    await old.member.end('SIGTERM');
    await write(round === 1 ? { 'grouped,rack=r1': 0 } : {});
  }
  receiver.isDown = false;
  await bothHave('grouped OK');
  for (const [index, { api }] of [alone, all[0]].entries()) await api.delete(`/alerts/silences/${silences[index]}`);
  await bothHave('silenced CRITICAL');
  expect(told['/cluster']).not.toContain('hosts:g:rack=r1 OK');
  await write({ 'silenced,rack=r1': 0 });
  await bothHave('hosts:g:rack=r1 OK');

  const byId = (lines) => lines.toSorted((a, b) => a.split(' ')[0].localeCompare(b.split(' ')[0]));
  // A handler may wait for 30 s before it tries again.
  const lists = () => [byId(told['/cluster']), byId(told['/alone'])];
  await vi.waitFor(() => expect(lists()[0]).toEqual(lists()[1]), 60_000);
  for (const { api } of all) await expect.poll(() => acceptedChanges(api)).toEqual(told['/cluster'].toSorted());
});
