import { expect, test } from 'vitest';
import { hiddenText } from '../../api/hidden.ts';
import { outlineOf } from './outline.ts';
import { defineWithStandIns } from './stand-ins.ts';

const units = (outline) => Object.fromEntries(outline.nodes.map(({ name, unit }) => [name, unit]));
const feeders = (outline) => outline.nodes.filter(({ feedsAlert }) => feedsAlert).map(({ name }) => name);

test('outlines a windowed rule with a branch for its history', () => {
  const outline = outlineOf(
    'cpu',
    `dbrp "telegraf"."autogen"
    var prefix = 'team-'
    var expect_data = 5m
    var rule = stream|from().measurement('cpu').groupBy('host')|window().period(1m).every(10s)|mean('idle')
      |alert().id('cpu:{{ index .Tags "host" }}').warn(lambda: "mean" < 9).topic(prefix + 'a').slack().channel('#a')
    rule|eval(lambda: float("mean")).as('value').quiet()|influxDBOut().database('history').measurement('alerts')`,
  );
  expect(outline).toMatchObject({
    known: 'all',
    dbrps: [{ db: 'telegraf', rp: 'autogen' }],
    sources: [{ node: 'from1', db: '', measurement: 'cpu', everyMs: 0 }],
    alerts: [
      {
        node: 'alert4',
        topic: 'team-a',
        levels: ['OK', 'WARNING'],
        id: [
          { kind: 'text', text: 'cpu:' },
          { kind: 'tag', text: 'host' },
        ],
        handlers: [{ kind: 'slack', options: { channel: '#a' } }],
        isDeadman: false,
        periodMs: 60_000,
      },
    ],
    outputs: [{ kind: 'influxDBOut', into: { db: 'history', rp: '', measurement: 'alerts' } }],
    expectedMs: 300_000,
  });
  expect(units(outline)).toMatchObject({ window2: 'points', mean3: 'batches', alert4: 'points' });
  expect(feeders(outline)).toEqual(['stream0', 'from1', 'window2', 'mean3', 'alert4']);
});

test('a deadman depends on the node that it watches', () => {
  const outline = outlineOf('gone', `stream|from().measurement('cpu')|deadman(0.0, 1m).topic('t')`);
  expect(outline.alerts).toMatchObject([{ isDeadman: true, levels: ['OK', 'CRITICAL'] }]);
  expect(feeders(outline)).toContain('from1');
});

test('names what queries read, as far as the script shows it', () => {
  const sourcesOf = (node) => outlineOf('q', `batch|${node}|alert().crit(lambda: TRUE)`).sources;
  expect(sourcesOf(`query('SELECT x FROM "a"."b".cpu, "a"."b"./^disk/').period(1m).every(30s)`)).toEqual([
    { node: 'query1', db: 'a', rp: 'b', measurement: 'cpu', everyMs: 30_000 },
    { node: 'query1', db: 'a', rp: 'b', measurement: null, everyMs: 30_000 },
  ]);
  expect(sourcesOf(`queryFlux('from(bucket: "a")').cron('0 9 * * 1-5')`)).toMatchObject([
    { db: null, measurement: null, everyMs: 3 * 86_400_000 },
  ]);
});

test('a stand-in takes any option, and the rest of the script is checked', () => {
  const script = (rest) => `var f = stream|from()@smooth().size(3, 'x')\nf.other(1s)\nf${rest}`;
  const outline = outlineOf('u', script(`|alert().crit(lambda: TRUE).topic('t')`));
  expect(outline).toMatchObject({ known: 'partly', alerts: [{ topic: 't' }] });
  expect(units(outline)).toMatchObject({ smooth2: 'points', alert3: 'unknown' });
  expect(defineWithStandIns(script('|alert().topik(1)')).defined.error).toMatchObject({
    line: 3,
    message: expect.stringContaining('topik'),
  });
});

test.each([
  ['stream|from()|nothing()', 'not-compiled'],
  [`// ${hiddenText}\n`, 'hidden'],
])('%s has no outline', (script, why) => {
  expect(outlineOf('t', script)).toEqual({ known: 'nothing', why });
});
