import { expect, test } from 'vitest';
import { splitLines } from './job-messages.ts';

test('lines end only at a line feed, wherever the pieces end', () => {
  const lines = [];
  const read = splitLines((line) => lines.push(line));
  for (const piece of ['"a', '\u2028', 'b"\n1\n', '', '2\n"half']) read(piece);

  expect(lines).toEqual(['"a\u2028b"', '1', '2']);
});
