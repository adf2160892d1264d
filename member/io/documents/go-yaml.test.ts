import { expect, test } from 'vitest';
import { firstDocument } from './go-yaml.ts';

test.for([
  ['e2', 'e2'],
  ['E+10', 'E+10'],
  ['.', '.'],
  ['1e2', 100],
  ['.5', 0.5],
])('a number needs a digit: %s', ([text, value]) => {
  expect(firstDocument(`id: ${text}`, {}).value).toEqual({ id: value });
});
