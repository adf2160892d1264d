import { expect, it } from 'vitest';
import { runTrials } from './script-trial.ts';

const place = { db: 'telegraf', rp: 'autogen' };
const version = (measurement: string, field: string) => ({
  script: `stream|from().measurement('${measurement}')|alert().crit(lambda: "${field}" < 10.0)`,
  vars: {},
  dbrps: [place],
});

it('blocks a version that fails on every recent point, and doubts one that selects none', () => {
  const writes = [{ place, points: 'cpu idle=4 1000000000\ncpu idle=5 2000000000\n' }];
  const afters = [version('cpu', 'idle'), version('cpu', 'idel'), version('cpus', 'idle')];
  const trials = afters.map((after) => ({ before: version('cpu', 'idle'), after }));
  expect(runTrials({ writes, trials }, 0n, () => 0)).toEqual([
    { result: 'good', text: 'It was tried on 2 recent points, without new errors.' },
    { result: 'error', text: expect.stringMatching(/2 errors for 2 recent points: .*idel/) },
    { result: 'unknown', text: 'It selects none of the recent points. The old version selects 2.' },
  ]);
});
