/** Names with a special meaning in JavaScript must work like any other name. */
import { expect, test } from 'vitest';
import { present } from '../base/errors/assert.ts';
import { RunningScript } from './testing/run-script.ts';
import { wholeOutput } from './testing/whole-output.ts';

const line = 'm,__proto__=a,constructor=b,toString=c __proto__=1,valueOf="x" 1000000000';
const ownTags = [
  ['__proto__', 'a'],
  ['constructor', 'b'],
  ['toString', 'c'],
];

test('tags and fields named after Object properties appear in event data, in the log and in written points', () => {
  const script = new RunningScript(`stream
    |from().groupBy('constructor')
    |alert().id('{{ index .Tags "constructor" }}{{ index .Tags "valueOf" }}').crit(lambda: TRUE).topic('t')
    |log()
    |httpOut('o')
    |influxDBOut().database('d').retentionPolicy('r').tag('hasOwnProperty', 'd')`);
  script.write(line);
  const { series, event } = present(script.world.publications[0], 'publication');
  expect(event).toBe('b');
  expect(Object.entries(present(series[0], 'series').tags)).toEqual(ownTags);
  expect(series[0]).toMatchObject({ columns: ['time', '__proto__', 'valueOf'], values: [[1_000_000_000n, 1, 'x']] });
  const logged = present(
    script.world.logs.find(({ message }) => message === 'point'),
    'point in the log',
  );
  expect(Object.entries(logged.values ?? {})).toEqual([
    ['__proto__', 1],
    ['valueOf', 'x'],
  ]);
  expect(Object.entries(logged.tags ?? {})).toEqual(ownTags);
  script.run.finish();
  expect(script.world.writes.map(({ lines }) => lines)).toEqual([
    'm,__proto__=a,constructor=b,hasOwnProperty=d,toString=c __proto__=1,valueOf="x" 1000000000\n',
  ]);
  expect(wholeOutput(script.run, 'o')?.series).toMatchObject([{ columns: ['time', '__proto__', 'valueOf'] }]);
});

test('a batch keeps tags that are named after Object properties, even when no field has the same name', () => {
  const script = new RunningScript(`stream
    |from()
    |window().periodCount(1).everyCount(1)
    |alert().crit(lambda: TRUE).topic('t')
    |httpOut('o')`);
  script.write(line);
  const columns = ['time', '__proto__', '__proto__', 'constructor', 'toString', 'valueOf'];
  const [{ series } = { series: [] }] = script.world.publications;
  expect(series).toMatchObject([{ columns, values: [[1_000_000_000n, 1, 1, 'b', 'c', 'x']] }]);
});

test('a tag named after an Object property works in groupBy, default and combine', () => {
  const script = new RunningScript(`var a = stream|from().groupBy('__proto__')
    a|default().tag('constructor', 'new')|httpOut('default')
    a|combine(lambda: "v" == 1.0, lambda: "v" == 2.0).as('one', 'two')|httpOut('combine')`);
  script.write('m,__proto__=a v=1 1', 'm,__proto__=a v=2 1', 'm,__proto__=a v=3 2');
  const tagsOf = (output: string) =>
    wholeOutput(script.run, output)?.series?.map((row) => Object.entries(row?.tags ?? {}));
  expect(tagsOf('default')).toEqual([
    [
      ['__proto__', 'a'],
      ['constructor', 'new'],
    ],
  ]);
  expect(tagsOf('combine')).toEqual([[['__proto__', 'a']]]);
});

test.each([
  ['eval', `|eval(lambda: 'a').as('__proto__').tags('__proto__').keep('v')`],
  ['sideload', `|sideload().source('file:///side').tag('__proto__', 'a')`],
  ['swarmAutoscale', `|swarmAutoscale().serviceName('a').outputServiceNameTag('__proto__').replicas(lambda: 2)`],
  [
    'swarmAutoscale after groupBy',
    `|default().tag('__proto__', 'a')|groupBy('__proto__')|swarmAutoscale().serviceName('a').replicas(lambda: 2)`,
  ],
])('%s can set a tag named __proto__', (_name, nodes) => {
  const script = new RunningScript(`stream|from()${nodes}|httpOut('o')`);
  script.world.replicas.set('a', 1);
  script.write('m v=1 1');
  const tags = wholeOutput(script.run, 'o')?.series?.map((row) => Object.entries(row?.tags ?? {}));
  expect(tags).toEqual([[['__proto__', 'a']]]);
});

test("a template can't call methods that only JavaScript objects have", () => {
  const script = new RunningScript(`stream
    |from()
    |alert().crit(lambda: TRUE).message('{{ .Time.constructor }}').topic('t')`);
  script.write(line);
  expect(script.run.stats().nodes.at(-1).lastError.error).toMatch(/constructor/);
});
