import { expect, test } from 'vitest';
import { findPatterns } from './find-patterns.ts';
import { quickFinding } from './slow-patterns.ts';

const findingsIn = (code) => findPatterns('example.ts', code).flatMap((pattern) => quickFinding(pattern) ?? []);

test.each([
  String.raw`/^\s*var name/m`,
  String.raw`/\d+$/`,
  String.raw`/^\d+\.?\d*$/`,
  "const digits = '[0-9]+'; new RegExp(`${digits}$`)",
  "new RegExp(`^${parts.join('.*')}$`)",
  'new RegExp(String.raw`\\s*${name}`)',
])('finds %s', (code) => {
  expect(findingsIn(code)).toEqual([expect.stringContaining('is slow on a long run of')]);
});

test.each([String.raw`/^[ \t]*var name/m`, String.raw`/(?<!\d)\d+$/`, "new RegExp(names.join('|'), 'g')"])(
  'accepts %s',
  (code) => {
    expect(findingsIn(code)).toEqual([]);
  },
);
