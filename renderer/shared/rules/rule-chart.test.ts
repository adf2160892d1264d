import { expect, test } from 'vitest';
import { seeSample } from '../../../electron/authoring/rule-view/see-sample.ts';
import { thresholdLabel } from '../chart/threshold-line.tsx';
import { chartThresholds } from '../rule-view/chart-parts.ts';
import { scriptOf } from './rule-script.ts';
import { freshRule } from './rule.ts';

test.each([
  [{}, ['crit 90', 'warn 80']],
  [{ hold: '5m' }, ['crit 90 for 5 min', 'warn 80 for 5 min']],
  [{ recovery: -2 }, ['crit 90', 'warn 80', 'OK -2']],
])('the chart of a rule with %j has its lines', (part, labels) => {
  const limits = { warn: { is: '>', value: 80 }, crit: { is: '>', value: 90 } };
  const script = scriptOf({ ...freshRule, measurement: 'm', field: 'v', take: 'point', limits, ...part });
  const draft = { task: 't', script, dbrps: [{ db: 'telegraf', rp: 'autogen' }], vars: {} };
  const { sight } = seeSample(
    { draft, saved: null },
    { writes: [{ points: 'm v=1 1000000000' }], wallNs: 0n },
    () => 0,
  );

  expect(chartThresholds(sight).map(thresholdLabel)).toEqual(labels);
});
