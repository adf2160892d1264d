import { compileFunction } from 'node:vm';
import { expect, test } from 'vitest';
import { switchVariable, withSwitches } from './bug-switches.ts';

const text = `
const step = 1;
function fill(list) {
  const numbers = [1, 2];
  list.push(...numbers.map((n) => ({ n: n + step })));
}`;
const bugs = [
  { name: 'in a block', right: '[1, 2]', wrong: '[1]' },
  { name: 'in the same place', right: '[1, 2]', wrong: '[2]' },
  { name: 'in an inner expression', right: 'n + step', wrong: 'n - step' },
];

test.for([
  [null, [2, 3]],
  ['in a block', [2]],
  ['in the same place', [3]],
  ['in an inner expression', [0, 1]],
])('only the bug that is switched on runs: %s', ([on, expected]) => {
  const list = [];
  compileFunction(`${withSwitches('a.ts', text, bugs)}; fill(list)`, [switchVariable, 'list'])({ on }, list);
  expect(list.map(({ n }) => n)).toEqual(expected);
});

test.for([
  ['gone', 'exactly once'],
  ['numbers', 'exactly once'],
  ['step = 1', 'in the body of a function'],
])('a bug that replaces "%s" is refused', ([right, rule]) => {
  expect(() => withSwitches('a.ts', text, [{ name: 'bug', right, wrong: '' }])).toThrow(
    `a.ts must hold this code ${rule}: ${right}`,
  );
});
