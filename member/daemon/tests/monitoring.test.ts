/** Tests the scripts in `resources/monitoring` that a cluster uses to monitor itself. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { standIn } from '../../io/autoscale/testing/stand-in.ts';
import { until } from '../../io/testing/until.ts';
import { hasInfluxd, startInfluxd } from '../testing/influxd-process.ts';
import type { MemberApi } from '../testing/member-api.ts';
import { influxSection } from '../testing/member-process.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const statistics = { KAPACITOR_STATS_ENABLED: 'true', KAPACITOR_STATS_STATS_INTERVAL: '200ms' };

function define(api: MemberApi, name: string): Promise<void> {
  const script = readFileSync(join(import.meta.dirname, '../../../resources/monitoring', `${name}.tick`), 'utf8');
  return api.define({ id: basename(name), script, dbrps: [] });
}

/** Members that run `problems.tick`, and what the receiver of the topic `cluster` is told. */
async function watched(count: number) {
  const folders = await Promise.all(Array.from({ length: count }, () => members.folder()));
  const running = await Promise.all(folders.map((folder) => members.start(folder, [], statistics)));
  const apis = folders.map(({ api }) => api);
  for (const { listening } of running.slice(1)) await apis[0].post('/cluster/members', { rpc: listening.rpc });
  const path = join(folders[0].dir, 'told.log');
  await apis[0].post('/alerts/topics/cluster/handlers', { id: 'h', kind: 'log', options: { path } });
  for (const api of apis) {
    await api.shows('/alerts/topics/cluster/handlers', /told\.log/);
    await define(api, 'problems');
  }
  const read = (): string[] =>
    (existsSync(path) ? readFileSync(path, 'utf8').split('\n').slice(0, -1) : [])
      .map((line) => JSON.parse(line))
      .map(({ level, message }) => `${level} ${message}`)
      // A member without a join secret warns of that until it is in a cluster.
      .filter((line) => !line.includes('join-secret'));
  const told = (least: number): Promise<string[]> => until(read, ({ length }) => length >= least);
  return { folders, running, apis, told };
}

/** Waits until the member has written its statistics this many more times. */
async function afterWrites(api: MemberApi, count: number): Promise<void> {
  const read = async (): Promise<number> =>
    Object.values((await api.get('/debug/vars')).kapacitor).find(
      ({ name, tags }) => name === 'ingress' && tags.measurement === 'health',
    )?.values.points_received ?? 0;
  const before = await read();
  await until(read, (now) => now >= before + count);
}

const broken = `stream|from().measurement('m')|alert().crit(lambda: "missing" > 0)`;
const points = Array.from({ length: 20 }, (_, second) => `m v=1 ${second + 1}000000000`).join('\n');

test('each cause is one alert that says what is wrong, however many members and topics it touches', async () => {
  const { folders, running, apis, told } = await watched(3);
  await running[2].end('SIGKILL');
  await told(1);
  await members.start(folders[2], [], statistics);
  await told(2);
  const pager = await standIn(() => ({ status: 400, body: 'bad key s3cr3t' }));
  onTestFinished(() => pager.close());
  for (const topic of ['cpu', 'disk']) {
    await apis[0].post(`/alerts/topics/${topic}/handlers`, {
      id: 'pager',
      kind: 'post',
      options: { url: `${pager.url}/s3cr3t` },
    });
    for (const api of apis) {
      await api.shows(`/alerts/topics/${topic}/handlers`, /pager/);
      await api.define({
        id: topic,
        script: `stream|from()|alert().crit(lambda: TRUE).stateChangesOnly().topic('${topic}')`,
      });
    }
  }
  for (const api of apis) await api.write('up v=1 1000000000');
  await told(3);
  await afterWrites(apis[2], 15);
  const address = new URL(apis[2].url).host;
  expect(await told(3)).toEqual([
    `CRITICAL the member ${address} is dead; start it, or remove it with kapacitorctl member remove`,
    `OK the member ${address} is no longer listed as dead`,
    expect.stringMatching(
      /^CRITICAL the post handler pager of topics? .* has given up on \d alerts? for now \(.* 400\); kapacitor history lists them, with the error$/,
    ),
  ]);
}, 90_000);

test('a shared problem is open while any member has it, even if another has ended it', async () => {
  const { apis, told } = await watched(2);
  for (const api of apis) await api.define({ id: 'typo', script: broken });
  for (const api of apis) await api.write(points);
  await told(1);
  await apis[0].delete('/tasks/typo');
  await afterWrites(apis[0], 20);
  const last = async (): Promise<string> => (await told(1)).at(-1) ?? '';
  await until(last, (line) => /^WARNING 1 task is failing on every point on \S+: typo; /.test(line));
  await apis[1].delete('/tasks/typo');
  const ending = `OK this is over: 1 task is failing on every point on ${new URL(apis[1].url).host}: typo`;
  expect(await until(last, (line) => line === ending)).toBe(ending);
});

test('after a restart, the alert of a failing task ends only once the task works', async () => {
  const { folders, running, apis, told } = await watched(1);
  await apis[0].define({ id: 'typo', script: broken });
  await apis[0].write(points);
  await told(1);
  await running[0].end('SIGTERM');
  await members.start(folders[0], [], statistics);
  await afterWrites(apis[0], 15);
  expect(await told(1)).toHaveLength(1);
  await apis[0].write(points.replaceAll('v=1', 'missing=0'));
  expect((await told(2))[1]).toBe('OK this is over: failing on every point: typo');
});

test('on a healthy member, the script gets points and has no errors, so Health finds nothing wrong', async () => {
  const { apis, told } = await watched(1);
  const read = async () => (await apis[0].get('/tasks/problems')).stats['node-stats'];
  const nodes = await until(read, ({ from1 }) => from1.emitted >= 4);
  expect(Object.entries(nodes).filter(([, { errors }]) => errors > 0)).toEqual([]);
  // Health takes the first count as the points that have arrived for the task's measurement.
  expect(nodes.stream0.collected).toBeLessThanOrEqual(4 * nodes.from1.emitted);
  expect(await told(0)).toEqual([]);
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

test('the heartbeat of a member that is not in the cluster is not listed as firing', async () => {
  const [api] = (await watched(2)).apis;
  const { server_id: own } = await api.get('/debug/vars');
  await define(api, 'heartbeat/heartbeat');
  const lines = [
    `health,host=gone,server_id=removed warnings=0i`,
    `health,host=here,server_id=${String(own)} warnings=0i`,
  ];
  await api.write(lines.join('\n'), { db: '_kapacitor', rp: 'autogen' });

  const read = async () =>
    (await api.get('/alerts/firing')).alerts.flatMap(({ id, topic }) => (topic === 'heartbeat' ? id : []));
  // The members' own statistics raise heartbeats too.
  expect(await until(read, (ids) => ids.includes('heartbeat of here'))).not.toContain('heartbeat of gone');
});

test('every member lists a heartbeat as overdue while its last beat is old, and only then', async () => {
  const { apis } = await watched(3);
  const [api] = apis;
  const { server_id: own } = await api.get('/debug/vars');
  await define(api, 'heartbeat/heartbeat');

  for (const [ageMs, isOverdue] of [
    [240_000, true],
    [120_000, false],
  ]) {
    const line = `health,host=here,server_id=${String(own)} warnings=0i ${Date.now() - ageMs}000000`;
    await api.write(line, { db: '_kapacitor', rp: 'autogen' });

    for (const one of apis) {
      const read = async () => (await one.get('/alerts/firing')).alerts.find(({ id }) => id === 'heartbeat of here');
      const beat = await until(read, (alert) => alert !== undefined && (alert['beat-overdue'] === true) === isOverdue);
      expect(beat.level).toBe('INFO');
    }
  }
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
