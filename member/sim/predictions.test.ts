/**
 * Compares the predictions on the app's *What if* page with simulated clusters in which a topic's first owner crashes
 * repeatedly.
 */
import { describe, expect, test } from 'vitest';
import { predict } from '../../renderer/features/configuration/what-if/predictions.ts';
import { medianCrash, usual } from './testing/owner-crashes.ts';

describe('D6: a prediction is within 20% of the median of fifteen simulated crashes', () => {
  test.each([
    ['3 members', 3, {}],
    ['a delay of 5 s', 3, { delayMs: 5_000 }],
    ['a delay that is longer than a death takes', 3, { delayMs: 15_000 }],
  ] as const)('%s', async (_name, count, changes) => {
    const settings = { ...usual, ...changes };
    const predicted = predict(settings, count);
    const { deadAfterMs: dead, deliveredAfterMs: delivered } = await medianCrash(count, settings);
    const off = [dead / predicted.deadAfterMs - 1, delivered / (predicted.secondDeliversAfterMs ?? 0) - 1];
    expect(Math.max(...off.map(Math.abs))).toBeLessThan(0.2);
  });
});
