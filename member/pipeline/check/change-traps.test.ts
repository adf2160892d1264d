import { expect, test } from 'vitest';
import { definePipeline } from '../define.ts';
import { joinsWithItself } from './change-traps.ts';

test.each([
  ["|mean('v')", '10s', true],
  ["|mean('v')", '1m', false],
  ['', '10s', false],
])('windows%s that are shifted by %s are compared with themselves: %s', (aggregate, shift, expected) => {
  const script = `var now = stream|from().measurement('m')|window().period(1m).every(1m).align()${aggregate}
now|shift(${shift})|join(now).as('past', 'now').tolerance(1m)`;

  expect(definePipeline(script, {}).value.nodes.some(joinsWithItself)).toBe(expected);
});
