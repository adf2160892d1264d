import { expect, test } from 'vitest';
import { onOneLine, printable } from './terminal-text.ts';

test('escapes what moves the cursor, sets the title or the clipboard, or rings', () => {
  expect(printable('a\x1b[2J\x1b]52;c;eA==\x07\rb\b\x00\x7f\x9b1m')).toBe(
    String.raw`a\u001b[2J\u001b]52;c;eA==\u0007\u000db\u0008\u0000\u007f\u009b1m`,
  );
});

test('leaves ordinary text as it is', () => {
  const text = 'José\t97 % \\ 👩‍🚒 שלום\nsecond\r\nthird\n';
  expect(printable(text)).toBe(text);
});

test('JSON keeps its value', () => {
  const value = { message: 'a\x1b\x7f\x9b\\\x85\r' };
  const printed = printable(JSON.stringify(value));
  expect(printed).not.toMatch(/\p{Cc}/u);
  expect(JSON.parse(printed)).toEqual(value);
});

test('a text with several lines fits on one', () => {
  expect(onOneLine('a\r\n\tb\nc')).toBe('a b c');
});
