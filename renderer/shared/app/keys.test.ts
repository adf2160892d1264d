import { expect, test } from 'vitest';
import { keyText } from './keys.ts';

test.each([
  ['Ctrl Alt 1', '⌘ ⌥ 1'],
  ['Ctrl Tab', '⌃ Tab'],
  ['Ctrl Space', '⌥ I'],
  ['Ctrl Shift V', '⌘ V'],
])('%s is %s on a Mac, and stays as it is elsewhere', (keys, onMac) => {
  expect([keyText(keys, true), keyText(keys, false)]).toEqual([onMac, keys]);
});
