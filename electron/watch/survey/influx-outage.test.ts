import { expect, test } from 'vitest';
import { InfluxOutage } from './influx-outage.ts';

const task = (id: string, nodes: object) => ({ id, executing: true, stats: { 'node-stats': nodes } });
const findScript = (id: string) => ({
  places: [{ db: id === 'own' ? '_kapacitor' : 'd' }],
  outline: { sources: [{ node: 'query1', everyMs: id === 'hourly' ? 3_600_000 : 5_000 }] },
});
const failing = { errors: 2, otherErrors: 2 };

test.each([
  ['data stops and all due queries fail', [{}, failing], true],
  ['points still arrive', [{}, { ...failing, points: 9 }], false],
  ['another query is answered', [{}, { errors: 2 }], false],
  ['the queries have never worked', [{ emitted: 0 }, { ...failing, emitted: 0 }], false],
  ['the queries had only empty answers', [{ emitted: 0 }, { emitted: 0 }, { ...failing, emitted: 0 }], true],
  ['the errors are old', [failing, failing], false],
  ['answers have come back', [{}, failing, { ...failing, emitted: 9 }], false],
])('judges whether InfluxDB is down when %s', (_name, readings, seemsDown) => {
  const outage = new InfluxOutage();

  for (const [index, { points = 5, emitted = 5, errors = 0, otherErrors = 0 }] of readings.entries()) {
    const tasks = [
      task('own', { stream0: { collected: index } }),
      task('stream', { stream0: { collected: points } }),
      task('batch', { query1: { emitted, errors } }),
      task('other', { query1: { emitted, errors: otherErrors } }),
      task('hourly', { query1: { emitted } }),
    ];
    outage.take(tasks, findScript, index * 11_000);
  }

  expect(outage.warnings().map(({ summary }) => summary)).toEqual(seemsDown ? ['InfluxDB seems to be down'] : []);
});
