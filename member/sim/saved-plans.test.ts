import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { drawFleetPlan } from './oracle/fleet.ts';
import { drawRunPlan } from './run-plan.ts';
import { formatPlan, parsePlan, violationsOf } from './saved-plans.ts';

// `saved-plans.system.test.ts` plays every plan, in several rounds.
test('a saved plan no longer fails', async () => {
  const file = join(import.meta.dirname, 'testdata/plans/new-owner-overtakes-backlog.json');
  expect(await violationsOf(parsePlan(readFileSync(file, 'utf8')))).toEqual([]);
});

test.for([
  { about: 'a "plain" one', kind: 'plain', plan: drawRunPlan(5, 'short') },
  { about: "the oracle's", kind: 'oracle', plan: drawFleetPlan(5) },
])('a plan of the kind $kind is saved whole', (plan) => {
  expect(parsePlan(formatPlan(plan))).toEqual(plan);
});
