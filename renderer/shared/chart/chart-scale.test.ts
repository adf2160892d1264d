import { expect, test } from 'vitest';
import { separateLabels } from './chart-scale.ts';

test('drops a label that would cover an earlier one, and keeps those beside and below it', () => {
  const labels = [
    { text: '44.9', x: 100, y: 20 },
    { text: '44.7', x: 92, y: 21 },
    { text: '42.7', x: 70, y: 20 },
    { text: '5.2', x: 100, y: 40 },
  ];

  expect(separateLabels(labels, 500).map(({ text }) => text)).toEqual(['44.9', '42.7', '5.2']);
});

test('moves a label inside the right edge before it looks for overlaps', () => {
  const labels = [
    { text: '44.9', x: 490, y: 20 },
    { text: '42.7', x: 450, y: 20 },
  ];

  expect(separateLabels(labels, 500)).toEqual([{ text: '44.9', x: 472, y: 20 }]);
});
