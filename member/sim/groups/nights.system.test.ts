import { expect, test } from 'vitest';
import { runGroups } from './judge.ts';

/** These seeds have failed. */
const withoutAcknowledgedHosts = [262, 70_049];
const seeds = [8_046, ...withoutAcknowledgedHosts];

test.for(seeds)(
  'with seed %i, the receiver of a group hears the truth, and no more often than it should',
  async (seed) => {
    const mayAcknowledgeHosts = !withoutAcknowledgedHosts.includes(seed);
    const { violations, deliveries } = await runGroups(seed, { mayAcknowledgeHosts });
    expect(violations).toEqual([]);
    expect(deliveries).toBeGreaterThan(0);
  },
);

test('the nights put each sentence of an acknowledgement to the test', async () => {
  const unchecked = new Set(['goes on reminding', 'sends no reminders', 'will still report', 'is acknowledged too']);
  for (let seed = 5_028; seed < 5_100 && unchecked.size > 0; seed++) {
    const { violations, checked } = await runGroups(seed);
    expect(violations).toEqual([]);
    for (const kind of checked) unchecked.delete(kind);
  }
  expect([...unchecked]).toEqual([]);
});
