import { expect, test } from 'vitest';
import { backtestCsv } from './csv-backtest.ts';

const startMs = Date.UTC(2026, 2, 2);
const alert = (limit) => `|alert().id('{{ index .Tags "sensor" }}').crit(lambda: "degrees" > ${limit})`;
const stream = "stream|from().measurement('room').groupBy('sensor')";
const batch = `batch|query('SELECT max(degrees) AS degrees FROM d.r.room').period(1m).every(1m).align().groupBy('sensor')`;
const version = (script) => ({ task: 'hot', script, dbrps: [{ db: 'd', rp: 'r' }], vars: {} });

// Sensor 7 is hot in minute 999, where a piece ends, and in the last one.
const rows = Array.from({ length: 2_500 }, (_, minute) => {
  const time = new Date(startMs + minute * 60_000).toISOString();
  return `${time},7,${minute === 999 || minute === 2_499 ? 41 : 20}\n${time},8,19\n`;
});
const csv = `time,Sensor,degrees\n${rows.join('')}`;

test.for([
  [stream, 0],
  [batch, 1],
])('runs the whole file piece by piece, through both versions of %s', ([source, lag]) => {
  const notices = [...backtestCsv({ csv, draft: version(source + alert(30)), deployed: version(source + alert(50)) })];
  const changes = notices.flatMap((notice) => notice.changes ?? []);

  expect(notices.map(({ kind }) => kind)).toEqual(['opened', 'progress', 'progress', 'progress', 'done']);
  expect(notices[0].fromMs).toBe(startMs);
  expect(notices.at(-2)).toMatchObject({ reachedMs: notices[0].toMs, points: 5_000, series: 2 });
  expect(changes.map((one) => [one.version, one.id, one.level, (one.at - startMs) / 60_000 - lag])).toEqual([
    ['draft', '7', 'CRITICAL', 999],
    ['draft', '7', 'OK', 1_000],
    ['draft', '7', 'CRITICAL', 2_499],
  ]);
});

test.for([
  ['time,cpu.degrees\n1,41', 'the file has none of the measurements that the script reads'],
  ['time,degrees\n1,41\n1,19', 'two rows have "degrees" at 1'],
])('fails for %j instead of counting no page', ([text, message]) => {
  const notices = [...backtestCsv({ csv: text, draft: version(stream + alert(30)), deployed: null })];
  expect(notices.at(-1)).toEqual({ kind: 'failed', message: expect.stringContaining(message) });
});
