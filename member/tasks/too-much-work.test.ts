/**
 * Scripts whose points, groups or strings grow explosively. Each must fail quickly with an error that names the node,
 * and must not affect other tasks.
 */
import { expect, test } from 'vitest';
import { LineProtocolParser } from '../influx/line-protocol/parse.ts';
import type { WriteBody } from '../influx/block.ts';
import { definePipeline } from '../pipeline/define.ts';
import { FakeWorld } from '../pipeline/testing/fake-world.ts';
import { TaskRunner } from './task-runner.ts';

const source = "stream|from().measurement('m')";
const times = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => line(index)).join('\n');

const endless: Readonly<Record<string, readonly [script: string, error: RegExp]>> = {
  'unions of a node with itself': [
    `var n0 = ${source}\n${times(24, (i) => `var n${i + 1} = n${i}|union(n${i})`)}`,
    /^union\d+: stopped, because it took too much work at once/,
  ],
  'joins that double the fields': [
    `var n0 = ${source}\n${times(30, (i) => `var n${i + 1} = n${i}|join(n${i}).as('a', 'b')`)}`,
    /^join\d+: stopped/,
  ],
  'combinations beyond number': [
    `${source}|combine(lambda: TRUE, lambda: TRUE, lambda: TRUE, lambda: TRUE).as('a', 'b', 'c', 'd').max(9000000000000000000)`,
    /^combine2: stopped/,
  ],
  'a text that each eval doubles': [
    `${source}${times(40, () => `|eval(lambda: "s" + "s").as('s')`)}`,
    /^eval\d+: stopped/,
  ],
  'replacements within replacements': [
    `${source}|eval(lambda: ${'regexReplace(/./, '.repeat(25)}"s"${", '$0$0$0')".repeat(25)}).as('s')`,
    /^eval2: stopped/,
  ],
  'a message that doubles itself': [
    `${source}|alert().crit(lambda: TRUE).message('{{ $a := "x" }}${'{{ $a = print $a $a }}'.repeat(40)}{{ $a }}')`,
    /^alert2: stopped/,
  ],
  'ranges within ranges': [
    `${source}|alert().crit(lambda: TRUE).details('${'{{ range $.Fields }}'.repeat(40)}x${'{{ end }}'.repeat(40)}')`,
    /^alert2: stopped/,
  ],
  'long texts made for each event': [
    `${source}|alert().crit(lambda: TRUE).id('{{ printf "%1000000d%1000000d" 1 2 | len }}')`,
    /^alert2: stopped/,
  ],
  'long histories that are searched for each event': [
    `${source}.groupBy('host')|alert().crit(lambda: TRUE).history(1000000).flapping(0.1, 0.2)`,
    /^alert2: stopped/,
  ],
  'unions of a window with itself': [
    `var n0 = ${source}|window().period(1s).every(1s)\n${times(24, (i) => `var n${i + 1} = n${i}|union(n${i})`)}`,
    /^union\d+: stopped, because it took too much work at once/,
  ],
  'windows of the points of windows': [
    `${source}${'|window().periodCount(1000000).everyCount(1)|trickle()'.repeat(4)}`,
    /^(window|trickle)\d+: stopped/,
  ],
  'combinations of few points with many fields': [
    `${source}|combine(${Array(6).fill('lambda: TRUE').join(', ')}).as('a', 'b', 'c', 'd', 'e', 'f').max(90000000000000)|flatten().on('host')|log()`,
    /^combine2: stopped/,
  ],
};

function body(points: number, seconds: number): WriteBody {
  const lines = times(points, (i) => `m,host=h${i % 3} s="xyz",t="abc",v=${i}.5 ${seconds}`);
  const place = { database: 'db', retentionPolicy: 'rp', precision: 's', nowNs: 0n } as const;
  const parsed = new LineProtocolParser().parse(new TextEncoder().encode(lines), place);
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.value;
}

function start(runner: TaskRunner, id: string, script: string): void {
  const definition = definePipeline(script);
  if (!definition.ok) throw new Error(definition.error.message);
  const started = runner.start(
    { id, dbrps: [{ db: 'db', rp: 'rp' }] },
    definition.value,
    new FakeWorld().environment(id),
    null,
  );
  expect(started).toEqual({ ok: true, value: undefined });
}

test.each(Object.entries(endless))('%s stop only their own task', (_, [script, error]) => {
  const runner = new TaskRunner();
  start(runner, 'bad', script);
  start(runner, 'good', `${source}|httpOut('o')`);
  for (const seconds of [1_600_000_000, 1_600_000_001])
    for (const id of runner.targets('db', 'rp')) runner.deliver(id, body(500, seconds));
  expect(runner.takeFailures()).toEqual([{ task: 'bad', error: expect.stringMatching(error) }]);
  expect(runner.executingIds()).toEqual(['good']);
  expect(runner.stats('good')?.nodes.at(-1)?.values['collected']).toBe(1000);
});

test('a lambda that inserts itself twice, forty times over, is refused', () => {
  const script = `var l0 = lambda: "s"\n${times(40, (i) => `var l${i + 1} = lambda: l${i} + l${i}`)}\n${source}|eval(l40).as('s')`;
  const definition = definePipeline(script);
  if (!definition.ok) throw new Error(definition.error.message);
  const started = new TaskRunner().start(
    { id: 'bad', dbrps: [] },
    definition.value,
    new FakeWorld().environment('bad'),
    null,
  );
  expect(started).toEqual({ ok: false, error: expect.stringContaining('stopped, because it took too much work') });
});

test('a hundred thousand points in one body, through twenty nodes and moving windows, are no problem', () => {
  const runner = new TaskRunner();
  const chain = '|eval(lambda: "v" * 2.0).as(\'v\').keep()|where(lambda: "v" >= 0.0)'.repeat(10);
  start(
    runner,
    'long',
    `${source}.groupBy('host')${chain}|window().periodCount(100).everyCount(10)|mean('v')|httpOut('o')`,
  );
  for (const id of runner.targets('db', 'rp')) runner.deliver(id, body(100_000, 1_600_000_000));
  expect(runner.takeFailures()).toEqual([]);
});

test('refuses a chain of nodes that is too long for the stack', () => {
  const half = "|eval(lambda: 1.0).as('v')".repeat(130);
  expect(definePipeline(`var a = ${source}${half}\na${half}`)).toMatchObject({
    ok: false,
    error: { message: 'the script chains 262 nodes: at most 250 are allowed' },
  });
});

test.each([
  [`${source}.groupBy('${'x'.repeat(70_000)}')`, 'dimension names may total at most 65535 characters, not 70000'],
  [
    `${source}|httpPost('http://h').header('a', '${'x'.repeat(70_000)}')`,
    'headers may total at most 16384 characters, not 70001',
  ],
])('refuses what no server or database accepts: %#', (script, message) => {
  expect(definePipeline(script)).toMatchObject({ ok: false, error: { message: expect.stringContaining(message) } });
});
