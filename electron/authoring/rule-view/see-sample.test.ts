import { expect, test } from 'vitest';
import { seeSample } from './see-sample.ts';
import { thinned } from './standing.ts';

const place = { db: 'telegraf', rp: 'autogen' };
const startS = 1_700_000_040;
const linesOf = (seconds, at) =>
  Array.from({ length: seconds / 10 }, (_, step) =>
    at(10 * step)
      .map((line) => `${line} ${startS + 10 * step}000000000\n`)
      .join(''),
  ).join('');
const fleet = linesOf(600, (second) => [
  `cpu,cpu=all,host=a v=${second < 300 ? 50 : 95},code=200i,state="up"`,
  'cpu,cpu=all,host=b v=91,code=200i,state="down"',
  `cpu,cpu=all,host=c v=${second >= 100 && second < 220 ? 97 : 40},code=200i,state="up"`,
  'mem,host=a v=1',
]);

function see(script, { saved = null, points = fleet, dbrps = [place], ...more } = {}) {
  const version = (text) => ({ task: 't', script: text, dbrps, vars: {} });
  const question = { draft: version(script), saved: saved && version(saved), ...more };
  const answer = seeSample(question, { writes: [{ place, points }], wallNs: 0n }, () => 0);
  return answer.sight ?? answer;
}

const from = "stream|from().measurement('cpu').groupBy('host')";
const alert = (condition) => `|alert().crit(lambda: ${condition}).stateChangesOnly().topic('t')`;
const standings = ({ groups }) => groups.map(({ name, standing }) => [name, standing.kind]);

test('ranks the groups by their distance from the threshold, and names what is tested', () => {
  const view = see(`${from}|window().period(30s).every(10s).align()|mean('v').as('value')${alert('92 < "value"')}`);

  expect(view).toMatchObject({
    captions: ['Mean of v over 30s'],
    thresholds: [{ level: 'CRITICAL', value: 92, isAbove: true }],
    remarks: [],
  });
  expect(view.groups).toMatchObject([
    {
      name: 'a',
      id: 'cpu:host=a',
      value: 95,
      raised: { level: 'CRITICAL' },
      standing: { kind: 'beyond', distance: 3 },
    },
    { name: 'b', id: 'cpu:host=b', value: 91, raised: null, standing: { kind: 'near', distance: 1 } },
    { name: 'c', extreme: 97 },
  ]);
});

test('blames the hold, or the term that holds a group back', () => {
  const held = see(`${from}|stateDuration(lambda: "v" > 92)${alert('"state_duration" * 1s >= 10m')}`);
  expect(held.groups.map(({ standing }) => standing)).toMatchObject([
    { kind: 'holding', lasted: 290_000, needed: 600_000 },
    { kind: 'near' },
    { kind: 'brief', lastedMs: 120_000 },
  ]);

  const guarded = see(from + alert(`"v" > 90 AND "state" == 'up'`));
  expect(guarded.groups[1].standing).toMatchObject({ kind: 'beyond', heldBy: `"state" == 'up'` });
});

test('a value inside a range is not beyond the side that it meets', () => {
  expect(standings(see(from + alert('"v" > 90 AND "v" < 92')))).toEqual([
    ['b', 'beyond'],
    ['a', 'near'],
    ['c', 'near'],
  ]);
});

test('a state has no threshold, and a filter that does the test stops nothing', () => {
  expect(see(from + alert(`"state" == 'down'`))).toMatchObject({
    kind: 'state',
    groups: [{ name: 'b', value: 'down' }, {}, {}],
  });
  expect(see(`${from}|where(lambda: "v" > 99)${alert('TRUE')}`)).toMatchObject({
    stop: null,
    thresholds: [{ value: 99 }],
  });
});

test('a lost alert comes before a gained one, and two quiet versions prove nothing', () => {
  const changes = (draft, saved) => see(from + alert(draft), { saved: from + alert(saved) });

  expect(changes('"v" > 90 AND "v" < 96', '"v" > 92').changes).toMatchObject([
    { kind: 'lost', name: 'c' },
    { kind: 'gained', name: 'b' },
  ]);
  expect(changes('"v" > 98', '"v" > 99')).toMatchObject({
    changes: [],
    fires: false,
    savedThresholds: [{ value: 99 }],
  });
});

test('the first change is that of the first group, because the headline names one and the chart shows the other', () => {
  const { changes, groups } = see(from + alert('"v" > 90'), { saved: from + alert('"v" > 99') });

  expect(changes.map(({ name }) => name)).toEqual(['a', 'b', 'c']);
  expect(groups.map(({ name }) => name)).toEqual(['a', 'b', 'c']);
});

const joined = (tags) =>
  `var m = stream|from().measurement('mem').groupBy('host')\nstream|from().measurement('cpu').groupBy(${tags})`;

test.for([
  ["stream|from().measurement('cpus')", /No data has the measurement cpus.*Did you mean cpu\?/],
  [`${from}.where(lambda: "cpu" == "all")`, /"all" in double quotes is a field or tag.*write 'all'/],
  [`${from}.where(lambda: 'cpu' == 'all')`, /'cpu' in single quotes is a string.*write "cpu"/],
  [`${from}.where(lambda: "host" == 'd')`, /was never true.*a, b, c/],
  [`${from}|where(lambda: "v" > 200)`, /was never true.*between 40 and 97/],
  [`${from}|where(lambda: "code" == '200')`, /type int with one of type string/],
  [`${from}|window().period(10s).every(10s)|mean('stat')`, /no point has a field or tag stat.*Did you mean state/i],
  [`${from}|window().period(1h).every(1h)|mean('v')`, /still collecting.*1h/],
  [`${joined('*')}|join(m).as('a', 'b')`, /grouped by different tags.*\.on\('host'\).*host=a cpu=all/],
  [`${joined("'host'")}|shift(1s)|join(m).as('a', 'b')`, /never have the same time/],
])('says why the points stop in %s', ([script, said]) => {
  const { stop } = see(script + alert('"x" > 1'));
  expect([stop.reason, stop.remedy, ...stop.inputs.map(({ lines }) => lines.join(', '))].join(' ')).toMatch(said);
});

test('says that the data is in another database', () => {
  expect(see(from + alert('"v" > 1'), { dbrps: [{ db: 'other', rp: 'autogen' }] }).stop.reason).toMatch(
    /reads other\.autogen, but the data is in telegraf/,
  );
});

test('names an alert that fails for every point', () => {
  expect(see(from + alert('"vv" > 1')).error).toMatch(
    /^The alert in line 1 fails for every point\. No point has a field or tag vv/,
  );
});

test.for([
  [from + alert('sigma("v") > 1.0'), /^Approximate/],
  [`${from}|alert().crit(lambda: "v" > 92)`, /^Nobody would be notified/],
])('remarks on %s', ([script, remark]) => {
  const { remarks, eventCount } = see(script);
  expect([remarks, eventCount > 0]).toEqual([[expect.stringMatching(remark)], true]);
});

test('with default values in place of its files, it gives no distance and no verdict', () => {
  const script = `${from}|sideload().source('file:///limits').order('a.yml').field('limit', 92.0)${alert('"v" > "limit"')}`;
  const view = see(script, { saved: script.replace('92', '90') });

  expect(view).toMatchObject({ changes: null, remarks: [expect.stringMatching(/^Uses default values/)] });
  expect(standings(view).map(([, kind]) => kind)).toEqual(['unknown', 'unknown', 'unknown']);
});

test('a batch script queries the points, and a step shows its latest ones', () => {
  const script = `batch|query('SELECT max(v) AS v FROM telegraf.autogen.cpu').period(1m).every(1m).groupBy('host')${alert('"v" > 92')}`;
  const { groups, steps } = see(script, { step: 'query1' });

  expect(groups[0]).toMatchObject({ name: 'a', value: 95 });
  expect(steps[0].points[0].values).toEqual({ host: 'c', v: '40' });
});

test.for([
  ['stream|from(', fleet, 'script'],
  [from, 'cpu v=', 'data'],
  [`${from}@score()`, fleet, 'unreplayable'],
])('refuses %s', ([script, points, cause]) => {
  expect(see(script, { points })).toMatchObject({ kind: 'failed', cause });
});

test('a thinned curve keeps its peaks and its ends', () => {
  const curve = Array.from({ length: 5_000 }, (_, at) => [at, { 1_234: 99, 3_210: -5 }[at] ?? at % 7]);
  const kept = thinned(curve);

  expect(kept.length).toBeLessThan(410);
  expect(kept).toEqual(expect.arrayContaining([curve[0], curve[1_234], curve[3_210], curve[4_999]]));
});
