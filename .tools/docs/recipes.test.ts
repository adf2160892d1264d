/** Runs the scripts in recipes.md on data for which the page says what they do. */
import { expect, test } from 'vitest';
import { readGuide, scriptsOf } from '../../e2e/fixtures/guide-page.ts';
import { preview } from '../../electron/authoring/preview/preview.ts';
import { utc } from '../../member/base/time/time-zone.ts';
import { definePipeline } from '../../member/pipeline/define.ts';

/** Monday, 2 March 2026, 07:50 UTC. */
const startSeconds = 1_772_437_800;

/** One step for each minute, with a line or several. An empty step is a minute without data. */
function play(script, steps, more = {}) {
  const lines = steps.flatMap((step, minute) =>
    [step].flat().map((line) => `${line} ${startSeconds + 60 * minute}000000000`),
  );
  const input = { script, type: null, wallNs: 0n, ending: 'open', keepsWrites: true, ...more };
  const dbrps = [{ db: 'telegraf', rp: 'autogen' }];

  const shown = preview({ ...input, dbrps, writes: [{ points: lines.join('\n') }] }, () => 0, utc);
  expect(shown.message).toBeUndefined();
  expect(shown.nodes.flatMap(({ lastError }) => lastError ?? [])).toEqual([]);
  return shown;
}

const recipe = (anchor) => scriptsOf(readGuide(`recipes.md#${anchor}`))[0];
const times = (count, value) => Array.from({ length: count }, () => value);
const minuteOf = (timeNs) => (Number(timeNs / 1_000_000_000n) - startSeconds) / 60;
const mem = (value, tags = 'host=a') => `mem,${tags} used_percent=${value}`;
const syslog = 'syslog,host=a,severity=err message="failed"';
const request = (status) => `requests,service=a status=${status}i`;
const rack = (a, b) => [mem(a, 'host=a,rack=r'), mem(b, 'host=b,rack=r')];
const room = (celsius) => `room,room=a celsius=${celsius}`;

const limits = new Map([
  ['host/db-01.yml', new Map([['limit', 97]])],
  ['role/cache.yml', new Map([['limit', 99]])],
]);

test.for([
  [
    'only-if-it-lasts-and-recover-only-if-that-lasts',
    [95, 95, 50, 95, 95, 95, 50, 95, ...times(5, 50)].map((value) => mem(value)),
    ['CRITICAL at 5', 'OK at 12'],
  ],
  [
    'a-different-threshold-for-each-host',
    [mem(95, 'host=db-01'), mem(95, 'host=b,role=cache'), mem(95), mem(98, 'host=db-01,role=cache')],
    ['CRITICAL at 2', 'CRITICAL at 3'],
    { sideload: new Map([['file:///etc/kapacitor/limits', limits]]) },
  ],
  [
    'when-a-value-changes',
    ['up', 'up', 'down', 'down', 'up'].map((status) => `service,host=a status="${status}"`),
    ['INFO at 0', 'INFO at 2', 'INFO at 4'],
  ],
  [
    'compare-with-the-previous-point',
    [600, 660, 10, 70].map((uptime) => `system,host=a uptime=${uptime}i`),
    ['WARNING at 2', 'OK at 3'],
  ],
  [
    'how-much-a-counter-has-grown',
    [5000, 5600, 10, 610, 620].map((requests) => `nginx,host=a requests=${requests}i`),
    ['WARNING at 4'],
  ],
  [
    'a-change-in-percent',
    [...times(12, 100), ...times(3, 40)].map((requests) => `traffic,site=a requests=${requests}`),
    ['CRITICAL at 13'],
  ],
  [
    'a-value-that-is-stuck',
    [...times(14, 20), 21, 22].map((celsius) => `sensor,id=a celsius=${celsius}`),
    ['WARNING at 11', 'OK at 15'],
  ],
  [
    'anomalies-and-outliers',
    [...times(10, [50, 52]).flat(), 90, 51].map((value) => mem(value)),
    ['WARNING at 20', 'OK at 21'],
  ],
  [
    'compare-each-point-with-a-rolling-window',
    [...times(10, [50, 52]).flat(), 90, 51].map((value) => mem(value)),
    ['WARNING at 20', 'OK at 21'],
  ],
  [
    'count-events-and-get-0-when-there-are-none',
    [times(11, syslog)],
    ['CRITICAL at 1', 'OK at 6'],
    { restNs: 600_000_000_000n },
  ],
  [
    'an-error-rate-or-a-share-of-the-time',
    [200, 500, ...times(7, 200)].map((status) => request(status)),
    ['CRITICAL at 2', 'OK at 7'],
  ],
  ['several-hosts-at-once', [rack(95, 50), rack(95, 95), ...times(7, rack(50, 95))], ['CRITICAL at 2', 'OK at 7']],
  [
    'a-warning-that-becomes-critical-after-a-while',
    [50, ...times(32, 95), 50].map((value) => mem(value)),
    ['WARNING at 1', 'CRITICAL at 31', 'OK at 33'],
  ],
  [
    'two-measurements-or-series-with-different-intervals',
    [['thermostat,room=a celsius=20', room(20)], ...[21, 25, 25, 20, 20].map((celsius) => room(celsius))],
    ['WARNING at 3', 'OK at 5'],
  ],
  ['once-a-day-at-a-fixed-time', times(15, mem(50)), ['INFO at -1430']],
])('the recipe %s raises its alerts', ([anchor, steps, expected, more]) => {
  const { alerts } = play(recipe(anchor), steps, more);
  expect(alerts.map(({ level, timeNs }) => `${level} at ${minuteOf(timeNs)}`)).toEqual(expected);
});

test('the recipe for a change in percent ends its alert with a number, even without any traffic', () => {
  const steps = [...times(12, 100), ...times(13, 0)].map((requests) => `traffic,site=a requests=${requests}`);
  const showingPercent = `${recipe('a-change-in-percent')}.message('{{ .Level }} {{ index .Fields "percent" }}')`;
  expect(play(showingPercent, steps).alerts.map(({ message }) => message)).toEqual(['CRITICAL -100', 'OK 0']);
});

test('the downsampling recipe writes each mean with its tags', () => {
  const { written } = play(recipe('downsample-like-a-continuous-query'), times(12, mem(50)));
  expect(written[0].lines).toContain(`mem_5m,host=a mean_used_percent=50 ${startSeconds}000000000`);
});

test('the recipe that stores alerts writes each change of level', () => {
  const steps = [50, 95, 95, 50].map((value) => mem(value));
  const { written } = play(recipe('store-alerts-in-influxdb'), steps, { ending: 'closed' });
  const lines = written.map((write) => write.lines).join('');
  expect(lines.match(/level=\w+/g)).toEqual(['level=CRITICAL', 'level=OK']);
});

/** The first piece of code in each row of the first table. */
function snippetsOf(text) {
  const [table] = text.match(/(^\|.*\n)+/m);
  return Array.from(table.matchAll(/^\|[^|]+\| `([^`]+)`/gm), ([, code]) => code.replaceAll('\\|', '|'));
}

test.for(snippetsOf(readGuide('recipes.md')))('the line %s compiles', (line) => {
  const node = line.startsWith('.where') ? '' : '|alert()';
  expect(definePipeline(`stream|from()${node}${line}`).error).toBeUndefined();
});

test.for(snippetsOf(readGuide('recipes.md#rename-convert-and-reshape')))('the step %s passes points on', (step) => {
  const point = 'm,host=a,port=80,sensor=inlet old=1,code=1i,value=1.236';
  const { nodes } = play(`stream|from()${step}|log()`, times(3, point), { ending: 'closed' });
  expect(nodes.at(-1).emitted).toBeGreaterThan(0);
});

test('the rolling window is quiet for a constant value', () => {
  const { alerts } = play(recipe('compare-each-point-with-a-rolling-window'), times(40, mem(41.7)));
  expect(alerts).toEqual([]);
});
