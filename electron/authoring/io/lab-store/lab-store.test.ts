import { setImmediate as nextTurn } from 'node:timers/promises';
import { beforeEach, expect, test } from 'vitest';
import { LabStore } from './lab-store.ts';

let store: LabStore;
beforeEach(() => void (store = new LabStore(() => 1_000_000)));

const write = (lines: string, more = {}) =>
  store.write({ db: 'd', rp: '', precision: 's', allowsPartial: true, body: Buffer.from(lines, 'latin1'), ...more });
const ask = (q: string, more = {}) => store.query(Object.entries({ q, db: 'd', epoch: 's', ...more }));
const rows = async (q: string, more = {}) => JSON.parse((await ask(q, more)).body).results.at(-1).series?.[0].values;
const latest = () => store.latest({ count: 9, without: { db: 'd', measurements: ['cpu', 'mem'], hosts: ['sample'] } });

test('reads a write as a member does, and gives each point its time', () => {
  const { writes, error } = write('# a comment\r\na\\ b,city=Köln s="a \\" 1\nb",n=1i\r\nbad\nm v=1 2');
  expect(writes).toEqual([
    { db: 'd', rp: 'autogen', lines: 'a\\ b,city=Köln n=1i,s="a \\" 1\nb" 1000000000000\nm v=1 2000000000\n' },
  ]);
  expect(error).toContain("unable to parse 'bad'");
  expect(write('bad\nm v=1', { allowsPartial: false }).writes).toEqual([]);
});

test('lists its measurements, and their fields and tags', async () => {
  write('m,h=a v=1,s="x" 1\nn,g=b w=1i 1');

  expect(await rows('SHOW MEASUREMENTS ON "d" LIMIT 1000')).toEqual([['m'], ['n']]);
  expect(await rows('SHOW FIELD KEYS ON "d" FROM "autogen"."n"')).toEqual([['w', 'integer']]);
  expect(await rows('SHOW TAG KEYS FROM "autogen"././')).toEqual([['h']]);
  expect(await rows('SHOW FIELD KEYS FROM "weekly"."n"')).toBeUndefined();
});

test('counts two writes of one millisecond as two points', async () => {
  for (const line of ['m v=1', 'm v=1']) write(line, { precision: 'n' });
  expect(await rows('SELECT count(v) FROM m')).toEqual([[0, 2]]);
});

test('passes on a point of another type, and says why queries lack it', () => {
  write('m,h=a v=1i 1');
  expect(write('m v=1.5 2').writes).toHaveLength(1);
  expect(latest()).toMatchObject([
    { newest: [{ tags: 'h=a', fields: ['v=1i'] }], conflict: expect.stringContaining('has the type int') },
  ]);
});

test('describes the first series that still reports, and the ten newest points of all', () => {
  write('m,h=gone v=9 500');
  for (let second = 980; second <= 1_000; second++) write(`m,h=a s="up",v=${second} ${second}\nm,h=b v=0 ${second}`);
  const [{ first, newest }] = latest();
  expect(first).toMatchObject({
    tags: 'h=a',
    fields: [
      { name: 's', value: 'up' },
      { name: 'v', value: 1_000 },
    ],
  });
  expect(first.fields[1].line.slice(-4)).toEqual([null, 984.5, 994.5, 1_000]);
  expect(newest.map(({ at }) => at / 1_000)).toEqual([1_000, 1_000, 999, 999, 998, 998, 997, 997, 996, 996]);
});

test('follows the statements with which clients begin and end', async () => {
  const first = `create database "a;b" with name week; CREATE RETENTION POLICY day ON d DURATION 1d REPLICATION 1 DEFAULT; CREATE USER u WITH PASSWORD 'p'`;
  expect(await rows(`${first}; SHOW DATABASES`)).toEqual([['a;b'], ['d']]);
  expect(['a;b', 'd'].map((db) => write("m,h=it's v=1 1", { db }).writes[0].rp)).toEqual(['week', 'day']);
  expect(await rows('SELECT v FROM m WHERE h = $name AND h !~ /;$a/;', { params: `{"name":"it's"}` })).toEqual([
    [1, 1],
  ]);
  expect(await rows('DROP DATABASE d; SELECT v FROM day.m')).toBeUndefined();
});

test('limits an answer by its bytes, not by its characters', async () => {
  const lines = Array.from({ length: 210 }, (_, at) => `m s="${'漢'.repeat(10_000)}" ${at}`);
  write('', { body: Buffer.from(lines.join('\n')) });
  expect(await rows('SELECT s FROM m LIMIT 190')).toHaveLength(190);
  expect((await ask('SELECT s FROM m')).body).toContain('an answer of more than 6 MB');
});

test('sends chunks', async () => {
  write('m v=1 1\nm v=2 2');
  const series = '{"results":[{"statement_id":0,"series":[{"name":"m","columns":["time","v"],"values"';
  expect((await ask('SELECT v FROM m', { chunked: 'true', chunk_size: '1', epoch: 'ms' })).body).toBe(
    `${series}:[[1000,1]],"partial":true}],"partial":true}]}\n${series}:[[2000,2]]}]}]}\n`,
  );
});

test.for([
  ["SHOW TAG KEYS FROM m WHERE h = 'a'", {}, 'without a real InfluxDB: SHOW TAG KEYS'],
  ['CREATE CONTINUOUS QUERY q ON d BEGIN', {}, 'without a real InfluxDB: CREATE CONTINUOUS QUERY'],
  ['SELECT v FROM m', { async: 'true' }, 'without a real InfluxDB: the parameter async'],
  ['SELECT v FROM m WHERE time > now() - 5min', {}, 'invalid duration 5min'],
  ['SELECT v FROM m', { db: '' }, 'database name required: write FROM'],
  ['SELECT v FROM m WHERE h = $h', {}, 'missing parameter: h'],
])('refuses %s with %j', async ([text, more, reason]) => {
  expect((await ask(text, more)).body).toContain(reason);
});

test('lets others than the owner only list and create', () => {
  const texts = ['SHOW DATABASES', 'CREATE DATABASE d', 'CREATE DATABASE d; SELECT v FROM m', 'DROP DATABASE d'];
  expect(texts.map((text) => store.needsOwner(text))).toEqual([false, false, true, true]);
});

test('gives its recent points in order, and counts old times from their arrival', () => {
  write('m v=1 100\nm w=3i 990\npasted v=4 5\nn v=2 980');
  const recent = (length: number) =>
    store.recent({ seconds: 60, length }).map(({ lines }) => lines.replaceAll('000000000\n', ';'));
  expect(recent(999)).toEqual(['n v=2 980;m w=3i 990;pasted v=4 5;']);
  expect(recent(45)).toEqual(['m w=3i 990;pasted v=4 5;']);
});

test("finds the user's newest point among those of the sample hosts", () => {
  write('cpu,host=own v=2 2\ncpu,host=own v=1 1\ncpu,host=sample v=3 3\nmem,host=sample v=3 3');
  expect(latest()).toMatchObject([
    { name: 'cpu', series: 1, at: 2_000, newest: [{ tags: 'host=own', fields: ['v=2'] }, { fields: ['v=1'] }] },
  ]);
});

test('takes writes during a long query, and ends it when its sender leaves', async () => {
  // With this clock, each group uses up a slice.
  let nowMs = 1_000_000;
  store = new LabStore(() => (nowMs += 100));
  write(Array.from({ length: 100 }, (_, host) => `m,h=${host} v=1 1`).join('\n'));
  const sender = new AbortController();
  const long = store.query(Object.entries({ q: 'SELECT v FROM m GROUP BY *', db: 'd' }), sender.signal);
  const next = rows('SELECT v FROM later');
  for (let turn = 0; turn < 10; turn++) await nextTurn();
  write('later v=2 5');
  sender.abort();
  await expect(long).rejects.toThrow('aborted');
  expect(await next).toEqual([[5, 2]]);
});

test('forgets the series of the sample hosts, and no others', async () => {
  write('cpu,host=sample v=1 1\ncpu,host=own v=2 2\norders,host=sample v=3 3');
  store.forget({ db: 'd', measurements: ['cpu'], hosts: ['sample'] });
  expect([await rows('SELECT v FROM cpu'), await rows('SELECT v FROM orders')]).toEqual([[[2, 2]], [[3, 3]]]);
});
