import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { portable, system } from './suites.ts';
import { root } from './test-files.ts';

test('the workflow runs each system suite in exactly one job', () => {
  const { jobs } = parse(readFileSync(join(root, '.github/workflows/ci.yml'), 'utf8'));
  const named = jobs.system.strategy.matrix.suites.flatMap((group) => group.split(' '));
  const wanted = system.filter((suite) => !portable.includes(suite)).map(({ name }) => name);
  expect(named.toSorted()).toEqual(wanted.toSorted());
});
