import { expect, test } from 'vitest';
import { firstHost, ResentLines } from './resent-lines.ts';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const lines = (times: readonly number[], host = 'a'): string =>
  times.map((time) => `disk,device=sda,host=${host} used=99 ${time}\n`).join('');
const newIn = (resent: ResentLines, text: string, database = 'db'): string =>
  new TextDecoder().decode(resent.take(database, 'rp', bytes(text)).rest);

test.each([
  ['the same batch', lines([1, 2]), lines([1, 2]), ''],
  ['a batch with newer lines', lines([1, 2]), lines([1, 2, 3]), lines([3])],
  ['a batch that has lost its oldest line', lines([1, 2, 3]), lines([2, 3, 4]), lines([4])],
  ['a batch whose last line had no newline', lines([1]).trim(), lines([1, 2]), lines([2])],
  ['a string with newlines', 'm s="a 1\nb\nc" 1\n', 'm s="a 1\nb\nc" 1\nm v=1 2', 'm v=1 2'],
])('drops what is known of %s', (_, first, second, rest) => {
  const resent = new ResentLines();
  expect([newIn(resent, first), newIn(resent, second)]).toEqual([first, rest]);
});

test.each([
  ['a late point', lines([5]), lines([4])],
  ['a known line after a new one', lines([1]), lines([2, 1])],
  ['another value with the same time', 'm v=1 1\n', 'm v=2 1\n'],
  ['a line without a time', 'm v=1\nm v=1 1\n', 'm v=1\nm v=1 1\n'],
  ['a new line whose string begins like a known one', 'm s="a 1\nb" 1\n', 'm s="a 1\nb" 2\n'],
])('keeps %s', (_, first, second) => {
  const resent = new ResentLines();
  expect([newIn(resent, first), newIn(resent, second)]).toEqual([first, second]);
});

test("remembers each sender's last three writes", () => {
  const resent = new ResentLines();
  for (const time of [1, 2, 3, 4]) for (const host of ['a', 'b']) newIn(resent, lines([time], host));
  expect(newIn(resent, lines([4]), 'other')).toBe(lines([4]));
  expect(resent.take('db', 'rp', bytes(lines([2, 3, 4, 5]))).dropped).toBe(3);
  expect(newIn(resent, lines([1], 'b'))).toBe(lines([1], 'b'));
});

test('the lines of a rejected write are new the next time', () => {
  const resent = new ResentLines();
  resent.take('db', 'rp', bytes(lines([1]))).forget();
  expect(newIn(resent, lines([1]))).toBe(lines([1]));
});

test('forgets idle senders first when its memory is full', () => {
  const resent = new ResentLines(10_000);
  newIn(resent, lines([1]));
  for (let host = 0; host < 100; host++) {
    newIn(resent, lines([1], `h${host}`));
    expect(newIn(resent, lines([1]))).toBe('');
  }
  expect(newIn(resent, lines([1], 'h0'))).toBe(lines([1], 'h0'));
});

test.each([
  ['m,engine_host=x,host=a\\ b,rack=1 v=1', 'a\\ b'],
  ['m v=1,host=2\nm,host=a v=1', ''],
  ['m,host', ''],
])('the host of %j is %j', (body, host) => {
  expect(firstHost(bytes(body))).toBe(host);
});
