/**
 * Stirs labs of three and five members with many seeds, and checks the verdict and every statement of the window's
 * selectors. Each run takes over a minute, so this runs only on request: `STIR_SEEDS=20`, or a list such as `7,12`.
 * window/stir.spec.ts always runs two seeds in a real window.
 */
import { expect, test } from '@playwright/test';
import { run, startLab } from './fixtures/lab-process.ts';
import { watchStir } from './fixtures/watched-stir.ts';

const asked = (process.env['STIR_SEEDS'] ?? '').split(',').filter(Boolean).map(Number);
const seeds = process.env['STIR_SEEDS']?.includes(',')
  ? asked
  : Array.from({ length: asked[0] ?? 0 }, (_, index) => index + 1);

test.describe.configure({ mode: 'parallel' });

for (const seed of seeds) {
  for (const members of [3, 5]) {
    test(`seed ${seed} with ${members} members has a good verdict and no false statement`, async () => {
      const lab = await startLab(['--members', String(members), '--data', 'none']);
      try {
        const watch = await watchStir(lab.dir);
        const { code, stdout, stderr } = await run('lab/kapacitor-lab.js', [
          'stir',
          '--seed',
          String(seed),
          '--dir',
          lab.dir,
        ]);
        const { checked, untrue, latest } = await watch.end();
        console.log(`seed ${seed}, ${members} members, ${checked} statements. ${stdout.split('\n').at(-2)}`);
        console.log(`The window was at most ${latest.ms} ms behind, when it said "${latest.said}".`);
        if (code !== 0 || untrue.length > 0) await test.info().attach('journal', { path: `${lab.dir}/journal.jsonl` });
        expect.soft(code, stdout + stderr).toBe(0);
        expect(untrue).toEqual([]);
      } finally {
        await lab.stop();
      }
    });
  }
}
