import { expect, test } from 'vitest';
import { causes } from './causes.ts';

test.each([
  [1_000, 'points arrive, but none has reached its alert for 46 s'],
  [46_000, 'its alert has had no points for 46 s'],
])('a quiet rule whose input is %i ms old: %s', (inputSilentMs, text) => {
  expect(causes.quiet.text({ intake: 'selected', silentMs: 46_000, inputSilentMs })).toBe(text);
});
