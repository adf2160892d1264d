import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compileGlob } from './glob.ts';

function matches(pattern: string, text: string): boolean {
  const glob = compileGlob(pattern);
  if (!glob.ok) throw new Error(`${pattern}: ${glob.error}`);
  return glob.value(text);
}

test.each([
  ['', 'anything/at:all', true],
  ['*', '', true],
  ['*', 'abc', true],
  ['*', 'a/b', false],
  ['a*', 'ab/c', false],
  ['a*/b', 'a/c/b', false],
  ['*/b', 'a/b', true],
  ['a*c', 'abbc', true],
  ['a*c', 'abbd', false],
  ['a*c', 'ac', true],
  ['ab*ba', 'aba', false],
  ['a?c', 'abc', true],
  ['a?c', 'a/c', false],
  ['a?c', 'ac', false],
  ['ab[b-d]', 'abc', true],
  ['ab[^c]', 'abc', false],
  ['[^a]', '/', true],
  ['[z-a]', 'm', false],
  ['[a-ζ]*', 'α', true],
  ['[\\]a]', ']', true],
  ['a\\*b', 'a*b', true],
  ['\\*', 'a', false],
  ['a.b', 'axb', false],
  ['tempé?', 'tempé1', true],
  ['?', '😀', true],
])('%j on %j: %s', (pattern, text, expected) => {
  expect(matches(pattern, text)).toBe(expected);
});

test.each(['[]a]', '[]', '[', '[^', '[^]', '[^bc', '[a', '[a-', 'a[', '[-x]', '[x-]', 'a\\'])(
  '%j is malformed',
  (pattern) => {
    expect(compileGlob(pattern)).toEqual({ ok: false, error: 'syntax error in pattern' });
  },
);

test('matches as a regular expression does', async () => {
  const letters = fc.array(fc.constantFrom('a', 'b', '/'), { maxLength: 8 });
  const pattern = fc.array(fc.constantFrom('a', 'b', '/', '?', '*', '[ab]'), { minLength: 1, maxLength: 8 });
  await fc.assert(
    fc.property(pattern, letters, (glob, text) => {
      const expression = glob.join('').replaceAll('?', '[^/]').replaceAll('*', '[^/]*');
      expect(matches(glob.join(''), text.join(''))).toBe(new RegExp(`^${expression}$`).test(text.join('')));
    }),
    { numRuns: 2000 },
  );
});

test('a pattern with sixty stars finishes, which it never would with backtracking', () => {
  expect(matches(`${'*a'.repeat(60)}b`, 'a'.repeat(2000))).toBe(false);
});
