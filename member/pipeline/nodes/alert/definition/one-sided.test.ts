import { expect, test } from 'vitest';
import { definePipeline } from '../../../define.ts';
import { traitsOf } from './node-traits.ts';

const query = (selected, condition) =>
  `batch|query('SELECT ${selected} FROM d.r.m WHERE ${condition}').period(1m).every(1m)`;
const where = (condition) => `var limit = 90\nstream|from()|where(lambda: ${condition})`;
const window = '|window().period(1m).every(1m)';

test.for([
  [where('"v" > limit'), '"v" > 80', true],
  [`stream|from()|stateCount(lambda: "v" > 90)|where(lambda: "state_count" > 0)`, '"state_count" > 2', true],
  [`stream|from()|stateDuration(lambda: "v" > 90)|where(lambda: "state_duration" >= 2)`, '"v" > 90', true],
  [where('"a" == 1'), 'TRUE', true],
  [where(`isPresent("v") AND "state" == 'down'`), `"state" == 'down'`, true],
  [where('"errors" > 0'), '"errors" > 0', true],
  [`${where('"v" > 90')}${window}|mean('v')`, '"mean" > 90', true],
  [`${where('"code" == 500')}${window}|count('v')`, '"count" > 5', true],
  [query('mean(v)', 'v > 90'), '"mean" > 90', true],
  [query('idle', '"idle"<=0.05'), '"idle" < 1', true],
  [query('count(v)', 'code >= 500'), '"count" > 5', true],

  [where('"v" > 0'), '"v" > 90', false],
  [where('"v" > 1'), '"v" > 90', false],
  [where('"v" < 150'), '"v" < 5', false],
  [`${where('"v" >= 1 AND "v" <= 150')}${window}|mean('v')`, '"mean" > 90', false],
  [`${where('"v" >= 1')}${window}|stddev('v')`, '"stddev" > 0.5', false],
  [query('mean(v)', 'v > 1'), '"mean" > 90', false],
  [where('"v" <= 100'), '"v" > 90', false],
  [where('"total" > 1000000'), '"v" > 90', false],
  [where('hour("time") >= 8'), '"v" > 90', false],
  [where(`"host" == 'a'`), `"host" == 'a' AND "v" > 90`, false],
  [`${where('"code" == 200')}${window}|count('v')`, '"count" < 5', false],
  [query('mean(v)', 'total > 1000000 AND v > 0'), '"mean" > 90', false],
])('%s with the level %s', ([above, level, isOneSided]) => {
  const { nodes } = definePipeline(`${above}|alert().info(lambda: TRUE).crit(lambda: ${level})`).value;
  const alert = nodes.find(({ kind }) => kind === 'alert');
  expect(traitsOf(alert, []).isOneSided).toBe(isOneSided);
});
