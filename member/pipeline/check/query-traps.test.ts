import { expect, test } from 'vitest';
import { seriesToLines } from '../../../electron/contract/series/series-points.ts';
import { firedEvents } from '../../../electron/authoring/preview/fired-events.ts';
import { preview } from '../../../electron/authoring/preview/preview.ts';
import { findProblems } from '../../../electron/authoring/check/check-script.ts';
import { applyFix } from './finding.ts';

const query = (value: string, times = '.period(1m).every(1m)', where = ''): string =>
  `dbrp "d"."r"\nbatch|query('SELECT ${value} AS x FROM d.r.m${where}')${times}.align()`;
const alert = (condition: string): string => `|alert().crit(lambda: ${condition}).stateChangesOnly().topic('t')`;
const counted = (barrier: string): string =>
  `stream|from()|barrier().idle(2m)${barrier}|window().period(1m).every(1m).align()|count('v')${alert('"count" > 0')}`;
const rules = (script: string) => findProblems(script).map(({ rule }) => rule);

const points = seriesToLines('every 10s\nm v: 10 for 20m').value;
const levels = (script: string): string =>
  firedEvents(
    preview(
      {
        script,
        type: null,
        wallNs: 0n,
        restNs: script.startsWith('stream') ? 600_000_000_000n : 0n,
        writes: [{ points }],
      },
      () => 0,
    ),
  )
    .map(({ level }) => level)
    .join();

// Each row has the rule, a script with the trap and its levels, and the corrected script and its levels. Null stands for the offered fix.
test.for([
  [
    'one-row',
    `${query('mean(v)')}|stateDuration(lambda: "x" > 5.0)${alert('"state_duration" > 99.0')}`,
    /^$/,
    null,
    'CRITICAL',
  ],
  [
    'one-row',
    `${query('mean(v)')}|where(lambda: TRUE)|stateCount(lambda: "x" > 5.0)${alert('"state_count" > 2')}`,
    /^$/,
    null,
    'CRITICAL',
  ],
  ['one-row', `${query('last(v)')}|derivative('x')${alert('"x" == 0.0')}`, /^$/, null, 'CRITICAL'],
  [
    'no-period',
    query('mean(v)', '.every(1m)', ' WHERE time > now() - 5m') + alert('TRUE'),
    /^$/,
    query('mean(v)') + alert('TRUE'),
    'CRITICAL',
  ],
  [
    'cut-interval',
    query('sum(v)', '.period(5m).every(1m).groupBy(time(5m))') + alert('"x" < 300.0'),
    /^(CRITICAL,OK,){3}/,
    null,
    'CRITICAL,OK',
  ],
  [
    'query-duration',
    query('mean(v)', undefined, ' WHERE time > now() - 5min') + alert('TRUE'),
    /^$/,
    query('mean(v)', undefined, ' WHERE time > now() - 5m') + alert('TRUE'),
    'CRITICAL',
  ],
  ['deleted-count', counted('.delete(TRUE)'), /^CRITICAL$/, counted(''), 'CRITICAL,OK'],
])('%s names a rule that fails on steady data, and its remedy works (%#)', ([rule, script, wrong, given, right]) => {
  expect(rules(script)).toEqual([rule]);
  expect(levels(script)).toMatch(wrong);
  const corrected = given ?? applyFix(script, findProblems(script)[0].fix);
  expect([rules(corrected), levels(corrected)]).toEqual([[], right]);
});

test.for([
  `${query('v')}|derivative('x')`,
  `${query('mean(v)', '.period(5m).every(1m).groupBy(time(1m))')}|stateCount(lambda: TRUE)`,
  query('sum(v)', '.period(5m).every(1m).groupBy(time(1m))'),
  query('sum(v) / sum(w)', '.period(5m).every(1m).groupBy(time(5m))'),
  `${query('sum(v)', '.period(5m).every(1m).groupBy(time(5m))')}|sum('x')`,
  query('mean(v)', undefined, ' WHERE "5min" =~ /5min/'),
])('accepts %s', (script) => {
  expect(rules(script + alert('TRUE'))).toEqual([]);
});

test.for([
  ['dbrp "d"."r"\n', 'error'],
  ['', 'warning'],
])('says what to write if a query lacks its database, after %j', ([start, severity]) => {
  expect(findProblems(`${start}batch|query('SELECT v FROM m').period(1m).every(1m)`)).toMatchObject([
    { severity, message: expect.stringContaining('FROM "telegraf"."autogen"."cpu"') },
  ]);
});

const cut = (value = 'sum(v)', period = '10m'): string =>
  query(value, `.period(${period}).every(1m).groupBy(time(5m))`);
const above = alert('"x" > 100');

test.for([
  ['note', cut() + above],
  ['note', `var limit = 100\n${cut('sum(v) / 60', '12m')}${alert(`limit <= "x" AND "host" != 'a'`)}`],
  ['note', `${cut()}|eval(lambda: float("x") * 8.0).as('x')${above}`],
  ['warning', cut('sum(v)', '9m') + above],
  ['warning', cut('500 - sum(v)') + above],
  ['warning', `${cut()}${above}.all()`],
  ['warning', `${cut()}${above}.warn(lambda: "x" < 5)`],
  ['warning', cut() + alert('"x" > 100 OR "x" == 0')],
  ['warning', `${cut()}|last('x').as('x')${above}`],
  ['warning', `${cut()}|eval(lambda: 500.0 - "x").as('x')${above}`],
  ['warning', `${cut()}${above}|influxDBOut().database('out')`],
])('a cut interval is a %s in %s', ([severity, script]) => {
  expect(findProblems(script).filter(({ rule }) => rule === 'cut-interval')).toMatchObject([{ severity }]);
});

test('a rule that gets only the note keeps its level on steady data', () => {
  expect(levels(cut() + alert('"x" > 290'))).toBe('CRITICAL');
});

test.each(["|httpPost('http://receiver.test/')", '|barrier().idle(5m)'])(
  'a harmless cut interval is a note below %s',
  (node) => {
    const query = "batch|query('SELECT sum(n) FROM d.r.m').period(5m).every(1m).groupBy(time(1m))";
    const findings = findProblems(`${query}${node}|alert().crit(lambda: "sum" > 9).topic('t')`);

    expect(findings.filter(({ rule }) => rule === 'cut-interval')).toMatchObject([{ severity: 'note' }]);
  },
);
