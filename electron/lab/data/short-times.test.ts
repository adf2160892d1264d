import { expect, test } from 'vitest';
import { withOwnTimes, withShortTimes } from './short-times.ts';

const own = {
  hold: { type: 'duration', value: 900e9, description: 'Backups take\nten minutes.' },
  warn: { type: 'float', value: 80, description: '' },
};

test('puts back the times that the user had set, and removes the others', () => {
  const short = withShortTimes(own, { hold: 10, clear: 5 });
  expect(short).toMatchObject({ hold: { value: 10e9 }, clear: { value: 5e9 }, warn: own.warn });
  expect(withOwnTimes(short)).toEqual(own);
});

test('shortening twice still remembers the first times', () => {
  const short = withShortTimes(own, { hold: 10 });
  expect(withShortTimes(short, { hold: 10 })).toEqual(short);
});
