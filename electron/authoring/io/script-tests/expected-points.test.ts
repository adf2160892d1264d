import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder } from '../../../../member/io/testing/project-folder.ts';
import { hasPassed, runTestsIn } from './test-folder.ts';
import { updateTest } from './update-file.ts';

const sums = `stream|from().measurement('orders').groupBy('shop')|window().period(2m).every(2m).align()|sum('n').as('n')`;
const rollUp = `${sums}|influxDBOut().database('year').measurement('orders_2m').precision('s')`;
const head = 'script: a.tick\nseries: |\n  every 1m\n  orders,shop=1 n: 0.1, 0.2, 4, 5, 6\n';
const point = (minute: number, n: number, more = '') =>
  `  - { time: 2026-01-01 00:0${minute}:00 +0000, measurement: orders_2m, tags: { shop: 1 }, fields: { n: ${n} }${more} }\n`;

async function tested(script: string, text: string) {
  const dir = projectFolder({ 'a.tick': script, 'a.test.yml': text });
  const { value } = await runTestsIn(dir, () => {}, { isStrict: true }).next();
  return { dir, ...value };
}

test.each([rollUp, `${sums}|kapacitorLoopback().database('year').retentionPolicy('autogen').measurement('orders_2m')`])(
  'expects the points of %s',
  async (script) => {
    const { result } = await tested(script, `${head}points:\n${point(4, 9, ', dbrp: year.autogen')}${point(2, 0.3)}`);
    expect([hasPassed(result), result.value.points.written]).toEqual([true, 2]);
  },
);

test.each([
  ['another value', point(4, 8)],
  ['another time', point(5, 9)],
  ['another database', point(4, 9, ', dbrp: week.autogen')],
])('fails for a point with %s, and an update corrects it', async (_name, wrong) => {
  const failed = await tested(rollUp, `${head}points:\n${point(2, 0.3)}${wrong}`);
  expect(failed.result.value.points).toMatchObject({
    missing: [{ index: 1 }],
    unexpected: [{ time: '2026-01-01T00:04:00Z', tags: { shop: '1' }, fields: { n: 9 } }],
  });
  expect(hasPassed((await updateTest(failed.dir, failed, {})).result)).toBe(true);
  expect(readFileSync(join(failed.dir, 'a.test.yml'), 'utf8')).toContain(
    `${point(2, 0.3)}  - { time: 2026-01-01T00:04:00Z`,
  );
});

test('refuses a misspelt key of a point', async () => {
  const { result } = await tested(rollUp, `${head}points:\n${point(2, 0.3, ', db: year')}`);
  expect(result.error).toContain('there is no setting db');
});

test('a failing history fails a test of points, but not a test of alerts', async () => {
  const script = `stream|from().measurement('link')|alert().id('a').crit(lambda: "state" == 'down').topic('t')
    |eval(lambda: float("state")).as('value')|influxDBOut()`;
  const text = `script: a.tick\nseries: |\n  link state: "down"\nalerts: [{ time: 2026-01-01T00:00:00Z, level: CRITICAL, id: a }]\n`;
  const { result, warnings } = await tested(script, text);
  expect([hasPassed(result), warnings]).toEqual([true, [expect.stringMatching(/^eval3 has failed, but no alert/)]]);
  expect((await tested(script, `${text}points: []`)).result.error).toMatch(/^eval3 failed for every point/);
});
