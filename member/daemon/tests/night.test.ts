/** A bad night on three real members, with nobody watching. In the morning, the history must explain it (rule D42). */
import { rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { standIn } from '../../io/autoscale/testing/stand-in.ts';
import { until } from '../../io/testing/until.ts';
import { runCommand } from '../../cli/testing/run-command.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const rack = Array.from({ length: 40 }, (_, index) => `web-${index + 10}`);
const watching = (measurement, topic) =>
  `stream|from().measurement('${measurement}').groupBy('host', 'rack')|alert().id('{{ index .Tags "host" }}')
    .crit(lambda: "v" > 0).stateChangesOnly().topic('${topic}')`;

async function wholeHistory(api) {
  const entries = [];
  for (let before = ''; before !== null;) {
    const page = await api.get(`/alerts/history?before=${before}`);
    entries.push(...page.entries);
    before = page.next;
  }
  return entries;
}

/** The changes of level that the history says a service has answered, like `chat web-10 OK 200`. */
function answersIn(history): string[] {
  const statuses = { accepted: 200, refused: 400 };
  const isUpdate = (entry) => entry.id.startsWith('hosts:') && entry.level === entry['previous-level'];
  return history
    .filter((entry) => !isUpdate(entry))
    .flatMap(({ id, level, handlers }) =>
      (handlers ?? [])
        .filter(({ kind, outcome }) => kind === 'post' && outcome in statuses)
        .map(({ handler, outcome }) => `${handler} ${id} ${level} ${statuses[outcome]}`),
    );
}

async function startNight() {
  const logged: string[] = [];
  const pager = { isBroken: true };
  const receiver = await standIn(({ path, body }) => {
    const { id, level, previousLevel } = JSON.parse(body);
    const status = pager.isBroken && id === 'db-01' && path === '/pager' ? 400 : 200;
    // Only changes of level are compared. `sim/groups/history.test.ts` has a group's updates.
    if (level !== previousLevel) logged.push(`${path.slice(1)} ${id} ${level} ${status}`);
    return { status, body: status === 200 ? '' : 'invalid routing key' };
  });
  onTestFinished(() => receiver.close());
  const all = [];
  while (all.length < 3) all.push(await members.startNew('[alert]\nredundancy = 2\ndelay-per-member = "2s"\n'));
  const [{ api }] = all;
  for (const { member } of all.slice(1)) await api.post('/cluster/members', { rpc: member.listening.rpc });
  const post = (topic, id) =>
    api.post(`/alerts/topics/${topic}/handlers`, { id, kind: 'post', options: { url: `${receiver.url}/${id}` } });
  await Promise.all([post('hosts', 'chat'), post('pages', 'chat'), post('pages', 'pager')]);
  const options = { by: ['rack'], topic: 'pages', wait: '1s', interval: '2s' };
  await api.post('/alerts/topics/hosts/handlers', { id: 'racks', kind: 'group', options });
  for (const one of all) {
    await one.api.define({ id: 'down', script: watching('down', 'hosts') });
    await one.api.define({ id: 'disk', script: watching('disk', 'pages') });
  }
  let second = Math.floor(Date.now() / 1000) - 100;
  const write = (name, hosts, value) => {
    const lines = hosts.map((host) => `${name},host=${host},rack=r7 v=${value} ${second}000000000`).join('\n');
    second++;
    return Promise.all(all.map((one) => one.api.write(lines)));
  };
  const hasLogged = (line) => until(async () => logged.includes(line), Boolean);
  return { all, logged, pager, write, hasLogged };
}

test('a dead rack is one incident, and the history equals what the receivers have logged', async () => {
  const { all, logged, pager, write, hasLogged } = await startNight();
  const pages = () => logged.filter((line) => line.startsWith('pager') && !line.includes('db-01'));
  const silence = (
    await runCommand(all[0].api, 'silence add -tag host=web-17 -for 8h -reason new_disks -author ada')
  ).trim();
  for (const { api } of all)
    await until(
      () => api.get('/alerts/silences'),
      ({ silences }) => silences.length === 1,
    );

  await write('down', rack, 1);
  await write('disk', ['db-01'], 1);
  await hasLogged('pager db-01 CRITICAL 400');
  await until(
    async () => pages(),
    (lines) => lines.length === 1,
  );
  const paged = rack.filter((host) => host !== 'web-17');
  for (const [index, host] of paged.entries()) {
    if (index === 20) await killOwner(all, logged);
    expect(pages()).toHaveLength(1);
    await write('down', index === 30 ? [host, 'web-17'] : [host], 0);
    await hasLogged(`chat ${host} OK 200`);
  }
  await until(
    async () => pages(),
    (lines) => lines.length === 2,
  );
  expect(pages()).toEqual([expect.stringMatching(/r7 CRITICAL 200$/), expect.stringMatching(/r7 OK 200$/)]);

  for (const { api } of all) {
    await expect.poll(async () => answersIn(await wholeHistory(api)).sort()).toEqual(logged.toSorted());
    expect((await api.get('/alerts/history'))['not-asked']).toHaveLength(1);
    const failure = { handler: 'pager', error: expect.stringContaining('invalid routing key'), 'given-up': true };
    expect((await api.get('/alerts/firing')).alerts).toMatchObject([{ id: 'db-01', delivery: 'failing', failure }]);
  }
  const [{ api }] = all;
  const why = await runCommand(api, 'history -tag host=web-17 -since 12h');
  expect(why).toContain(`chat   held back by the silence ${silence} of ada: new disks`);
  expect(why).toContain(`ada made the silence ${silence} for host=web-17: new disks`);
  expect(why).not.toContain('accepted');
  expect(await runCommand(api, 'history -outcome refused')).toMatch(
    /db-01.*\n[^]*pager +refused: .*invalid routing key/,
  );

  pager.isBroken = false;
  await runCommand(api, 'send-again pages db-01 pager');
  await expect.poll(async () => (await api.get('/alerts/firing')).alerts[0].delivery).toBe('delivered');
  expect(logged.filter((line) => line.includes('db-01')).sort()).toEqual([
    'chat db-01 CRITICAL 200',
    'pager db-01 CRITICAL 200',
    'pager db-01 CRITICAL 400',
  ]);
});

/** Kills the member that has sent the hosts' alerts so far, and deletes its disk. */
async function killOwner(all, logged) {
  const { topics } = await all[0].api.get('/cluster/topics');
  const [{ id }] = topics.find(({ topic }) => topic === 'hosts').owners;
  const [victim] = all.splice(
    all.findIndex(({ member }) => member.listening.memberId === id),
    1,
  );
  // What a member has sent in its last moment is sent again. The simulator tests that.
  for (const { api } of all)
    await expect
      .poll(async () => {
        const isIdle = (await api.get('/cluster/topics')).topics.every(({ pending }) => pending === 0);
        const { events } = await api.get('/alerts/topics/hosts/events');
        return isIdle && events.filter(({ state }) => state.level === 'OK').length;
      })
      .toBe(logged.filter((line) => line.endsWith('OK 200')).length);
  await victim.member.end('SIGKILL');
  rmSync(victim.folder.dir, { recursive: true });
}
