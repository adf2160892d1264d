import * as fc from 'fast-check';
import { RE2JS } from 're2js';
import { describe, expect, it, vi } from 'vitest';
import { nativeTest } from './native-pattern.ts';
import { checkPattern, patternOf } from './pattern.ts';

describe('patterns', () => {
  it.each([
    ['a(b', 'error parsing regexp: missing closing ): `a(b`'],
    ['[z-a]', 'error parsing regexp: invalid character class range: `z-a`'],
    ['x{1001}', 'error parsing regexp: invalid repeat count: `{1001}`'],
    ['\\8', 'error parsing regexp: invalid escape sequence: `\\8`'],
    ['(?=a)', 'error parsing regexp: invalid or unsupported Perl syntax: `(?=`'],
    ['*', 'error parsing regexp: missing argument to repetition operator: `*`'],
    ['a\\', 'error parsing regexp: trailing backslash at end of expression: ``'],
  ])('refuses %s as Go does', (source, refusal) => {
    expect(checkPattern(source)).toBe(refusal);
  });

  it('matches quickly even with a pattern that makes backtracking explode', () => {
    expect(patternOf('(a+)+$').test(`${'a'.repeat(2000)}b`)).toBe(false);
    expect(patternOf('a*b').test('a'.repeat(100_000))).toBe(false);
  });

  it('refuses an expression that would take minutes', () => {
    const tooLarge = expect.stringContaining('expression too large');
    expect(checkPattern('(a{1000})'.repeat(100))).toEqual(tooLarge);
    expect(checkPattern('((a{100}){10}b){50}')).toEqual(expect.stringMatching(/too large|repeat count/));
    expect(checkPattern(Array.from({ length: 20_000 }, (_, i) => `w${i}`).join('|'))).toEqual(tooLarge);
    expect(checkPattern('^(\\d{1,3}\\.){3}\\d{1,3}$')).toBeUndefined();
    expect(() => patternOf('(a?){500}a{500}').test('a'.repeat(100_000))).toThrow('too long for the regular expression');
  });

  it('replacements refer to groups as in Go', () => {
    const pattern = patternOf('(\\w+)@(?P<host>\\w+)');
    expect(pattern.replaceAll('me@home, you@work', '${host}:$1')).toBe('home:me, work:you');
    // `$1x` refers to a group named "1x", which does not exist.
    expect(pattern.replaceAll('me@home', '$1x')).toBe('');
    expect(pattern.replaceAll('me@home', '$$ $ ${1}x $9 ${nope')).toBe('$ $ mex  ${nope');
  });

  it('an empty match directly after another match is not replaced', () => {
    expect(patternOf('a*').replaceAll('baaac', 'x')).toBe('xbxcx');
    expect(patternOf('x*').replaceAll('😀é', '-')).toBe('-😀-é-');
  });
});

const piece = fc.oneof(
  fc.constantFrom(
    'a',
    'b',
    'é',
    '1',
    ' ',
    '.',
    '\\.',
    '\\d',
    '\\w',
    '\\W',
    '[ab]',
    '[^a]',
    '[a-c1]',
    '[\\d.]',
    '^',
    '$',
    '-',
    '\\-',
    '\\/',
    '/',
    '[\\]]',
    '\n',
    '😀',
    '[a\\-b]',
    '#',
    '_',
    ',',
    '=',
    '&',
    '~',
  ),
  fc.constantFrom(
    '*',
    '+',
    '?',
    '*?',
    '|',
    '(',
    ')',
    '(?:',
    '{2}',
    '(?i)',
    '\\b',
    '\\s',
    '\\pL',
    '{',
    '}',
    ']',
    '[[:alpha:]]',
  ),
);

describe('the native engine', () => {
  it.each([`${'a?'.repeat(40)}${'a'.repeat(40)}`, `${'(a|a)'.repeat(40)}b`, `${'(aa)?'.repeat(40)}b`])(
    'is not used for a pattern that would backtrack exponentially: %s',
    (source) => expect(nativeTest(source, () => false)).toBeUndefined(),
  );

  it('is used for a pattern with a few choices', () => {
    expect(nativeTest('^(web|db|cache)-?\\d+(\\.local)?$', () => false)?.('db-12')).toBe(true);
  });

  it.each([
    ['.$', '😀'],
    ['a[^a]$', 'xa😀'],
    ['([^/]|b)$', 'disk full 🔥'],
    ['\\W$', 'full🔥'],
    ['[a\\D]$', '1🔥'],
    ['🔥$', 'disk full 🔥'],
  ])('leaves it to RE2 to match %s with %s, which some versions of V8 get wrong', (source, text) => {
    const fallback = vi.fn(() => true);
    nativeTest(source, fallback)(text);

    expect(fallback).toHaveBeenCalledWith(text);
    expect(patternOf(source).test(text)).toBe(true);
  });

  it('matches a string with emoji itself if the pattern has only ASCII', () => {
    const test = nativeTest('full\\d$', () => false);

    expect(test('🔥 full1')).toBe(true);
  });

  it('gives the same results as RE2 wherever it is used', async () => {
    let used = 0;
    await fc.assert(
      fc.property(
        fc.array(piece, { maxLength: 6 }).map((parts) => parts.join('')),
        fc.array(
          fc
            .array(fc.constantFrom('a', 'b', 'c', 'é', '1', ' ', '.', '-', '\n', '\r', '/', ']', '😀', '\u2028', '_'), {
              maxLength: 6,
            })
            .map((parts) => parts.join('')),
          { minLength: 5, maxLength: 5 },
        ),
        (source, texts) => {
          if (checkPattern(source) !== undefined) return;
          const program = RE2JS.compile(source);
          const native = nativeTest(source, (text) => program.test(text));
          if (native === undefined) return;
          used++;
          for (const text of texts) expect([source, text, native(text)]).toEqual([source, text, program.test(text)]);
        },
      ),
      { numRuns: 3000 },
    );
    expect(used).toBeGreaterThan(200);
  }, 60_000);
});
