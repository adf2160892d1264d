/** A real member in the place of a current Kapacitor, with Telegraf and Chronograf as its clients. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
let api;
let member;

beforeAll(async () => {
  const folder = await members.folder();
  const original = join(folder.dir, 'original/kapacitor.db');
  const bolt = Buffer.alloc(4096);
  bolt.writeUInt32LE(0xed0cdaed, 16);
  mkdirSync(dirname(original));
  writeFileSync(original, bolt);
  const environment = { KAPACITOR_STORAGE_BOLTDB: original, KAPACITOR_SLACK_ENABLED: 'true' };
  member = await members.start(folder, ['-disable-handlers', 'log,exce'], environment);
  ({ api } = folder);
});

const warnings = async () => (await api.get('/cluster')).warnings.join('\n');

async function post(path, body, headers = {}) {
  const response = await fetch(new URL(path, api.url), { method: 'POST', body, headers });
  return [response.status, response.status === 204 ? null : await response.json()];
}

/** Runs `work` while a task shows the latest point of each host in the database `d`. */
async function withTask(work) {
  await api.define({
    id: 't',
    dbrps: [{ db: 'd', rp: 'autogen' }],
    script: "stream|from().groupBy('host')|httpOut('o')",
  });
  try {
    await work(async () => (await api.get('/tasks/t/o')).series.map(({ tags, values }) => [tags.host, ...values[0]]));
  } finally {
    await api.delete('/tasks/t');
  }
}

test("warns about an original's database while it has no tasks", async () => {
  expect(await warnings()).toContain("can't read the database of InfluxData's Kapacitor");
  await withTask(async () => expect(await warnings()).not.toContain('InfluxData'));
});

test('takes the writes of InfluxDB 2 and 3, in their precisions', () =>
  withTask(async (points) => {
    expect((await fetch(new URL('/ping', api.url))).status).toBe(204);
    const zipped = { 'Content-Encoding': 'gzip', Authorization: 'Token any' };
    expect(await post('/api/v2/write?org=o&bucket=d&precision=us', gzipSync('m,host=a v=7u 1000000'), zipped)).toEqual([
      204,
      null,
    ]);
    await post('/api/v3/write_lp?db=d/autogen&precision=second', 'm,host=b v=1 2');
    await post('/api/v3/write_lp?db=d', 'm,host=c v=1 1700000000000');
    expect(await points()).toEqual([
      ['a', '1970-01-01T00:00:01Z', 7],
      ['b', '1970-01-01T00:00:02Z', 1],
      ['c', '2023-11-14T22:13:20Z', 1],
    ]);
  }));

test('reports bad writes as InfluxDB 2 and 3 do, and keeps the good lines unless the request forbids it', () =>
  withTask(async (points) => {
    const body = (host) => `m,host=x bad=1,v= 1\r\nm,host=${host} v=1 1\r\n`;
    const bad = { original_line: 'm,host=x bad=1,v= 1', line_number: 1, error_message: expect.any(String) };
    for (const query of ['bucket=d', 'org=o', 'bucket=d&precision=h'])
      expect(await post(`/api/v2/write?${query}`, body('a'))).toEqual([
        400,
        { code: 'invalid', message: expect.any(String) },
      ]);
    expect(await post('/api/v3/write_lp?db=d&accept_partial=false', body('b'))).toEqual([
      400,
      { error: 'parsing failed for write_lp endpoint', data: bad },
    ]);
    expect(await post('/api/v3/write_lp?db=d', body('c'))).toEqual([
      400,
      { error: 'partial write of line protocol occurred', data: [bad] },
    ]);
    expect(await points()).toEqual([
      ['a', '1970-01-01T00:00:00.000000001Z', 1],
      ['c', '1970-01-01T00:00:01Z', 1],
    ]);
  }));

test("counts the points that no task reads, and warns if they miss the tasks' policy", () =>
  withTask(async () => {
    await post('/write?db=other&rp=autogen', 'm v=1');
    expect(await warnings()).not.toContain('no task reads');
    await api.define({ id: 'weekly', script: 'stream|from()|log()', dbrps: [{ db: 'e', rp: 'week' }] });
    await post('/write?db=e', 'm v=1\nm v=2');

    expect(await warnings()).toContain('no task reads the points written to "e" without a retention policy');
    const metrics = await (await fetch(new URL('/metrics', api.url))).text();
    expect(metrics).toContain('kapacitor_points_unread_total{database="e",retention_policy=""} 2');
    await api.delete('/tasks/weekly');
  }));

test('lets Chronograf add a workspace, and tells it that Flux tasks are off', async () => {
  await api.post('/config/slack/', { add: { workspace: 'second', url: 'http://127.0.0.1:1/', enabled: false } });
  expect((await api.get('/config/slack/second')).options.workspace).toBe('second');
  expect(await api.ask('GET', '/api/v2/tasks')).toEqual({ status: 404, text: expect.stringContaining('queryFlux') });
});

test('lists the template of a task only if it has one', async () => {
  await api.post('/templates', { id: 'p', script: 'stream|from()|log()' });
  await api.define({ id: 'a', script: '', 'template-id': 'p', status: 'disabled' });
  await withTask(async () =>
    expect((await api.get('/tasks')).tasks.map((task) => task['template-id'])).toEqual(['p', undefined]),
  );
  await api.delete('/tasks/a');
});

test('fails the topic handlers of a disabled kind, and logs the settings that have no effect', async () => {
  await api.post('/alerts/topics/x/handlers', {
    id: 'h',
    kind: 'log',
    options: { path: join(members.program, 'never') },
  });
  const { text } = await api.ask('POST', '/cluster/handler-tests', { topic: 'x', handler: 'h', level: 'CRITICAL' });
  expect(text).toContain('log handlers are disabled on this member');
  expect(member.log()).toContain('-disable-handlers exce has no effect');
  expect(member.log()).toContain('KAPACITOR_SLACK_ENABLED has no effect; did you mean KAPACITOR_SLACK_0_ENABLED?');
});
