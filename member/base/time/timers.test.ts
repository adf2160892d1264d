import { expect, test } from 'vitest';
import { Timers } from './timers.ts';

test('a deadline that moves thousands of times is due once, and ties keep their order', () => {
  const timers = new Timers<string>();
  timers.set('first', 10, 'first');
  timers.set('second', 10, 'second');
  for (let atMs = 11; atMs <= 5_000; atMs++) timers.set('moving', atMs, 'moving');

  expect([timers.take(4_999), timers.take(4_999), timers.take(4_999)]).toEqual(['first', 'second', undefined]);
  expect([timers.take(5_000), timers.take(5_000)]).toEqual(['moving', undefined]);
});
