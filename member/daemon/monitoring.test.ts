/** Tests the scripts in `resources/monitoring` that a cluster uses to monitor itself. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { standIn } from '../shell/autoscale/testing/stand-in.ts';
import { until } from '../shell/testing/until.ts';
import { hasInfluxd, startInfluxd } from './testing/influxd-process.ts';
import type { MemberApi } from './testing/member-api.ts';
import { influxSection } from './testing/member-process.ts';
import { useMembers } from './testing/use-members.ts';

const members = useMembers();
const statistics = { KAPACITOR_STATS_ENABLED: 'true', KAPACITOR_STATS_STATS_INTERVAL: '200ms' };

function define(api: MemberApi, name: string): Promise<void> {
  const script = readFileSync(join(import.meta.dirname, '../../resources/monitoring', `${name}.tick`), 'utf8');
  return api.define({ id: basename(name), script, dbrps: [] });
}

let api: MemberApi;
beforeAll(async () => {
  ({ api } = await members.startNew());
});

test.each([
  ['members', 'members,host=a,status=dead members=', 'members', 'CRITICAL'],
  ['late', 'alerts,host=a oldest_ms=3000', 'late alerts on a', 'CRITICAL'],
  ['handlers', 'handlers,host=a,kind=slack failures=', 'slack handlers on a', 'CRITICAL'],
  ['warnings', 'health,host=a warnings=', 'warnings of a', 'WARNING'],
])('%s raises an alert, and reports when the problem is over', async (name, point, event, level) => {
  await define(api, name);
  const levelIs = (wanted: string): Promise<string> =>
    api.shows(`/alerts/topics/cluster/events/${encodeURIComponent(event)}`, new RegExp(`"level": "${wanted}"`));
  const write = (value: number, second: number): Promise<void> =>
    api.write(`${point}${value}i ${second}000000000`, { db: '_kapacitor', rp: 'autogen' });
  await write(0, 1);
  await write(1, 2);
  expect(await levelIs(level)).toContain(event);
  await write(name === 'handlers' ? 1 : 0, 3);
  await write(name === 'handlers' ? 1 : 0, 63);
  expect(await levelIs('OK')).toContain(event);
});

test('backlog reports a receiver that stays down, and each alert that a handler gives up', async () => {
  await define(api, 'backlog');
  const write = (fields: string, second: number): Promise<void> =>
    api.write(`handler_backlogs,host=a,topic=cpu,handler=pager,kind=post ${fields} ${second}000000000`, {
      db: '_kapacitor',
      rp: 'autogen',
    });
  const levelIs = (what: string, wanted: string): Promise<string> =>
    api.shows(
      `/alerts/topics/cluster/events/${encodeURIComponent(`${what} of cpu:pager on a`)}`,
      new RegExp(`"level": "${wanted}"`),
    );
  await write('waiting=3i,oldest_ms=300001i,given_up=0i', 1);
  expect(await levelIs('backlog', 'CRITICAL')).toContain('3 alerts are waiting');
  await write('waiting=0i,oldest_ms=0i,given_up=3i', 2);
  await levelIs('backlog', 'OK');
  expect(await levelIs('lost alerts', 'CRITICAL')).toContain('3 since the member started');
});

test('on a healthy member, every script gets points and has no errors, so Health finds nothing wrong', async () => {
  const folder = await members.folder();
  await members.start(folder, [], statistics);
  await folder.api.post('/alerts/topics/cluster/handlers', {
    id: 'h',
    kind: 'log',
    options: { path: join(folder.dir, 'log') },
  });
  for (const name of ['backlog', 'handlers', 'late', 'members', 'warnings']) {
    await define(folder.api, name);
    const read = async () => (await folder.api.get(`/tasks/${name}`)).stats['node-stats'];
    const nodes = await until(read, ({ from1 }) => from1.emitted >= 2);
    expect(Object.entries(nodes).filter(([, { errors }]) => errors > 0)).toEqual([]);
    // Health takes the first count as the points that have arrived for the task's measurement.
    const selected = Object.entries(nodes).reduce(
      (sum, [node, { emitted }]) => sum + (node.startsWith('from') ? emitted : 0),
      0,
    );
    expect(nodes.stream0.collected).toBeLessThanOrEqual(4 * selected);
  }
});

test('the heartbeat reaches its receiver once a minute', async () => {
  const times: string[] = [];
  const receiver = await standIn(({ body }) => (times.push(JSON.parse(body).time), { body: '{}' }));
  onTestFinished(() => receiver.close());
  const { api: own } = await members.startNew();
  await own.post('/alerts/topics/heartbeat/handlers', { id: 'h', kind: 'post', options: { url: receiver.url } });
  await define(own, 'heartbeat/heartbeat');
  const lines = Array.from({ length: 13 }, (_, step) => `health,host=a warnings=0i ${60 + step * 10}000000000`);
  await own.write(lines.join('\n'), { db: '_kapacitor', rp: 'autogen' });
  await until(
    () => times,
    ({ length }) => length >= 3,
  );
  expect(times).toEqual([1, 2, 3].map((minute) => `1970-01-01T00:0${minute}:00Z`));
});

test('a member that has just started waits before reporting all members alive, since others may still consider it dead', async () => {
  const { api: started } = await members.startNew();
  await define(started, 'members');
  const write = (dead: number, second: number): Promise<void> =>
    started.write(`members,host=a,status=dead members=${dead}i ${second}000000000`, {
      db: '_kapacitor',
      rp: 'autogen',
    });
  const levelIs = (wanted: string): Promise<string> =>
    started.shows('/alerts/topics/cluster/events/members', new RegExp(`"level": "${wanted}"`));
  await write(1, 100);
  await levelIs('CRITICAL');
  // Disabling and re-enabling the task clears its state, just as restarting the member would.
  for (const status of ['disabled', 'enabled']) await started.patch('/tasks/members', { status });
  for (const second of [110, 160, 170]) await write(0, second);
  expect(await levelIs('OK')).toContain('1970-01-01T00:02:50Z');
});

test.runIf(hasInfluxd)("the figures from [stats] reach InfluxDB's database _kapacitor", async () => {
  const influxd = await startInfluxd();
  onTestFinished(() => influxd.dispose());
  const folder = await members.folder(influxSection([influxd.url], { 'kapacitor-hostname': '127.0.0.1' }));
  await members.start(folder, [], statistics);
  await define(folder.api, 'store');
  const shown = await until(
    () => influxd.query('SHOW MEASUREMENTS ON "_kapacitor"'),
    (text) => text.includes('"topics"') || text.includes('"runtime"'),
  );
  for (const measurement of ['alerts', 'members', 'kapacitor', 'ingress']) expect(shown).toContain(`"${measurement}"`);
  expect(await influxd.query('SHOW SUBSCRIPTIONS')).not.toContain('_kapacitor');
});
