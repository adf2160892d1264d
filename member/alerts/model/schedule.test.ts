import { expect, it } from 'vitest';
import { minutesOf, windowAt } from './schedule.ts';

function next(at: string, days: number[], from: string, to: string, zone = 'Europe/Berlin') {
  const weekly = { days, from: minutesOf(from), to: minutesOf(to), zone };
  const window = windowAt({ startMs: 0, endMs: null, weekly }, Date.parse(at));
  return window && [window.startMs, window.endMs].map((ms) => new Date(ms).toISOString().slice(0, 16));
}

it('follows the clocks of the zone through summer and winter', () => {
  expect(next('2026-01-05T00:00Z', [0], '02:00', '04:00')).toEqual(['2026-01-05T01:00', '2026-01-05T03:00']);
  expect(next('2026-07-06T02:00Z', [0], '02:00', '04:00')).toEqual(['2026-07-13T00:00', '2026-07-13T02:00']);
  expect(next('2026-01-05T00:00Z', [0], '09:00', '10:00', 'Asia/Kolkata')).toEqual([
    '2026-01-05T03:30',
    '2026-01-05T04:30',
  ]);
});

it('is an hour shorter or longer in the nights when the clocks change', () => {
  expect(next('2026-03-28T12:00Z', [6], '01:00', '04:00')).toEqual(['2026-03-29T00:00', '2026-03-29T02:00']);
  expect(next('2026-10-24T12:00Z', [6], '01:00', '04:00')).toEqual(['2026-10-24T23:00', '2026-10-25T03:00']);
});

it.each([
  ['02:30', '03:15', '01:00', '01:15'],
  ['02:30', '04:00', '01:00', '02:00'],
  ['02:00', '03:00', '01:00', '02:00'],
  ['02:30', '03:00', '01:30', '02:00'],
  ['02:15', '02:45', '01:15', '01:45'],
  ['01:00', '02:30', '00:00', '01:30'],
])('keeps the window %s-%s in the night when the clocks skip from 02:00 to 03:00', (from, to, start, end) => {
  expect(next('2026-03-28T12:00Z', [6], from, to)).toEqual([`2026-03-29T${start}`, `2026-03-29T${end}`]);
});

it('lets a window run past midnight', () => {
  expect(next('2026-01-10T01:00Z', [4], '22:00', '06:00', 'UTC')).toEqual(['2026-01-09T22:00', '2026-01-10T06:00']);
});

it('has no window after its end, or in an unknown zone', () => {
  expect(windowAt({ startMs: 10, endMs: 20, weekly: null }, 0)).toEqual({ startMs: 10, endMs: 20 });
  expect(windowAt({ startMs: 10, endMs: 20, weekly: null }, 20)).toBeNull();
  expect(next('2026-01-05T00:00Z', [0], '02:00', '04:00', 'Mars/Olympus')).toBeNull();
});
