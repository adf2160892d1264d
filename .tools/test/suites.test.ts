import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { longTests } from './long-tests.ts';
import { long, portable, system } from './suites.ts';
import { root, testFiles } from './test-files.ts';

test('the workflow runs each system suite and each long one in exactly one job', () => {
  const { jobs } = parse(readFileSync(join(root, '.github/workflows/ci.yml'), 'utf8'));
  const named = jobs.system.strategy.matrix.suites.flatMap((group) => group.split(' '));
  const wanted = [...system, ...long].filter((suite) => !portable.includes(suite)).map(({ name }) => name);
  expect(named.toSorted()).toEqual(wanted.toSorted());
});

test('each long test exists', () => {
  expect(testFiles()).toEqual(expect.arrayContaining(longTests));
});
