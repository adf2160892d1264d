import { expect, test } from 'vitest';
import { shortName } from './short-names.ts';

test.each([
  [
    ['127.0.0.1', '127.0.0.1:20776 #2', '127.0.0.1:24870 #3'],
    ['127.0.0.1', '127.…:20776 #2', '127.…:24870 #3'],
  ],
  [
    ['kapacitor-production-1', 'kapacitor-production-2'],
    ['kapacitor-p…-1', 'kapacitor-p…-2'],
  ],
  [
    ['a-very-long-name-indeed', 'other'],
    ['a-very-long-n…', 'other'],
  ],
])('keeps what tells %j apart', (names, shown) => {
  expect(names.map((name) => shortName(name, names, 14))).toEqual(shown);
});
