/** What a rule's page says about a real replay and a given record. `e2e/window-judge/page-judge.ts` tries many more shapes. */
import { expect, test } from 'vitest';
import { seeSample } from '../../../../electron/authoring/rule-view/see-sample.ts';
import { claimsOf } from '../../../shared/rule-view/claims.ts';
import { rowWords } from './row-words.ts';
import { viewHeadline } from './view-headline.ts';

const place = { db: 'telegraf', rp: 'autogen' };
const fromMs = new Date(2027, 0, 4, 14, 0).getTime();
const minute = (count) => fromMs + 60_000 * count;
const toMs = minute(20);

const from = "stream|from().measurement('cpu').groupBy('host')";
const alert = (condition = '"v" > 92', more = '') =>
  `|alert().id('{{ index .Tags "host" }}').crit(lambda: ${condition})${more}.stateChangesOnly().topic('t')`;
const fleet = () => ['cpu,host=a v=97,w=1', 'cpu,host=b v=91,w=99', 'cpu,host=c v=70,w=1', 'cpu,host=d v=60,w=1'];
const firing = (id, more = {}) => ({
  topic: 't',
  id,
  task: 'r',
  tags: { host: id },
  level: 'CRITICAL',
  sinceMs: minute(6),
  ...more,
});

function see(script, { at = fleet, saved, endMs = toMs, ...more } = {}) {
  const lines = Array.from({ length: 121 }, (_, step) =>
    at(step / 6).map((line) => `${line} ${fromMs + 10_000 * step}000000\n`),
  );
  const version = (text) => ({ task: 'r', script: text, dbrps: [place], vars: {} });
  const question = { draft: version(script), saved: saved ? version(saved) : null, ...more };
  const sample = { writes: [{ place, points: lines.flat().join('') }], wallNs: 0n };
  return seeSample(question, sample, () => 0, { fromMs, toMs: endMs }).sight;
}

function page(script, { open = [], changes = [], startedMs = 0, isUnseen, ...more } = {}) {
  const view = see(script, more);
  const record = open && { open, changes, startedMs, isDisabled: false };
  const claims = claimsOf(view, record);
  const edit = more.saved && { isRedirected: false };
  const { title, text } = viewHeadline({ view, claims, record, source: 'the lab', isLive: true, edit, isUnseen });

  const rows = claims.map((claim) => {
    const words = rowWords(claim, view, view.toMs);
    return `${claim.name}: ${words.strong ?? ''}${words.text}`;
  });
  return { headline: `${title} ${text}`.replace(/ +/g, ' ').trim(), rows, remarks: view.remarks };
}

test.for([firing('a'), firing('a', { task: undefined, tags: undefined })])(
  'a rule that agrees speaks plainly',
  (open) => {
    const { headline, rows } = page(from + alert(), { open: [open] });

    expect(headline).toBe('a is above the threshold of 92. b is next, at 91. The other 2 hosts are at 70 or less.');
    expect(rows[0]).toBe('a: 5 above crit, for 14 min');
  },
);

test('so does a rule without a record', () => {
  expect(page(from + alert(), { open: null }).headline).toMatch(/^a would be critical, at 97\. b is next/);
});

test("on an original, another rule's alert in the same topic is left out", () => {
  const open = [firing('a'), firing('other')].map((one) => ({ ...one, task: undefined, tags: undefined }));
  expect(page(from + alert(), { open }).rows).toHaveLength(4);
});

test('an open alert always has a row', () => {
  expect(page(from + alert(), { open: [firing('a'), firing('gone')] }).rows[0]).toBe(
    'gone: Critical since 14:06; the replay lacks its points',
  );
  expect(claimsOf(undefined, { open: [firing('gone')], changes: [] })).toMatchObject([
    { name: 'gone', level: 'CRITICAL' },
  ]);
});

const change = (id, level, atMs, more = {}) => ({
  topic: 't',
  id,
  task: 'r',
  tags: { host: id },
  level,
  atMs,
  ...more,
});

test.for([
  [{}, ', and no cause is known. It has a as critical, so a page may be lost.'],
  [{ startedMs: toMs - 5_000 }, ', because the task started only at 14:19.'],
  [{ changes: [change('a', 'OK', toMs + 5_000)] }, ', because the level has only just changed.'],
  [{ changes: [change('a', 'OK', minute(9), { isCleared: true })] }, ', because somebody has cleared the alert.'],
])('a replayed alert that the members lack gets its cause: %j', ([record, cause]) => {
  const { headline } = page(from + alert(), record);
  expect(headline.split(' The replay differs for a')).toEqual(['Nothing is firing on the members.', cause]);
});

test('a value that the members have tested, and the replay lacks, shows that points were late', () => {
  const changes = [change('c', 'CRITICAL', minute(7), { tested: [{ name: 'v', value: 99 }] })];
  const { rows } = page(from + alert(), { open: [firing('a'), firing('c')], changes });

  expect(rows[0]).toBe('c: Critical since 14:07, with 99; its points have arrived late');
});

test('groups that share an ID show their replayed levels, but none below its own on record', () => {
  const script = `${from}|alert().id('cpu').warn(lambda: "v" > 90).crit(lambda: "v" > 92).topic('t')`;
  const shared = (host) => page(script, { open: [firing('cpu', { level: 'WARNING', tags: { host } })] });

  expect(shared('b').rows[0]).toBe('a: 5 above crit, for 20 min; one alert with 3 other groups');
  expect(shared('c').rows[1]).toMatch(/^c: Warning since 14:06; /);
});

test.each(['script:r', 'main:r:alert2'])('so do groups whose handler is in the script, with the topic %s', (topic) => {
  const script = `${from}|alert().id('cpu').warn(lambda: "v" > 90).crit(lambda: "v" > 92).post('http://pager/')`;
  const { rows } = page(script, { open: [firing('cpu', { topic, tags: { host: 'a' } })] });

  expect(rows[1]).toBe('b: 1 above warn, for 20 min; one alert with 3 other groups');
});

test('a group is not called OK while an alert that it shares is open', () => {
  const script = `${from}|window().period(5m).every(10s).align()|last('v').as('v')|alert().id('cpu').crit(lambda: "v" > 90).topic('t')`;
  const { rows } = page(script, { open: [firing('cpu', { tags: { host: 'a' } })], startedMs: minute(19) });

  expect(rows.find((row) => row.startsWith('b:'))).toMatch(/^b: May be part of an open alert; the task started only/);
});

test("an alert that another group's OK has ended is explained by the shared ID", () => {
  const script = `${from}|alert().id('cpu').crit(lambda: "v" > 92).stateChangesOnly().topic('t')`;
  const changes = [change('b', 'OK', minute(9)), change('a', 'CRITICAL', minute(8))].map((one) => ({
    ...one,
    id: 'cpu',
  }));

  expect(page(script, { changes }).rows[0]).toMatch(/^a: OK on the members; .*\bID\b/);
});

test('only the record says when it last fired', () => {
  const at = (minutes) => [`cpu,host=a v=${minutes > 3 && minutes < 5 ? 99 : 50}`];
  const changes = [change('a', 'OK', minute(9)), change('a', 'CRITICAL', minute(8))];

  expect(page(from + alert(), { at }).headline).toBe('a is nearest to the threshold of 92, at 50.');
  expect(page(from + alert(), { at, changes }).headline).toMatch(/It last fired for a at 14:08\.$/);
});

test("a draft's verdict names the groups that it can't cover", () => {
  const edit = { saved: from + alert('"v" > 98') };
  const recovered = [change('c', 'OK', minute(9)), change('c', 'CRITICAL', minute(8))];

  for (const record of [{ open: [firing('c')] }, { changes: recovered }]) {
    expect(page(from + alert('"v" > 99'), { ...edit, ...record }).headline).toMatch(
      /^The replay can’t tell what this change would do for c\./,
    );
    expect(page(from + alert(), { ...edit, ...record }).headline).toMatch(
      /^With this change, a would be critical now\. The replay can’t tell for c\./,
    );
  }
});

test('a draft names each spell that it changes', () => {
  const at = (minutes) => [`cpu,host=a v=${[2, 12].includes(Math.floor(minutes)) ? 95 : 50}`];

  expect(page(from + alert('"v" > 99'), { at, saved: from + alert() }).headline).toBe(
    'With this change, a would not have been critical at 14:12. It also would not have been critical at 14:02.',
  );
});

test('what fires leads the headline, and points that the lab has not kept are not denied', () => {
  const stopped = page(`${from}|where(lambda: "host" == 'z')${alert()}`, { open: [firing('a')] });
  expect(stopped.headline).toMatch(/^a is critical since 14:06\. The points stop at the where/);

  const unseen = { at: () => [], isUnseen: true };
  expect(page(from + alert(), unseen).headline).toBe('The lab has kept no copy of the cpu points.');
  expect(page(from + alert(), { at: () => [], open: [firing('a')] }).headline).toMatch(
    /^a is critical since 14:06\. The replay lacks/,
  );
});

test('names the reset that holds an alert, and a group that mixes series', () => {
  const at = (minutes) => [`cpu,host=a,core=0 v=${minutes < 7 ? 99 : 80}`, 'cpu,host=a,core=1 v=75'];
  const { headline, remarks } = page(from + alert('"v" > 92', '.critReset(lambda: "v" < 70)'), {
    at,
    open: [firing('a')],
  });

  expect(headline).toBe('a is critical since 14:06, and stays so until critReset("v" < 70) is met.');
  expect(remarks).toEqual(['A group mixes 2 series by "core".']);
});

test('values have stopped only if the next one is overdue', () => {
  const windowed = (every) =>
    `${from}|window().period(10m).every(${every}).align()|mean('v').as('v')${alert('"v" > 99')}`;
  const later = { endMs: minute(200) };
  const once = (minutes) => (minutes === 0 ? ['cpu,host=a v=1'] : []);

  expect(page(windowed('1m'), later).headline).toBe('The values of all groups have stopped.');
  expect(page(from + alert(), { ...later, at: once }).headline).toBe('a is nearest to the threshold of 92, at 1.');
});

test('a division by zero has no distance', () => {
  const { rows } = page(from + alert('"v" / ("w" - 1.0) > 500.0'), { open: null });
  expect(rows.join()).not.toMatch(/Infinity|NaN/);
});

const deadman = `${from}\n|deadman(0.0, 30s).id('{{ index .Tags "host" }}').stateChangesOnly().topic('t')`;
const aFallsSilent = (minutes) => ['cpu,host=b v=1', ...(minutes <= 15 ? ['cpu,host=a v=1'] : [])];

test('a deadman says for how long a host has been silent', () => {
  const { headline, rows } = page(deadman, { at: aFallsSilent, open: [firing('a', { sinceMs: minute(16) })] });

  expect(headline).toBe('a has been silent for 5 min.');
  expect(rows).toEqual(['a: Silent for 5 min', 'b: 3 points in the last interval']);
});

test.for([
  [`|where(lambda: "v" < 90)`, 'Without a matching point for 5 min'],
  [`.where(lambda: "v" < 90)`, 'Without a matching point for 5 min'],
  [`.where(lambda: "host" != 'c')`, 'Silent for 5 min'],
])('a deadman after %s says: %s', ([filter, words]) => {
  const { rows } = page(deadman.replace('\n', filter), {
    at: aFallsSilent,
    open: [firing('a', { sinceMs: minute(16) })],
  });
  expect(rows[0]).toBe(`a: ${words}`);
});

test('a deadman for too few points calls nobody silent, because a late host fires it too', () => {
  const { rows } = page(deadman.replace('0.0', '2.0'), {
    at: aFallsSilent,
    open: [firing('a', { sinceMs: minute(16) })],
  });
  expect(rows[0]).toBe('a: 2 below crit, for 4 min');
});

test('a group with several open alerts names them', () => {
  const { rows } = page("stream|from().measurement('cpu')" + alert('"v" > 50'), {
    open: ['a', 'b', 'c'].map((id) => firing(id, { tags: {} })),
  });
  expect(rows).toEqual(['cpu: 47 above crit, for 14 min; 3 alerts: a, b and c']);
});

test('a series that lags is late, or has stopped', () => {
  const aStops = (minutes) => ['cpu,host=b v=1', ...(minutes <= 15 ? ['cpu,host=a v=97'] : [])];
  const { headline } = page(from + alert(), { at: aStops });
  expect(headline).toContain('The replay differs for a, because its points are 5 min late, or have stopped.');
});

test('a deadman names no threshold of 0, with or without a record', () => {
  expect(page(deadman, { at: aFallsSilent, open: null }).headline).toBe(
    'a would be critical, because it has been silent for 5 min.',
  );
  expect(page(deadman).headline).toMatch(/^a sends the least, with 3 points in the last interval\./);
});

test('the steps that a deadman adds are in its line', () => {
  expect(see(deadman).steps.map(({ title, line }) => `${title} ${line}`)).toEqual([
    'from 1',
    'deadman’s stats 2',
    'deadman’s derivative 2',
    'alert 2',
  ]);
});

test('an alert that is days old has its date', () => {
  const { headline, rows } = page(from + alert(), { open: [firing('c', { sinceMs: minute(-4 * 24 * 60) })] });

  expect(rows.find((row) => row.startsWith('c:'))).toMatch(/^c: Critical since 31 Dec 2026, 14:00/);
  expect(headline).toMatch(/c is critical since 31 Dec 2026, 14:00/);
});

test.for([
  [minute(5), 'It ends by 14:10:00.'],
  [minute(11), 'It has ended by 14:10:00, and no point has come since.'],
])('says whether the window that is still collecting has ended', ([endMs, words]) => {
  const script = `${from}|window().period(10m).every(10m)|mean('v').as('v')${alert()}`;
  const { headline } = page(script, { at: (minutes) => (minutes === 0 ? fleet() : []), endMs });

  expect(headline).toContain(words);
});
