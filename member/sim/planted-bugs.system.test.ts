import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, onTestFinished, test } from 'vitest';
import type * as Simulator from './random-run.ts';
import { plantedBugs, type PlantedBug } from './testing/planted-bugs.ts';

async function simulatorWith({ file, right, wrong }: PlantedBug): Promise<typeof Simulator> {
  const path = join(import.meta.dirname, '..', file);
  const source = readFileSync(path, 'utf8');
  expect(source.split(right), `${file} must hold the code to replace exactly once`).toHaveLength(2);
  const folder = mkdtempSync(join(tmpdir(), 'planted-bug-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const outfile = join(folder, 'simulator.cjs');
  await build({
    entryPoints: [join(import.meta.dirname, 'random-run.ts')],
    bundle: true,
    platform: 'node',
    outfile,
    plugins: [
      {
        name: 'plant',
        setup: (bundler) =>
          bundler.onLoad({ filter: /\.ts$/ }, (loaded) =>
            loaded.path === path ? { contents: source.replace(right, wrong), loader: 'ts' } : undefined,
          ),
      },
    ],
  });
  return createRequire(import.meta.url)(outfile);
}

test.for(plantedBugs)('within 300 seeds, the simulator finds that $name', { timeout: 900_000 }, async (bug) => {
  const { runSeed } = await simulatorWith(bug);
  const finds = async (seed: number): Promise<boolean> => (await runSeed(seed, 'short')).violations.length > 0;
  let seed = bug.seed;
  if (!(await finds(seed))) {
    for (seed = 1; seed <= 300 && !(await finds(seed));) seed++;
    process.stdout.write(`to save time, set the seed of "${bug.name}" to ${seed}\n`);
  }
  expect(seed).toBeLessThanOrEqual(300);
});
