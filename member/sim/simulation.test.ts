import { describe, expect, test } from 'vitest';
import { runPlan } from './random-run.ts';
import { drawRunPlan } from './run-plan.ts';

describe('simulated clusters keep the invariants in resources/docs/internals/cluster.md', () => {
  // `simulation.nightly.test.ts` has a hundred seeds.
  test.for([1, 2, 3])('in a short run with seed %i', async (seed) => {
    const { violations, done } = await runPlan(drawRunPlan(seed, 'short'));
    expect(violations, `npm run sim -- --short --seed ${seed} --trace`).toEqual([]);
    expect(done.deliveries).toBeGreaterThan(0);
  });

  test('the same plan always gives the same trace', async () => {
    const traces: string[][] = [[], []];
    for (const trace of traces) await runPlan(drawRunPlan(3, 'short'), (line) => trace.push(line));
    expect(traces[0]?.length).toBeGreaterThan(100);
    expect(traces[1]).toEqual(traces[0]);
  });
});
