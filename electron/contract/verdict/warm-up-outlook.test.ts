import { expect, test } from 'vitest';
import { settlingLosses, warmUpOutlook } from './warm-up-outlook.ts';

const running = (task: object) => ({ tasks: [{ id: 'load', fed: true, groups: [], ...task }] });
const warm = running({ 'warm-at-ms': null, 'gives-copy': true });
const cold = (hour: number) => running({ 'warm-at-ms': Date.UTC(2027, 0, 15, hour), 'gives-copy': true });
const named = [expect.stringContaining('load (until 2027-01-15 09:00 UTC)')];

test("objects to stopping a rule's last warm member, which can give a copy", () => {
  expect(warmUpOutlook(warm, [cold(10), cold(9)])).toEqual({ losses: named, notes: [] });
});

test.each([
  ['is of 0.8.0', running({})],
  ["has state that can't be copied", running({ 'warm-at-ms': null, 'gives-copy': false })],
  ['is cold too', cold(8)],
])('only notes the blind rules if the member %s', (_, member) => {
  expect(warmUpOutlook(member, [cold(10), cold(9)])).toEqual({ losses: [], notes: named });
});

test('says nothing while another member is warm', () => {
  expect(warmUpOutlook(warm, [cold(9), warm])).toEqual({ losses: [], notes: [] });
});

test('a warm member with other hosts is no stand-in', () => {
  const watching = (groups: number[]) => running({ ...warm.tasks[0], groups });
  expect(warmUpOutlook(watching([1, 2]), [cold(9), watching([3])]).losses).toEqual(named);
  expect(warmUpOutlook(watching([1, 2]), [cold(9), watching([2, 1])]).losses).toEqual([]);
});

const settling = (ms: number, task = {}) => running({ 'settles-in-ms': ms, ...task });
const peers = (duties: object) => new Map(Object.entries(duties));

test('names the peers that Telegraf may still owe points, and the longest wait', () => {
  expect(settlingLosses(warm, peers({ b: settling(84_200), c: settling(0), d: settling(1) }))).toEqual([
    "b and d have only just begun to read Telegraf's points, so a rule with a window could miss a short fault. Wait another 1 min 25 s.",
  ]);
});

test.each([
  ['has settled', settling(0)],
  ['is of 0.11.0, and does not say', warm],
  ['watches other hosts', settling(60_000, { groups: [2] })],
  ['runs only other rules', settling(60_000, { id: 'other' })],
])('asks for no wait if the peer %s', (_, peer) => {
  expect(settlingLosses(settling(60_000, { groups: [1] }), peers({ b: peer }))).toEqual([]);
});
