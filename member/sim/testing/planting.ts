/** Plays a seed with a planted bug, and without it. A violation proves something only if the unchanged code has none. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { compileFunction } from 'node:vm';
import { context, type Plugin } from 'esbuild';
import type { finders } from './bug-finders.ts';
import { clockBugs } from './clock-bugs.ts';
import {
  fleetBugs,
  groupBugs,
  historyBugs,
  plantedBugs,
  rareBugs,
  rulesSwitchedOff,
  type PlantedBug,
} from './planted-bugs.ts';
import { saveBugs } from './save-bugs.ts';
import { scriptBugs } from './script-bugs.ts';

type Finders = typeof finders;

export interface SoughtBug extends PlantedBug {
  readonly finder: keyof Finders;
  /** Only seeds that are this far apart make the same kind of draw. */
  readonly seedStep: number;
}

function soughtBy(finder: keyof Finders, bugs: readonly PlantedBug[], seedStep = 1): readonly SoughtBug[] {
  return bugs.map((bug) => ({ ...bug, finder, seedStep }));
}

export const soughtBugs: readonly SoughtBug[] = [
  ...soughtBy('the simulator', plantedBugs),
  ...soughtBy('a saved plan', rareBugs),
  ...soughtBy('the oracle', [...rulesSwitchedOff, ...historyBugs]),
  ...soughtBy("a fleet's oracle", fleetBugs),
  ...soughtBy('the oracle of scripts', scriptBugs, 5),
  ...soughtBy('the oracle of clocks', clockBugs, 7),
  ...soughtBy('the oracle of saves', saveBugs, 5),
  ...soughtBy('the check of groups', groupBugs),
];

/** These bugs have a test file of their own, so that two workers share the minutes that all bugs take. */
export const isOfSpecialDraw = ({ finder }: SoughtBug): boolean => /^(a fleet's oracle|the oracle of )/.test(finder);

/** Returns why the seed doesn't show the bug, or null if it does. */
type Trial = (seed: number) => Promise<string | null>;

export interface Planter {
  /** Plant one bug at a time. */
  plant(bug: SoughtBug): Promise<Trial>;
  close(): Promise<void>;
}

interface ChangedFile {
  readonly path: string;
  readonly contents: string;
}

function withBug({ file, right, wrong }: PlantedBug): ChangedFile {
  const path = join(import.meta.dirname, '../..', file);
  const parts = readFileSync(path, 'utf8').split(right);
  if (parts.length !== 2) throw new Error(`${file} must hold this code exactly once: ${right}`);
  return { path, contents: parts.join(wrong) };
}

function savedPlanOf({ plan }: PlantedBug): string {
  return plan === undefined ? '' : readFileSync(join(import.meta.dirname, `../testdata/plans/${plan}.json`), 'utf8');
}

export async function openPlanter(): Promise<Planter> {
  let changed: ChangedFile | undefined;
  // Each file that passes the filter costs a call from esbuild's process, in every rebuild.
  const names = new Set(soughtBugs.map(({ file }) => basename(file)));
  const filter = new RegExp(`(${[...names].join('|')})$`);
  const swap: Plugin = {
    name: 'plant',
    setup: (build) =>
      build.onLoad({ filter }, ({ path }) =>
        path === changed?.path ? { contents: changed.contents, loader: 'ts' } : undefined,
      ),
  };
  // A rebuild parses only the file that has changed.
  const entryPoints = [join(import.meta.dirname, 'bug-finders.ts')];
  const bundler = await context({ entryPoints, bundle: true, platform: 'node', write: false, plugins: [swap] });
  const load = async (): Promise<Finders> => {
    const { outputFiles } = await bundler.rebuild();
    const module = { exports: {} as { finders: Finders } };
    compileFunction(outputFiles[0]?.text ?? '', ['module', 'require'])(module, createRequire(import.meta.url));
    return module.exports.finders;
  };
  const unchanged = await load();
  const controls = new Map<string, readonly string[]>();
  return {
    async plant(bug) {
      changed = withBug(bug);
      const [buggy, savedPlan] = [await load(), savedPlanOf(bug)];
      return async (seed) => {
        if ((await buggy[bug.finder](seed, savedPlan)).length === 0) return `seed ${seed} doesn't find the bug`;
        const key = [bug.finder, bug.plan, seed].join();
        const control = controls.get(key) ?? (await unchanged[bug.finder](seed, savedPlan));
        controls.set(key, control);
        return control.length === 0 ? null : `seed ${seed} fails without the bug too: ${control[0]}`;
      };
    },
    close: () => bundler.dispose(),
  };
}
