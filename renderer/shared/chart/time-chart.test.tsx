import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { giveLayout } from '../../testing/layout-stand-in.ts';
import { TimeChart } from './time-chart.tsx';

afterEach(cleanup);

function draw(values, props = {}) {
  giveLayout();
  const lines = [{ key: 'a', name: '', curve: values.map((value, index) => [index * 1_000, value]) }];
  render(<TimeChart label="five minutes" fromMs={0} toMs={300_000} lines={lines} height={120} {...props} />);
}

it('no two times on the axis read the same', () => {
  draw([1, 2]);

  const times = screen.getAllByText(/^\d\d:\d\d/).map((time) => time.textContent);
  expect(times.length).toBeGreaterThan(5);
  expect(new Set(times).size).toBe(times.length);
});

it('lets its caller format the times', () => {
  draw([1, 2], { timeWords: (ms) => `at ${ms}` });

  expect(screen.getByText('at 240000')).toBeTruthy();
});

it.each([true, false])('with hasZero %s, the axis of a steady value includes 0', (hasZero) => {
  draw([990, 1_010], { hasZero });

  expect(screen.queryByText('0') !== null).toBe(hasZero);
});
