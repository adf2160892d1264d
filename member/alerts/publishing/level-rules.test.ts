import { expect, test } from 'vitest';
import { decide } from './decision.ts';
import { levelRules, ruleFor } from './level-rules.ts';

const ranks = [0, 1, 2, 3];
const positions = ['reached', 'apart', 'stuck'];
const heads = [null, ...ranks.flatMap((level) => positions.map((position) => ({ level, position })))];
const flags = `isClustered isCold isWorstCase hasMissedData mayLackSeries mayHaveHole followsGap isRetried isLastChance
  isAdopted isOldData isFromBeforeStart isDeadman hasCategory isStateChangesOnly isOutdated`.split(/\s+/);
const levels = ranks.flatMap((level) =>
  ranks.flatMap((current) => ranks.flatMap((sent) => heads.map((head) => ({ level, current, sent, head })))),
);

test('the rules equal `decide` on all inputs, and each of them decides some', { timeout: 600_000 }, () => {
  const situation = { ...levels[0], ...Object.fromEntries(flags.map((flag) => [flag, false])) };
  const used = new Set();
  let compared = 0;

  for (let bits = 0; bits < 2 ** flags.length; bits++) {
    for (const [index, flag] of flags.entries()) situation[flag] = (bits & (1 << index)) !== 0;
    for (const one of levels) {
      const rule = ruleFor(Object.assign(situation, one));
      if (rule.decision !== decide(situation)) expect.fail(`${rule.name} differs for ${JSON.stringify(situation)}`);
      used.add(rule);
      compared++;
    }
  }

  expect(compared).toBe(54_525_952);
  expect(used).toEqual(new Set(levelRules));
});
