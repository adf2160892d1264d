/** The plans for the known limits (oracle.md#known-limits). If one is mended, the manual must stop listing it. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inRound, parsePlan, violationsOf } from './saved-plans.ts';

const folder = join(import.meta.dirname, 'testdata/limits');

// Any change to the members moves the small delays, so it may take some rounds to meet the limit.
test.for(readdirSync(folder))('%s still shows its limit', async (name) => {
  const saved = parsePlan(readFileSync(join(folder, name), 'utf8'));
  let violations: readonly string[] = [];
  for (let later = 0; later < 20 && violations.length === 0; later++)
    violations = await violationsOf(inRound(saved, later));
  expect(violations.map((text) => text.split('\n')[0])).toContain(saved.about.split('\n')[0]);
});
