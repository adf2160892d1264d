/** What a rule's view sends to InfluxDB. */
import { afterAll, expect, test, vi } from 'vitest';
import { InfluxReader } from '../backtest/influx-reader.ts';
import { startMemoryInflux } from '../backtest/testing/memory-influx.ts';
import { RuleViews } from './rule-views.ts';
import { ruleBudget } from '../../../../member/base/rules/rule-view.ts';

const toMs = Date.UTC(2026, 2, 2);
const lines = [];
for (let ago = 4_200; ago > 0; ago -= 10) {
  const points = ['cpu,host=a v=91,w=1', 'cpu,host=b v=20,w=1', ...(ago > 300 ? ['late,host=a v=1'] : [])];
  lines.push(
    ...points.map((point) => `${point} ${toMs - ago * 1_000}000000\n`),
    `cpu,host=a v=41 ${toMs - ago * 1_000 - 86_400_000}000000\n`,
  );
}
const influx = await startMemoryInflux(lines.join(''), toMs);
afterAll(influx.close);

const version = (script) => ({ task: 't', script, dbrps: [{ db: 'telegraf', rp: 'autogen' }], vars: {} });
const from = "stream|from().measurement('cpu').groupBy('host')";
const alert = (condition = '"v" > 92') => `|alert().crit(lambda: ${condition}).stateChangesOnly().topic('t')`;
const query = (select = 'SELECT mean(v) AS v FROM telegraf.autogen.cpu') =>
  `batch|query('${select}').period(1m).every(1m).groupBy('host')`;

function open(reader = influx.reader) {
  const views = new RuleViews();

  return async (script, more = {}) => {
    const before = influx.statements.length;
    const job = {
      influx: influx.url,
      draft: version(script),
      saved: null,
      toMs,
      lengthMs: 3_600_000,
      isLive: true,
      reads: 'missing',
      agreed: [],
    };
    const answer = await views.answer({ ...job, ...more }, reader);
    return { ...answer, sent: influx.statements.slice(before) };
  };
}

test('an edited threshold sends no query, and a refresh reads only the last minute', async () => {
  const look = open();
  const first = await look(from + alert());
  expect([first.sight.groups[0].value, first.sight.fromMs]).toEqual([91, toMs - 3_600_000]);

  const edited = await look(from + alert('"v" > 90'), { saved: version(from + alert()) });
  expect(edited).toMatchObject({ sent: [], sight: { changes: [{ kind: 'gained', name: 'a' }] } });

  const later = await look(from + alert(), { toMs: toMs + 30_000, reads: 'newest' });
  expect(later.sent).toEqual([expect.stringContaining("time >= '2026-03-01T23:59:30Z'")]);
  expect(later.read.points).toBe(first.read.points);
});

test('a draft that needs other data waits for consent, each time', async () => {
  const look = open();
  await look(from + alert());

  const asking = await look(from + alert('"w" > 1'));
  expect(asking).toMatchObject({ kind: 'asking', why: 'other-data', sent: [] });

  const agreed = [asking.consent];
  expect((await look(from + alert('"w" > 1'), { agreed })).sight.groups[0].value).toBe(1);
  expect(await look(from + alert('"v" > "w"'), { agreed })).toMatchObject({ kind: 'asking', sent: [] });
});

test('the range shrinks to fit the budget, and one group still gets all of it', async () => {
  vi.spyOn(ruleBudget, 'points', 'get').mockReturnValue(400);
  const look = open();
  const all = await look(from + alert());
  const one = await look(from + alert(), { only: { host: 'a', other: 'x' } });
  const long = await look(`${from}|window().period(1h).every(10s).align()|mean('v').as('v')${alert()}`, {
    lengthMs: 300_000,
  });
  vi.restoreAllMocks();

  expect(all.read.isShortened).toBe(true);
  expect(all.read.points).toBeLessThanOrEqual(400);
  expect([one.read.isShortened, one.sight.groupCount]).toEqual([false, 1]);
  expect(long).toMatchObject({ sight: { lacksLeadIn: true }, read: { more: { consent: 'size' } } });
});

test('a shift of a day reads two slices', async () => {
  const script = `var now = ${from}\nnow|shift(24h)|join(now).as('past', 'now')${alert('"now.v" - "past.v" > 60.0')}`;
  const { sight: view, read } = await open()(script);

  expect(view.groups).toMatchObject([{ name: 'a', value: 50 }]);
  expect(read.points).toBeLessThan(1_200);
});

test('a filter on tags that selects nothing shows the values that it has rejected', async () => {
  const { sight: view } = await open()(`${from}.where(lambda: "host" == 'z')${alert()}`);
  expect(view.stop.inputs).toMatchObject([{ lines: ['a', 'b'] }]);
});

test('a batch rule runs its query only after consent, newest first, and later only when it is due', async () => {
  const look = open();
  const asking = await look(query() + alert());
  expect(asking).toMatchObject({
    kind: 'asking',
    why: 'batch',
    sent: [],
    statements: [expect.stringContaining('SELECT mean(v)')],
  });

  const agreed = [asking.consent];
  const { sent, sight: view } = await look(query() + alert(), { agreed });
  expect([sent[0], sent.length <= 60, view.groups[0].value]).toEqual([asking.statements[0], true, 91]);

  expect((await look(query() + alert(), { agreed, toMs: toMs + 30_000, reads: 'newest' })).sent).toEqual([]);
  expect((await look(query() + alert(), { agreed, toMs: toMs + 60_000, reads: 'newest' })).sent).toHaveLength(1);
  expect(await look(query('SELECT max(v) AS v FROM telegraf.autogen.cpu') + alert(), { agreed })).toMatchObject({
    kind: 'asking',
    sent: [],
  });
});

test('says how old the newest point is if a query gets no rows now', async () => {
  const { sight: view } = await open()(query('SELECT mean(v) AS v FROM telegraf.autogen.late') + alert(), {
    agreed: 'all',
    lengthMs: 600_000,
  });
  expect(view.remarks[0]).toMatch(/the newest point is 5 min old.*\.offset\(6m\)/);
});

test.for([
  query('SELECT mean(v) AS v INTO other FROM telegraf.autogen.cpu'),
  `${from}@score()`,
  "batch|queryFlux('from()').period(1m).every(1m)",
])('sends nothing for %s', async (script) => {
  expect(await open()(script, { agreed: 'all' })).toMatchObject({ kind: 'failed', cause: 'unreplayable', sent: [] });
});

test('sends nothing if it may not read, and names an InfluxDB that is gone', async () => {
  expect(await open()(from + alert(), { reads: 'nothing' })).toMatchObject({ cause: 'unread', sent: [] });

  const gone = await startMemoryInflux('', toMs);
  gone.close();
  expect(await open(gone.reader)(from + alert())).toMatchObject({ cause: 'unreachable' });
});

test('goes by the way that it is given, such as the entrance of a tunnel', async () => {
  const detour = { host: '127.0.0.1', port: Number(new URL(influx.url).port) };
  const reader = new InfluxReader('http://influxdb.invalid:8086', () => ({}), 5_000, detour);

  expect((await open(reader)(from + alert())).sight.groupCount).toBe(2);
  reader.close();
});

test('a script with digests is not replayed, although the rest of it compiles', async () => {
  const script = `stream|from()\n// [digest ${'0'.repeat(32)}]\n${alert()}`;
  expect(await open()(script)).toMatchObject({ kind: 'failed', cause: 'unreplayable', sent: [] });
  expect((await open()(from + alert(), { saved: version(script) })).sight.changes).toBeNull();
});

test('a mistyped database is named as that', async () => {
  const { sight: view } = await open()('', {
    draft: { ...version(from + alert()), dbrps: [{ db: 'telegaf', rp: 'autogen' }] },
  });
  expect(view.stop).toMatchObject({
    reason: 'There is no database telegaf.',
    remedy: 'Did you mean telegraf?',
    isMisplaced: true,
  });
});

test('the last value of a daily rule has not stopped', async () => {
  const daily = query().replace('.period(1m).every(1m)', '.period(1h).every(1d).align()');
  const { sight: view } = await open()(daily + alert(), { agreed: 'all', toMs: toMs + 12 * 3_600_000 });
  expect(view.groups).toMatchObject([{ isOld: false }, { isOld: false }]);
});

test.for([';'.repeat(100), "a\r/b.'"])('the tag %j of a selected group stays text', async (host) => {
  const own = await startMemoryInflux(
    [host, 'other'].map((name) => `cpu,host=${name} v=1 ${toMs - 5_000}000000\n`).join(''),
    toMs,
  );
  const { sight: view } = await open(own.reader)(from + alert(), { only: { host } });
  own.close();

  expect(view.groups).toMatchObject([{ name: host }]);
  expect(own.statements.join()).not.toContain('\r');
});
