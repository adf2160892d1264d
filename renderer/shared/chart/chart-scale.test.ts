import { expect, test } from 'vitest';
import { pathOf, separateLabels, spreadLabels, stackHeights, tickWords } from './chart-scale.ts';

test('drops a label that would cover an earlier one, and keeps those beside and below it', () => {
  const labels = [
    { text: '44.9', x: 100, y: 20 },
    { text: '44.7', x: 92, y: 21 },
    { text: '42.7', x: 70, y: 20 },
    { text: '5.2', x: 100, y: 40 },
  ];

  expect(separateLabels(labels, 0, 500).map(({ text }) => text)).toEqual(['44.9', '42.7', '5.2']);
});

test('moves a label inside the right edge before it looks for overlaps', () => {
  const labels = [
    { text: '44.9', x: 490, y: 20 },
    { text: '42.7', x: 450, y: 20 },
  ];

  expect(separateLabels(labels, 0, 500)).toEqual([{ text: '44.9', x: 472, y: 20 }]);
});

test('a missing value leaves a gap in the line', () => {
  const same = (number) => number;
  const curve = [1, 2, null, 4].map((value, index) => [index, value]);

  expect(pathOf(curve, same, same)).toBe('M0.0 1.0h0.1L1.0 2.0M3.0 4.0h0.1');
});

test('the names of lines that end at the floor move up, and not into the lanes', () => {
  const labels = [{ y: 100 }, { y: 100 }, { y: 100 }];

  expect(spreadLabels(labels, 3, 100).map(({ y }) => y)).toEqual([100, 86, 72]);
});

test.each([
  [
    [20, 80],
    [20, 80],
  ],
  [
    [80, 75],
    [80, 60],
  ],
  [
    [100, 100],
    [90, 70],
  ],
  [
    [12, 10],
    [30, 10],
  ],
])('labels wanted at %j stand at %j', (wanted, stacked) => {
  expect(stackHeights(wanted, 20, 90)).toEqual(stacked);
});

test.each([
  [[0, 2_500, 5_000], '0 2500 5000'],
  [[0, 5e9, 1e10], '0 5G 10G'],
  [[1_234_567_000, 1_234_568_000], '1.234567G 1.234568G'],
])('the ticks %j read %s', (ticks, words) => {
  expect(ticks.map((tick) => tickWords(tick, ticks)).join(' ')).toBe(words);
});

test("a dot's value stays out of the margin, where the thresholds have their labels", () => {
  expect(separateLabels([{ text: '5.7', x: 30, y: 20 }], 60, 500)).toEqual([{ text: '5.7', x: 60, y: 20 }]);
});
