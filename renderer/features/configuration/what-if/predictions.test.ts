import { expect, test } from 'vitest';
import { deviation, measurementOf, predict, settingsFrom, type ClusterSettings } from './predictions.ts';
import type { Measurement } from '../../../../electron/contract/configuration.ts';

const now: ClusterSettings = {
  redundancy: 2,
  delayMs: 2_000,
  gossipIntervalMs: 200,
  gossipMembers: 3,
  syncIntervalMs: 30_000,
};

test('three members with two owners: a dead member after 5.9 s, the alert after 2 s', () => {
  expect(predict(now, 3)).toMatchObject({
    owners: 2,
    deadAfterMs: 5_900,
    secondDeliversAfterMs: 2_000,
    latestDeliveryMs: 2_000,
    newsWithinMs: 200,
    copiesPerEvent: 4,
  });
});

test('the second owner stops waiting when the first one is declared dead', () => {
  expect(predict({ ...now, redundancy: 0, delayMs: 10_000 }, 3)).toMatchObject({
    owners: 3,
    secondDeliversAfterMs: 5_900,
    latestDeliveryMs: 20_000,
  });
  // With two owners, the worst case is that the first crashes and the second delivers.
  expect(predict({ ...now, delayMs: 10_000 }, 3).latestDeliveryMs).toBe(5_900);
  expect(predict({ ...now, redundancy: 1 }, 3).secondDeliversAfterMs).toBeNull();
});

test('zero in the file stands for the usual value', () => {
  const values: Record<string, string> = { 'alert.delay-per-member': '"1m30s"', 'cluster.gossip-interval': '"0s"' };
  expect(settingsFrom((path) => values[path])).toEqual({
    redundancy: 0,
    delayMs: 90_000,
    gossipIntervalMs: 200,
    gossipMembers: 3,
    syncIntervalMs: 30_000,
  });
});

test('a measurement counts for the settings and members that it was made with', () => {
  const measured = (at: number, redundancy: string, members = 3): Measurement => ({
    at,
    members,
    settings: { 'alert.redundancy': redundancy, 'alert.delay-per-member': '"2s"' },
    traffic: { packetsPerSecond: 2, packetBytesPerSecond: 80, bytesPerSync: 300 },
    crashes: [],
  });
  const all = [measured(1, '0'), measured(2, '2'), measured(3, '2', 5), measured(4, '1')];
  expect(measurementOf(all, now, 3)?.at).toBe(2);
  expect(measurementOf(all, { ...now, redundancy: 3 }, 3)?.at).toBe(1);
  expect(measurementOf(all, { ...now, delayMs: 5_000 }, 3)).toBeNull();
});

test('a limit may be kept by any margin', () => {
  expect([deviation(200, 100, true), deviation(200, 250, true), deviation(200, 100, false)]).toEqual([0, 0.25, -0.5]);
});

test('reads a duration in single quotes, which TOML allows', () => {
  expect(settingsFrom((path) => (path === 'alert.delay-per-member' ? "'2s'" : undefined)).delayMs).toBe(2_000);
});
