import { describe, expect, test } from 'vitest';
import { definePipeline } from './define.ts';
import { readParameters } from './graph/parameters.ts';
import { RunningScript } from './testing/run-script.ts';

const levelsOf = ({ world }) => world.publications.map(({ level }) => level).join(' ');
const alert = `|alert().warn(lambda: "w" > 0).crit(lambda: "c" > 0).stateChangesOnly().topic('t')`;

describe('a level whose lambda fails', () => {
  test.for([
    ['does not end', ['c=1', 'other=1', 'w=1', 'c=1', 'c=0'], 'CRITICAL OK'],
    ['lets a higher level raise the alert', ['w=1', 'c=1'], 'WARNING CRITICAL'],
    ['is skipped if it is not the current one', ['w=1', 'w=0'], 'WARNING OK'],
  ])('%s', ([, points, levels]) => {
    const script = new RunningScript(`stream|from()${alert}`);
    script.write(...points.map((fields, second) => `m ${fields} ${second}000000000`));
    expect(levelsOf(script)).toBe(levels);
  });

  test('ends in a batch only if some point can be judged', () => {
    const script = new RunningScript(`stream|from()|window().periodCount(2).everyCount(2)${alert}`);
    script.write('m c=1 1', 'm c=1 2', 'm x=1 3', 'm x=1 4');
    expect(levelsOf(script)).toBe('CRITICAL');
    script.write('m c=0 5', 'm x=1 6');
    expect(levelsOf(script)).toBe('CRITICAL OK');
  });
});

test.for([
  ['id', { event: 'task:m:nil', message: 'task:m:nil is CRITICAL' }],
  ['message', { event: 'm:nil', message: 'm:nil is CRITICAL' }],
  ['details', { details: 'm:nil is CRITICAL' }],
] as const)('an alert whose %s template fails goes out with a plain text', ([property, expected]) => {
  const script = new RunningScript(`stream|from()${alert}.${property}('{{ .Nope }}')`);
  script.write('m c=1 1');
  expect(script.world.publications).toMatchObject([expected]);
  expect([script.run.error(), script.run.stats().nodes[2].lastError.error]).toEqual([
    null,
    expect.stringContaining('Nope'),
  ]);
});

test.for([
  ['if(isPresent("x"), float("x") / 2.0, 0.0)', [2, 0, 0]],
  ['if("n" == 0, 0, 8 / "n")', [8, 0, 4]],
  ['if(isPresent("x"), "x", count())', [4, 2, 3]],
] as const)('%s ignores the branch that it does not take', ([lambda, values]) => {
  const script = new RunningScript(`stream|from()|eval(lambda: ${lambda}).as('r')|httpPost('http://collector/r')`);
  for (const line of ['m x=4i,n=1i 1', 'm n=0i 2', 'm n=2i 3']) script.write(line);
  expect(script.posted('r').map(({ series }) => series[0].values[0][1])).toEqual(values);
});

test.for([
  ['eval', `|eval(lambda: "x" * 2.0).as('y')`, ['a=1', 'a=1'], 'eval2'],
  ['an alert', alert, ['a=1', 'a=1'], 'alert2'],
  ['a filter that only drops the good points', `|where(lambda: "a" > 5)`, ['b=1', 'a=1', 'b=1'], undefined],
  ['an alert that can judge some points', alert, ['a=1', 'c=0,w=0', 'a=1'], undefined],
  ['a node that works again', `|eval(lambda: "x" * 2.0).as('y')`, ['a=1', 'a=1', 'x=1'], undefined],
  ['a node behind an alert', `${alert}|eval(lambda: "x" * 2.0).as('y')`, ['c=1', 'c=1'], undefined],
  ['a quiet node', `|eval(lambda: "x" * 2.0).as('y').quiet()`, ['a=1', 'a=1'], undefined],
] as const)('failing on every point: %s', ([, node, points, failing]) => {
  const script = new RunningScript(`stream|from()${node}`);
  for (const fields of points) script.write(`m ${fields} 1`);
  expect(script.run.failingNode()?.name).toBe(failing);
});

test.for([
  [[], 'unknown'],
  [['a=9'], 'unknown'],
  [['a=1'], 'some'],
  [['a=9,x=1'], 'all'],
] as const)('after the points %j, the nodes that are known to work are: %s', ([points, working]) => {
  const script = new RunningScript(`stream|from()|where(lambda: "a" > 5)|alert().crit(lambda: "x" > 5)`);
  for (const fields of points) script.write(`m ${fields} 1`);
  expect(script.run.working()).toBe(working);
});

test.for([
  [`stream|from()|window().period(1m).every(1m)${alert}`, ['window2']],
  [`batch|query('SELECT c FROM d.r.m').period(1m).every(1m)${alert}`, ['query1']],
  [`stream|from()|window().period(1m).every(1m).align()${alert}`, []],
  [`stream|from()|window().period(1m)${alert}`, []],
  [`stream|from()|window().period(1m).every(1m)|httpOut('o')`, []],
])('the unaligned nodes of %s', ([script, names]) => {
  expect(definePipeline(script).value.unaligned).toEqual(names);
});

test('the stored hash of a node depends on what it computes, not on how it is written or on this version', () => {
  const hashes = (text) => {
    const { run } = new RunningScript(text);
    return [...run['ofNode'].keys()].map((node) => readParameters(node.parameters()).hash);
  };
  const plain = hashes(
    `stream|from().measurement('m').groupBy('h')|where(lambda: "v" > 1)|window().period(1m)${alert}`,
  );
  expect(
    hashes(
      `stream\n|from().groupBy('h').measurement('''m''')\n// x\n|where(lambda: ("v" > 1))|window().period(60s)${alert}`,
    ),
  ).toEqual(plain);
  expect(plain).toMatchInlineSnapshot(`
    [
      "faafa7bd8b613041",
      "dd1da5f80655d173",
      "d9a7537cf1a5f88d",
      "88c9164b4dfbbf32",
      "2f177957837703a7",
    ]
  `);
});
