import { expect, test } from 'vitest';
import { definePipeline } from '../../../define.ts';
import { traitsOf } from './node-traits.ts';

const query = (condition) => `batch|query('SELECT v FROM d.r.m WHERE ${condition}').period(1m).every(1m)`;

test.for([
  [query('v > 90'), true],
  [query('v<=0.05'), true],
  [query("v > 0 AND host = \\'a1\\'"), false],
  ['var limit = 90\nstream|from()|where(lambda: "v" > limit)|window().period(1m).every(1m)|count(\'v\')', true],
  ['stream|from().where(lambda: "cpu" == \'cpu-total\')', false],
])('%s', ([above, isOneSided]) => {
  const { nodes } = definePipeline(`${above}|alert().info(lambda: TRUE).crit(lambda: "v" > 90)`).value;
  const alert = nodes.find(({ kind }) => kind === 'alert');
  expect(traitsOf(alert, []).isOneSided).toBe(isOneSided);
});
