/** As `predictions.test.ts`, with larger clusters. */
import { describe, expect, test } from 'vitest';
import { predict } from '../../renderer/features/configuration/what-if/predictions.ts';
import { medianCrash, usual } from './testing/owner-crashes.ts';

describe('D6: a prediction is within 20% of the median of fifteen simulated crashes', () => {
  test.each([
    ['5 members', 5, {}],
    ['8 members', 8, {}],
    ['slow gossip', 5, { gossipIntervalMs: 1_000, gossipMembers: 1 }],
  ] as const)('%s', async (_name, count, changes) => {
    const settings = { ...usual, ...changes };
    const predicted = predict(settings, count);
    const { deadAfterMs: dead, deliveredAfterMs: delivered } = await medianCrash(count, settings);
    const off = [dead / predicted.deadAfterMs - 1, delivered / (predicted.secondDeliversAfterMs ?? 0) - 1];
    expect(Math.max(...off.map(Math.abs))).toBeLessThan(0.2);
  });
});
