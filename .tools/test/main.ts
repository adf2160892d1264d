/**
 * Runs test suites, several at a time. The last line shows the totals.
 *
 *   npm test                     the quick suites, which need only Node
 *   npm run test:system          the system suites
 *   npm run test:long            the longest system tests
 *   npm run test:nightly         long ranges of seeds
 *   npm test -- --portable       those system suites that need only Node
 *   npm test -- types window     only the named suites of either kind; --list names them
 *
 * A test whose prerequisite is missing counts as skipped, never as passed. Nothing is installed, and nothing is retried.
 */
import { cpus } from 'node:os';
import { run } from './programs.ts';
import type { Result } from './reports.ts';
import { runScheduled } from './schedule.ts';
import { build, long, nightly, portable, quick, system, type Shell, type Suite } from './suites.ts';
import { having, summaryOf, timeLine, totals, type Finished } from './summary.ts';

const groups = new Map([
  ['--portable', portable],
  ['--long', long],
  ['--nightly', nightly],
  ['--system', system],
]);

function shellFor({ name, lane, workers = 1 }: Suite, onUsed: (cpuSeconds: number) => void): Shell {
  const counted: typeof run = async (command, environment, onLine) => {
    const ended = await run(command, environment, onLine, lane === 'background');
    onUsed(ended.cpuSeconds);
    return ended;
  };
  return {
    name,
    workers,
    run: (command, environment = {}) => counted(command, environment, (line) => console.log(`[${name}] ${line}`)),
    async read(command) {
      const lines: string[] = [];
      const { code, stdout } = await counted(command, {}, (line) => lines.push(line));
      if (code !== 0) throw new Error(`${command.join(' ')} exited with ${code}:\n${lines.join('\n')}`);
      return stdout;
    },
  };
}

async function runSuite(suite: Suite): Promise<Finished> {
  const { name } = suite;
  console.log(`== ${name}: ${suite.about}`);
  const startMs = performance.now();
  let cpuSeconds = 0;
  const results = await suite
    .run(shellFor(suite, (used) => (cpuSeconds += used)))
    .catch((error: unknown): Result[] => [{ name, outcome: 'failed', why: String(error) }]);
  const finished = { name, seconds: (performance.now() - startMs) / 1000, cpuSeconds, results };
  console.log(`==${timeLine(finished)}`);
  return finished;
}

async function runAll(suites: readonly Suite[]): Promise<readonly Finished[]> {
  const finished: Finished[] = [];
  let building: Promise<Finished> | undefined;
  await runScheduled(suites, async (suite) => {
    if (suite === build || suite.needsBuild === true) {
      const built = await (building ??= runSuite(build));
      if (!finished.includes(built)) finished.push(built);
      // After a failed build, the suite would test an older one.
      if (suite === build || having('failed', built.results).length > 0) return;
    }
    finished.push(await runSuite(suite));
  });
  return finished;
}

/** Unlike the suites' times, this includes processes that have outlived their parent, and other programs. */
function machineCpuSeconds(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0) / 1000;
}

function list(suites: readonly Suite[]): string {
  return suites.map(({ name, about }) => `  ${name.padEnd(18)} ${about}`).join('\n');
}

async function main(words: readonly string[]): Promise<number> {
  const overview = [
    `npm test:\n${list([build, ...quick])}`,
    `npm run test:system:\n${list(system)}`,
    `npm run test:long:\n${list(long)}`,
    `npm run test:nightly:\n${list(nightly)}`,
  ].join('\n');
  if (words.includes('--list') || words.includes('--help')) {
    console.log(overview);
    return 0;
  }
  const all = [build, ...quick, ...system, ...long, ...nightly];
  const names = words.filter((word) => !groups.has(word));
  const unknown = names.filter((name) => !all.some((suite) => suite.name === name));
  if (unknown.length > 0) {
    console.error(`There is no suite ${unknown.join(' or ')}. Choose from these.\n${overview}`);
    return 2;
  }
  const usual = [...groups].find(([flag]) => words.includes(flag))?.[1] ?? quick;
  const suites = names.length === 0 ? usual : all.filter(({ name }) => names.includes(name));
  const cpuBefore = machineCpuSeconds();
  const finished = await runAll(suites);
  const results = finished.flatMap((one) => one.results);
  const whole = { seconds: performance.now() / 1000, cpuSeconds: machineCpuSeconds() - cpuBefore, results };
  console.log(`\n${summaryOf(finished)}\n${timeLine({ name: 'the whole machine', ...whole })}`);
  if (suites === quick) console.log(`Left out. Run these with "npm run test:system":\n${list(system)}`);
  if (suites === system) console.log(`Left out. Run these with "npm run test:long":\n${list(long)}`);
  if (suites !== quick && having('skipped', results).length > 0)
    console.log('On Debian, .ci/run installs the programs that tests need.');
  console.log(totals(results));
  return having('failed', results).length > 0 ? 1 : 0;
}

process.exitCode = await main(process.argv.slice(2));
