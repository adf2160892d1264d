import { expect, test } from 'vitest';
import { trueTime } from './true-time.ts';

const ahead = [{ from: 1_000_000, aheadMs: 300_000 }];

test('corrects a time by the setting that the clock had then', () => {
  expect(trueTime(ahead, 1_305_000, 1_010_000)).toBe(1_005_000);
  expect(trueTime(ahead, 940_000, 1_010_000)).toBe(940_000);
  expect(trueTime([...ahead, { from: 1_020_000, aheadMs: 0 }], 1_305_000, 1_030_000)).toBe(1_005_000);
});

test('a report that was under way when the clock was set keeps its time', () => {
  expect(trueTime(ahead, 1_000_005, 1_000_010)).toBe(1_000_005);
});

test('a clock that is behind means the later of two moments', () => {
  expect(trueTime([{ from: 1_000_000, aheadMs: -300_000 }], 705_000, 1_005_010)).toBe(1_005_000);
});

test('a member that was frozen when its clock was set may report by the old setting once it is thawed', () => {
  expect(trueTime(ahead, 1_060_000, 1_060_010)).toBe(1_060_000);
});
