/**
 * `npm run sim -- --seed N [--trace]` runs one seed. `--seeds A..B [--state FILE]` runs many seeds. With a state file,
 * it resumes where an earlier run left off. `--short` makes runs as short as in the unit tests. `--tasks` runs real
 * tasks through an incident instead, and `--silences` through silences, splits and crashes. `--oracle` compares a
 * cluster with a standalone member, and `--groups` checks a `group` handler. The exit status is 1 if an
 * invariant was violated.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { RunLength } from './drawn-options.ts';
import { runGroups } from './groups/judge.ts';
import { runOracle } from './oracle/judge.ts';
import { failureText, runSeed } from './random-run.ts';
import { runSilences } from './silence-run.ts';
import { runTasks, type TaskRunReport } from './task-run.ts';

interface Asked {
  readonly from: number;
  readonly to: number;
  readonly isTraced: boolean;
  /** Undefined for a run without real tasks. */
  readonly runWithTasks: ((seed: number) => Promise<TaskRunReport>) | undefined;
  readonly length: RunLength;
  readonly stateFile: string | undefined;
}

const usage =
  'usage: npm run sim -- --seed N | --seeds A..B [--short] [--tasks | --silences | --oracle | --groups] [--trace] [--state FILE]';

const options = {
  seed: { type: 'string' },
  seeds: { type: 'string', default: '1..100' },
  state: { type: 'string' },
  short: { type: 'boolean', default: false },
  tasks: { type: 'boolean', default: false },
  silences: { type: 'boolean', default: false },
  oracle: { type: 'boolean', default: false },
  groups: { type: 'boolean', default: false },
  trace: { type: 'boolean', default: false },
} as const;

function parse(args: string[]): Asked | undefined {
  try {
    const { seed, seeds, state, short, tasks, silences, oracle, groups, trace } = parseArgs({ args, options }).values;
    const range = /^(\d+)\.\.(\d+)$/.exec(seed === undefined ? seeds : `${seed}..${seed}`);
    if (range === null) return undefined;
    const [from, to] = [Number(range[1]), Number(range[2])];
    return to < from
      ? undefined
      : {
          from,
          to,
          isTraced: trace,
          runWithTasks: groups ? runGroups : oracle ? runOracle : silences ? runSilences : tasks ? runTasks : undefined,
          length: short ? 'short' : 'long',
          stateFile: state,
        };
  } catch {
    // An option is unknown or has no value.
    return undefined;
  }
}

/** The seed to start at. If the state file is for the same range of seeds, resumes after the last completed one. */
function resumeAt({ from, to, stateFile }: Asked): number {
  if (stateFile === undefined) return from;
  try {
    const state: unknown = JSON.parse(readFileSync(stateFile, 'utf8'));
    if (typeof state !== 'object' || state === null || !('range' in state) || !('next' in state)) return from;
    return state.range === `${from}..${to}` && typeof state.next === 'number' ? state.next : from;
  } catch {
    // There is no state file yet, so start from the first seed.
    return from;
  }
}

/** `failure` is empty if all invariants held. */
async function play(
  seed: number,
  { runWithTasks, length, isTraced }: Asked,
): Promise<{ figures: string; failure: string }> {
  if (runWithTasks !== undefined) {
    const { deliveries, violations } = await runWithTasks(seed);
    return { figures: `deliveries ${deliveries}`, failure: violations.join('\n') };
  }
  const report = await runSeed(seed, length, isTraced ? (line) => process.stdout.write(`${line}\n`) : undefined);
  const figures = Object.entries(report.done).map(([name, value]) => `${name} ${value}`);
  return { figures: figures.join(', '), failure: report.violations.length === 0 ? '' : failureText(report) };
}

async function main(): Promise<number> {
  const asked = parse(process.argv.slice(2));
  if (asked === undefined) {
    process.stderr.write(`${usage}\n`);
    return 2;
  }
  let failures = 0;
  for (let seed = resumeAt(asked); seed <= asked.to; seed++) {
    const { figures, failure } = await play(seed, asked);
    process.stdout.write(`seed ${seed}: ${failure === '' ? 'ok' : 'BROKEN'} (${figures})\n`);
    if (failure !== '') {
      failures++;
      process.stdout.write(`${failure}\n`);
    }
    if (asked.stateFile !== undefined)
      writeFileSync(asked.stateFile, JSON.stringify({ range: `${asked.from}..${asked.to}`, next: seed + 1 }));
  }
  process.stdout.write(`${failures === 0 ? 'all invariants held' : `${failures} seeds broke an invariant`}\n`);
  return failures === 0 ? 0 : 1;
}

process.exitCode = await main();
