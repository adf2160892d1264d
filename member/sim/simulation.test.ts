import { describe, expect, test } from 'vitest';
import { failureText, runSeed, type RunReport } from './random-run.ts';

/** Seeds that once violated an invariant, each with the bug that it revealed. */
const regressions = [
  [42, 'events that waited in the store were handled before the handlers were known'],
  [76, 'gossip that arrived before the cluster core had started released waiting events without handlers'],
  [215, 'a removal and a later membership in one message erased the newer record from the disk'],
  [414, 'an unchanged level made a correction late, and the receiver kept the stale level'],
  [962, 'a newer event that had arrived before the stale attempt made its correction late'],
] as const;

const longRegressions = [
  [24, 'a late correction passed for the earlier send of the same event, and the receiver kept a false OK'],
  [356, 'no later state listed the send of a merged repeat, so its sender corrected it'],
  [628, 'the check missed a handler on disk that was deleted before its creation was acknowledged'],
  [833, 'a new owner dropped a change, because it had never heard what the former owner had sent'],
  [9118, 'a correction inherited the send that it corrected, and was corrected for ever'],
  [9182, 'the send of a merged repeat was judged by the older events that were complete after it'],
] as const;

/** The seeds are fixed, so that every machine runs the same clusters. `npm run sim` tries others. */
const seeds = Array.from({ length: 100 }, (_, index) => index + 1);
const batches = Array.from({ length: seeds.length / 10 }, (_, index) => seeds.slice(index * 10, index * 10 + 10));

describe('simulated clusters keep the invariants in resources/docs/internals/cluster.md', { timeout: 300_000 }, () => {
  test.for(batches)('in ten short runs from seed %i', async (batch) => {
    const reports: RunReport[] = [];
    for (const seed of batch) reports.push(await runSeed(seed, 'short'));
    expect(reports.filter(({ violations }) => violations.length > 0).map(failureText)).toEqual([]);
    const total = (figure: keyof RunReport['done']): number => reports.reduce((sum, { done }) => sum + done[figure], 0);
    // A run without events or faults proves nothing.
    for (const figure of ['events', 'deliveries', 'faults', 'memberOperations', 'handlerChanges'] as const) {
      expect(`${figure} ${total(figure) > reports.length ? 'enough' : total(figure)}`).toBe(`${figure} enough`);
    }
  });

  test.each(regressions)('seed %i: %s', async (seed) => {
    const report = await runSeed(seed, 'short');
    expect(report.violations.length === 0 ? '' : failureText(report)).toBe('');
  });

  test.each(longRegressions)('seed %i: %s', async (seed) => {
    const report = await runSeed(seed, 'long');
    expect(report.violations.length === 0 ? '' : failureText(report)).toBe('');
  });

  test('the same seed always gives the same figures and the same trace', async () => {
    const traces: string[][] = [[], []];
    for (const trace of traces) await runSeed(3, 'short', (line) => trace.push(line));
    expect(traces[0]?.length).toBeGreaterThan(100);
    expect(traces[1]).toEqual(traces[0]);
  });
});
