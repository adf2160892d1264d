/** The suites of the test commands. */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { longSpecs } from './long-tests.ts';
import { findChromium, findElectron, tool, type Command, type Ended } from './programs.ts';
import { fromPlaywright, fromRecordings, fromVitest, specsOf, type Result } from './reports.ts';
import { backgroundWorkers, type Scheduled } from './schedule.ts';
import { root, testFiles } from './test-files.ts';

export interface Shell {
  /** The name of the suite. */
  readonly name: string;
  readonly workers: number;
  /** Runs a command and prints its output. */
  run(command: Command, environment?: Readonly<Record<string, string>>): Promise<Ended>;
  /** Returns what a command prints. Throws if it fails. */
  read(command: Command): Promise<string>;
}

export interface Suite extends Scheduled {
  readonly name: string;
  readonly about: string;
  readonly needsBuild?: true;
  run(shell: Shell): Promise<readonly Result[]>;
}

const script = (file: string, ...args: string[]): Command => [process.execPath, join(root, '.tools', file), ...args];
const vitest = (...args: string[]): Command => tool('vitest', 'vitest', ...args);
const playwright = (...args: string[]): Command => tool('@playwright/test', 'playwright', 'test', ...args);

const patterns = (...args: string[]): Command => tool('tsx', 'tsx', join(root, '.tools/patterns/main.ts'), ...args);

const withPrograms = { lane: 'waiting', needsBuild: true } as const;
const computing = { lane: 'background', workers: backgroundWorkers } as const;

function staticCheck(name: string, about: string, run: Suite['run']): Suite {
  return { name, about, lane: 'background', run };
}

export const build: Suite = {
  name: 'build',
  about: 'builds what has changed',
  lane: 'waiting',
  run: check(script('build.mjs', '--stale')),
};

/** In each list, the longest suites come first, so that those that share the machine end at about the same time. */
export const quick: readonly Suite[] = [
  { name: 'failover', about: 'a real lab with a failover', ...withPrograms, run: endToEnd('quick') },
  staticCheck('types', 'the type checker, on the source', check(tool('typescript-native', 'tsc', '-b'))),
  staticCheck('lint', 'the linter, on all code', check(tool('oxlint', 'oxlint', '--deny-warnings'))),
  staticCheck('tidy', 'sizes, names and banned code', check(script('tidy.mjs'))),
  staticCheck('patterns', 'regular expressions that take more than linear time', check(patterns())),
  staticCheck('format', 'the formatting', check(tool('oxfmt', 'oxfmt', '--list-different', '.'))),
  { name: 'unit', about: 'tests that start no program', ...computing, lane: 'alone', run: unit('pure', 'node', 'dom') },
];

/** The system suites that need only Node. The workflow runs them on Windows and macOS too. */
export const portable: readonly Suite[] = [
  { name: 'recordings', about: 'recordings of the original', ...withPrograms, run: recordings('quick') },
  { name: 'slow-shell', about: 'unit tests that take seconds, with real IO', lane: 'waiting', run: unit('slow-shell') },
  { name: 'slow', about: 'the other unit tests that take seconds', ...computing, run: unit('slow') },
  staticCheck(
    'typed-lint',
    "the linter's rules that need types",
    check(tool('oxlint', 'oxlint', '--type-aware', '--deny-warnings')),
  ),
  staticCheck('layers', 'who imports whom', layers),
  staticCheck('dead-code', 'unused files and exports', check(tool('knip', 'knip', '--no-progress', '--cache'))),
  staticCheck('test-files', 'every test file belongs to exactly one command', eachFileOnce),
];

export const system: readonly Suite[] = [
  { name: 'window', about: 'the window in Electron', ...withPrograms, workers: 2, run: exceptLong(inElectron) },
  {
    name: 'programs',
    about: 'tests with real members, InfluxDB, memberlist, SSH and alert receivers',
    ...withPrograms,
    workers: 3,
    run: unit('programs'),
  },
  {
    name: 'processes',
    about: 'labs, lessons, commands and packaging',
    ...withPrograms,
    workers: 3,
    run: exceptLong(endToEnd('processes')),
  },
  // Testing Library waits by the real clock, so these must not starve in the background.
  { name: 'screens', about: 'the whole window in jsdom, with a fake host', lane: 'waiting', run: unit('screens') },
  { name: 'as-macos', about: 'the failover of npm test, as if on macOS', ...withPrograms, run: asMacOs },
  { name: 'simulation', about: 'long runs of simulated clusters', ...computing, run: unit('simulation') },
  ...portable,
  {
    name: 'system-recordings',
    about: 'recordings that need InfluxDB or real time',
    ...withPrograms,
    lane: 'alone',
    run: recordings('system'),
  },
];

/** The files in `long-tests.ts`, and two whole suites. The workflow runs them at each push, beside the system suites. */
export const long: readonly Suite[] = [
  { name: 'long-window', about: 'long tests of the window', ...withPrograms, workers: 2, run: onlyLong(inElectron) },
  {
    name: 'long-processes',
    about: 'long tests of labs, commands and packaging',
    ...withPrograms,
    workers: 3,
    run: onlyLong(endToEnd('processes')),
  },
  {
    name: 'browser',
    about: 'what differs in a browser; without Electron, the whole window',
    ...withPrograms,
    run: inChromium,
  },
  { name: 'long-simulation', about: 'planted bugs and saved plans', ...computing, run: unit('long-simulation') },
  {
    name: 'load',
    about: 'labs under many points, alerts and faults',
    ...withPrograms,
    lane: 'alone',
    run: endToEnd('load'),
  },
];

/** These only cost CPU time, so nothing can overlap them. */
export const nightly: readonly Suite[] = [
  { name: 'seeds', about: 'long ranges of seeds in simulated clusters', ...computing, run: unit('nightly') },
  staticCheck('all-patterns', 'a deeper search for slow regular expressions', check(patterns('--thorough'))),
  {
    name: 'deployments',
    about: 'more random projects for apply',
    ...withPrograms,
    run: narrowed(endToEnd('processes'), 'apply-property', { APPLY_RUNS: '9' }),
  },
  {
    name: 'failed-reads',
    about: 'every kind of failure for each read of a deployment',
    ...withPrograms,
    run: narrowed(endToEnd('processes'), 'failed-reads', { EVERY_FAULT: '1' }),
  },
  {
    name: 'backups',
    about: 'more backups that are cut at random',
    ...withPrograms,
    run: narrowed(unit('programs'), 'damaged-store', { BACKUP_CUTS: '200' }),
  },
];

/** Adds an argument that selects tests to each command of a suite. */
function narrowed(run: Suite['run'], filter: string, variables: Readonly<Record<string, string>> = {}): Suite['run'] {
  return (shell) =>
    run({ ...shell, run: (command, usual) => shell.run([...command, filter], { ...usual, ...variables }) });
}

function onlyLong(run: Suite['run']): Suite['run'] {
  return narrowed(run, `--grep=${longSpecs}`);
}

function exceptLong(run: Suite['run']): Suite['run'] {
  return narrowed(run, `--grep-invert=${longSpecs}`);
}

function verdict(name: string, why: string | undefined): readonly Result[] {
  return [{ name, outcome: why === undefined ? 'passed' : 'failed', why }];
}

function check(command: Command): Suite['run'] {
  return async (shell) => {
    const { code, stdout } = await shell.run(command);
    return verdict(shell.name, code === 0 ? undefined : stdout);
  };
}

/** Also fails if hardly any files were read, because every rule would then pass. */
async function layers(shell: Shell): Promise<readonly Result[]> {
  const args = ['member', 'electron', 'renderer', '--config', '.dependency-cruiser.cjs'];
  const { code, stdout } = await shell.run(tool('dependency-cruiser', 'depcruise', ...args));
  const modules = Number(/\((\d+) modules/.exec(stdout)?.[1] ?? 0);
  return verdict(shell.name, code === 0 && modules >= 100 ? undefined : stdout);
}

/** Asks the runners themselves which files they would run. */
async function eachFileOnce(shell: Shell): Promise<readonly Result[]> {
  const ofVitest: { file: string }[] = JSON.parse(await shell.read(vitest('list', '--filesOnly', '--json')));
  const specs = specsOf(JSON.parse(await shell.read(playwright('--list', '--reporter=json'))));
  // Several system projects run the same window tests, each in another host.
  const ofPlaywright = [true, false].flatMap((isQuick) => {
    const chosen = specs.filter(({ tests }) => tests.some(({ projectName }) => (projectName === 'quick') === isQuick));
    return [...new Set(chosen.map(({ file }) => join(root, 'e2e', file)))];
  });
  const listed = [...ofVitest.map(({ file }) => file), ...ofPlaywright].map((file) =>
    relative(root, file).replaceAll('\\', '/'),
  );
  const wrong = testFiles().flatMap((file) => {
    const count = listed.filter((other) => other === file).length;
    return count === 1 ? [] : [`${file} would run ${count} times. See vitest.config.ts and playwright.config.ts.`];
  });
  return verdict(shell.name, wrong.length === 0 ? undefined : wrong.join('\n'));
}

/** Runs a test runner that writes a JSON report. The reports stay in `.cache/test`, with the time of every test. */
async function reported(
  { name }: Shell,
  start: (file: string) => Promise<Ended>,
  read: (report: never) => readonly Result[],
): Promise<readonly Result[]> {
  mkdirSync(join(root, '.cache/test'), { recursive: true });
  const file = join(root, '.cache/test', `${name}.json`);
  rmSync(file, { force: true });
  const { code } = await start(file);
  const results = existsSync(file) ? read(JSON.parse(readFileSync(file, 'utf8')) as never) : [];
  if (results.length === 0) return verdict(name, 'No test was run.');
  // An unhandled rejection, for example, fails the runner but none of its tests.
  const isUnexplained = code !== 0 && results.every(({ outcome }) => outcome !== 'failed');
  return isUnexplained
    ? [...results, ...verdict(name, `The runner exited with ${code}. See its output above.`)]
    : results;
}

function unit(...projects: readonly string[]): Suite['run'] {
  return (shell) => {
    const chosen = [...projects.map((name) => `--project=${name}`), `--maxWorkers=${shell.workers}`];
    const command = vitest('run', ...chosen, '--reporter=default', '--reporter=json');
    return reported(shell, (file) => shell.run([...command, `--outputFile.json=${file}`]), fromVitest);
  };
}

function recordings(part: 'quick' | 'system'): Suite['run'] {
  return (shell) =>
    reported(shell, (file) => shell.run(script('conformance.mjs', '--part', part, '--report', file)), fromRecordings);
}

function endToEnd(project: string, variables: Readonly<Record<string, string>> = {}, shard = '1/1'): Suite['run'] {
  return (shell) => {
    const chosen = [`--project=${project}`, `--workers=${shell.workers}`, `--shard=${shard}`];
    const command = playwright(...chosen, `--output=.cache/e2e-${shell.name}`, '--reporter=list,json');
    const electron = findElectron();
    const environment = {
      ...variables,
      CHROMIUM: findChromium() ?? '',
      ...(electron === undefined ? {} : { ELECTRON_OVERRIDE_DIST_PATH: electron }),
    };
    return reported(
      shell,
      (file) => shell.run(command, { ...environment, PLAYWRIGHT_JSON_OUTPUT_FILE: file }),
      fromPlaywright,
    );
  };
}

/** A worker's tests share a lab. Each worker gets a fixed part of the files, so that a failure can be repeated. */
async function inShards(project: string, shell: Shell): Promise<readonly Result[]> {
  const shards = Array.from({ length: shell.workers }, (_, index) => index + 1).map((shard) =>
    endToEnd(project, {}, `${shard}/${shell.workers}`)({ ...shell, name: `${shell.name}-${shard}`, workers: 1 }),
  );
  return (await Promise.all(shards)).flat();
}

function asMacOs(shell: Shell): Promise<readonly Result[]> {
  const preload = JSON.stringify(join(root, 'e2e/fixtures/as-macos.cjs'));
  return endToEnd('quick', { NODE_OPTIONS: `--require=${preload}` })(shell);
}

async function inChromium(shell: Shell): Promise<readonly Result[]> {
  if (findChromium() !== undefined) return endToEnd('browser host')(shell);
  return [{ name: shell.name, outcome: 'skipped', why: 'install Chromium, or set CHROMIUM to its program' }];
}

async function inElectron(shell: Shell): Promise<readonly Result[]> {
  if (findElectron() !== undefined) return inShards('electron', shell);
  const why =
    'run "npm start" once to download Electron, or set ELECTRON_OVERRIDE_DIST_PATH. Linux needs a display or Xvfb';
  return [{ name: shell.name, outcome: 'skipped', why }];
}
