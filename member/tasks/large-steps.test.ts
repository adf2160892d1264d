/** Valid tasks of which one step works on far more than it is given in that step, or on very wide rows. None is stopped. */
import { expect, test } from 'vitest';
import { LineProtocolParser } from '../influx/line-protocol/parse.ts';
import { definePipeline } from '../pipeline/define.ts';
import { FakeWorld } from '../pipeline/testing/fake-world.ts';
import { TaskRunner } from './task-runner.ts';

const start = 1_600_000_200;
const from = (name: string): string => `stream|from().measurement('${name}')`;
const both = (rest: string): string => `var a = ${from('a')}\nvar b = ${from('b')}\na|${rest}`;
/** Costs about 10,000 units of work for each point, and hardly any time. */
const costly = '|eval(lambda: "s" + "s").as(\'twice\')';
const text = `s="${'x'.repeat(520)}"`;

/** A write has `count` lines. */
type Write = readonly [count: number, line: (index: number) => string];

const spread = (name: string, writes: number, line: (index: number) => string): readonly Write[] =>
  Array.from({ length: writes }, (_, write) => [5_000, (i) => `${name},${line(5_000 * write + i)}`]);
const oneEachSecond = spread('a', 6, (i) => `host=h ${text} ${start + i}`);
const wide = Array.from({ length: 2_000 }, (_, k) => `f${k}=1`).join();

const large: Readonly<Record<string, readonly [script: string, writes: readonly Write[]]>> = {
  'a long window': [
    `${from('a')}|window().period(10h).every(10h)${costly}`,
    [...oneEachSecond, [1, () => `a ${text} ${start + 36_000}`]],
  ],
  'windows that are regrouped': [
    `${from('a')}|window().period(10h).every(10h)|groupBy('host')${costly}`,
    [...oneEachSecond, [1, () => `a ${text} ${start + 36_000}`], [1, () => `a ${text} ${start + 72_000}`]],
  ],
  'a window after each point': [
    `${from('a')}|window().periodCount(3000).everyCount(1)|count('v')`,
    spread('a', 1, (i) => `host=h v=1 ${start + i}`),
  ],
  'a union whose other side is late': [
    both(`union(b)${costly}`),
    [...oneEachSecond, [1, () => `b ${text} ${start + 36_000}`]],
  ],
  'a join whose other side is late': [
    both(`join(b).as('a', 'b').fill(0)${costly.replaceAll('"s"', '"a.s"')}`),
    [...oneEachSecond, [1, () => `b ${text} ${start + 36_000}`]],
  ],
  'wide rows': [`var a = ${from('a')}\na|join(a).as('a', 'b')`, [[300, (i) => `a ${wide} ${start + i}`]]],
};

function running(script: string): TaskRunner {
  const [runner, definition] = [new TaskRunner(), definePipeline(`${script}|httpOut('o')`)];
  if (!definition.ok) throw new Error(definition.error.message);
  const world = new FakeWorld();
  runner.start({ id: 't', dbrps: [{ db: 'db', rp: 'rp' }] }, definition.value, world.environment('t'), null);
  return runner;
}

const outcomeOf = (runner: TaskRunner) => ({
  failures: runner.takeFailures(),
  hasResults: Number(runner.stats('t')?.nodes.at(-1)?.values['collected']) > 0,
});

test.each(Object.entries(large))('%s', (_, [script, writes]) => {
  const [runner, parser] = [running(script), new LineProtocolParser()];
  for (const [length, line] of writes) {
    const lines = new TextEncoder().encode(Array.from({ length }, (_none, i) => line(i)).join('\n'));
    const body = parser.parse(lines, { database: 'db', retentionPolicy: 'rp', precision: 's', nowNs: 0n });
    if (!body.ok) throw new Error(body.error);
    runner.deliver('t', body.value);
  }
  expect(outcomeOf(runner)).toEqual({ failures: [], hasResults: true });
});

test('a large answer to a query', () => {
  const runner = running(`batch|query('SELECT * FROM "db"."rp"."m"').period(1d).every(1d)|groupBy('host')|count('f0')`);
  const timesNs = Array.from({ length: 1_200 }, (_, i) => BigInt(start + i) * 1_000_000_000n);
  const values = timesNs.map(() => 1);
  const fields = Array.from({ length: 600 }, (_, k) => ({ name: `f${k}`, values }));
  for (const timeNs of [1n, 2n])
    runner.deliverBatch('t', 0, { name: 'm', tags: {}, byName: false, timeNs, timesNs, fields });
  expect(outcomeOf(runner)).toEqual({ failures: [], hasResults: true });
});
