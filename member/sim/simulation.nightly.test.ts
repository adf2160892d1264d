import { describe, expect, test } from 'vitest';
import { runPlan, type RunReport } from './random-run.ts';
import { drawRunPlan } from './run-plan.ts';

/** The seeds are fixed, so that every machine runs the same clusters. `npm run sim` tries others. */
const seeds = Array.from({ length: 100 }, (_, index) => index + 1);
const batches = Array.from({ length: seeds.length / 10 }, (_, index) => seeds.slice(index * 10, index * 10 + 10));

describe('simulated clusters keep the invariants in resources/docs/internals/cluster.md', () => {
  test.for(batches)('in ten short runs from seed %i', async (batch) => {
    const reports: RunReport[] = [];
    for (const seed of batch) {
      const report = await runPlan(drawRunPlan(seed, 'short'));
      expect(report.violations, `npm run sim -- --short --seed ${seed} --trace`).toEqual([]);
      reports.push(report);
    }
    const total = (figure: keyof RunReport['done']): number => reports.reduce((sum, { done }) => sum + done[figure], 0);
    // A run without events or faults proves nothing.
    for (const figure of ['events', 'deliveries', 'faults', 'memberOperations', 'handlerChanges'] as const) {
      expect(`${figure} ${total(figure) > reports.length ? 'enough' : total(figure)}`).toBe(`${figure} enough`);
    }
  });
});
