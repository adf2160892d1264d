import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, describe, expect, it } from 'vitest';
import { giveLayout } from '../testing/layout-stand-in.ts';
import { LineChart, valueTicks } from './line-chart.tsx';

afterEach(cleanup);

const of = (...values: number[]) => [{ name: 'a', points: values.map((value, at) => ({ at, value })) }];

describe('the values beside a chart', () => {
  it.each([
    [
      [3, 97],
      [0, 50, 100],
    ],
    [
      [990, 1_010],
      [990, 1_000, 1_010],
    ],
    [
      [-0.4, 0.9],
      [-0.5, 0, 0.5, 1],
    ],
    [
      [7, 7],
      [0, 2.5, 5, 7.5],
    ],
    [
      [0, 0],
      [0, 0.5, 1],
    ],
    [[], [0, 1]],
  ])('%j gives %j', (values, ticks) => {
    expect(valueTicks(of(...values), [])).toEqual(ticks);
  });

  it('include the limits', () => {
    expect(valueTicks(of(60, 80), [{ value: 10, label: 'crit 10', tone: 'critical' }]).at(0)).toBe(0);
  });
});

it('no two times on the axis read the same', () => {
  giveLayout();
  render(<LineChart label="five minutes" from={0} to={300_000} series={of(1, 2)} height={100} />);
  const times = screen.getAllByText(/^\d\d:\d\d/).map((time) => time.textContent);
  expect(times.length).toBeGreaterThan(5);
  expect(new Set(times).size).toBe(times.length);
});

it('leaves out a time that would be cut off at the right edge', () => {
  giveLayout();
  const timeText = (at: number): string => `at ${at}`;
  render(<LineChart label="five minutes" from={0} to={300_000} series={of(1, 2)} height={100} timeText={timeText} />);
  expect(screen.getByText('at 240000')).toBeTruthy();
  expect(screen.queryByText('at 300000')).toBeNull();
});
