import { describe, expect, test } from 'vitest';
import { crosses, laneBetween, nearestTowards } from './map-geometry.ts';

test('the two lanes of a link run side by side, seven pixels apart', () => {
  const there = laneBetween({ x: 0, y: 0 }, { x: 200, y: 0 }, 44);
  const back = laneBetween({ x: 200, y: 0 }, { x: 0, y: 0 }, 44);
  expect([there, back]).toEqual([
    { from: { x: 53, y: 3.5 }, to: { x: 147, y: 3.5 } },
    { from: { x: 147, y: -3.5 }, to: { x: 53, y: -3.5 } },
  ]);
});

describe('a line drawn across lanes', () => {
  test('crosses only what it passes through', () => {
    const [a, b] = [
      { x: 0, y: 0 },
      { x: 100, y: 0 },
    ];
    expect(crosses({ x: 50, y: -20 }, { x: 50, y: 20 }, a, b)).toBe(true);
    expect(crosses({ x: 50, y: 5 }, { x: 50, y: 20 }, a, b)).toBe(false);
    expect(crosses({ x: 150, y: -20 }, { x: 150, y: 20 }, a, b)).toBe(false);
  });
});

test('arrow keys go to the nearest item in their direction', () => {
  const spots = [
    { x: 100, y: 0, key: 'right' },
    { x: 40, y: 90, key: 'down' },
    { x: -50, y: 0, key: 'left' },
  ];
  const from = { x: 0, y: 0 };
  expect(nearestTowards(from, { x: 1, y: 0 }, spots)?.key).toBe('right');
  expect(nearestTowards(from, { x: 0, y: 1 }, spots)?.key).toBe('down');
  expect(nearestTowards(from, { x: 0, y: -1 }, spots)).toBeNull();
});
