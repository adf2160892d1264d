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

it('keeps the labels of thresholds out of the plot, and off each other and the ticks', () => {
  const thresholds = [
    { level: 'CRITICAL', value: 0 },
    { level: 'WARNING', value: 1 },
  ];
  draw([90, 0], { thresholds });

  const [crit, warn] = ['crit 0', 'warn 1'].map((text) => screen.getByText(text).previousElementSibling);
  const number = (element, name) => Number(element.getAttribute(name));
  const plotLeft = number(crit.parentElement.querySelector('line'), 'x1');
  expect(number(crit, 'x') + number(crit, 'width')).toBeLessThan(plotLeft);
  expect(number(warn, 'y') + number(warn, 'height')).toBeLessThan(number(crit, 'y'));
  expect(screen.queryByText('0')).toBeNull();
});

it('makes room for a value of ten digits', () => {
  draw([], { lines: [{ key: 'a', name: 'database-01', tone: 'chosen', curve: [[0, 9_876_543_210]] }] });

  const label = screen.getByText(/^databas… 9.876.543.210$/);
  const room = Number(label.closest('svg').getAttribute('width')) - Number(label.getAttribute('x'));
  expect(room).toBeGreaterThan(6.2 * label.textContent.length);
});
