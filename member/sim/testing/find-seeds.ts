/**
 * `npm run sim:planted -- [TEXT...]` finds a new seed for each planted bug whose seed is stale, and writes it into the
 * bug's list. With texts, it tries only the bugs that have one of them in their name.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { plant, soughtBugs, type SoughtBug, type Trial } from './planting.ts';

const seedsTried = 300;

function writeSeed({ name }: SoughtBug, seed: number): void {
  for (const file of readdirSync(import.meta.dirname).filter((one) => one.endsWith('-bugs.ts'))) {
    const path = join(import.meta.dirname, file);
    const text = readFileSync(path, 'utf8');
    const at = Math.max(text.indexOf(`'${name}'`), text.indexOf(`"${name}"`));
    if (at < 0) continue;
    return writeFileSync(path, text.slice(0, at) + text.slice(at).replace(/(?<=^ +seed: )[\d_]+/m, String(seed)));
  }
  throw new Error(`No list has the bug "${name}". Set its seed to ${seed}.`);
}

/** Returns whether the bug has a seed now. */
async function refresh(trial: Trial, bug: SoughtBug): Promise<boolean> {
  const stale = await trial(bug, bug.seed);
  process.stdout.write(`${bug.name}: ${stale ?? 'ok'}\n`);
  if (stale === null) return true;
  for (let tried = 0; tried < seedsTried; tried++) {
    const seed = (bug.seed % bug.seedStep) + tried * bug.seedStep;
    if ((await trial(bug, seed)) !== null) continue;
    writeSeed(bug, seed);
    process.stdout.write(`  its seed is now ${seed}\n`);
    return true;
  }
  process.stdout.write(`  none of ${seedsTried} other seeds shows it\n`);
  return false;
}

async function main(texts: readonly string[]): Promise<number> {
  const chosen = soughtBugs.filter(({ name }) => texts.length === 0 || texts.some((text) => name.includes(text)));
  if (chosen.length === 0) {
    process.stderr.write(`No planted bug has "${texts.join('" or "')}" in its name.\n`);
    return 2;
  }
  const trial = await plant(chosen);
  let missed = 0;
  for (const bug of chosen) if (!(await refresh(trial, bug))) missed++;
  return missed === 0 ? 0 : 1;
}

process.exitCode = await main(process.argv.slice(2));
