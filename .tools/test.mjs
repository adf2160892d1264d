// Runs all required checks and tests. The last line shows the totals.
//
//   npm test                          all suites
//   node .tools/test.mjs types lint   only the named ones; --list names them
//
// If a suite's prerequisite is missing on this machine, the suite counts as skipped, never as passed, and the install
// command is printed. Nothing is installed automatically.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findChromium, missing, onPath } from './needs.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
const scratch = join(root, '.cache/test');
const bin = (name) => join(root, 'node_modules/.bin', name);

const counts = { passed: 0, failed: 0, skipped: 0 };
const failures = [];

/**
 * End-to-end tests run real processes and a browser, so on a busy machine they may exceed any timeout. A failed test is
 * therefore retried once. If more than this many tests need a retry, something is wrong, and the run fails.
 */
const mostRepeated = 2;

/** Each suite is either a single pass/fail check or a test runner that writes its result counts to a JSON file. */
const suites = [
  { name: 'types', run: () => check('types', [bin('tsc'), '-b'], [bin('tsc'), '-p', 'tsconfig.test.json']) },
  { name: 'lint', run: () => check('lint', [bin('oxlint'), '--type-aware', '--deny-warnings']) },
  { name: 'format', run: () => check('format', [bin('prettier'), '--check', '--log-level', 'warn', '.']) },
  { name: 'layers', run: layers },
  { name: 'tidy', run: () => check('tidy', [process.execPath, '.tools/tidy.mjs']) },
  { name: 'dead-code', run: () => check('dead-code', [bin('knip'), '--no-progress']) },
  { name: 'build', run: () => check('build', [process.execPath, '.tools/build.mjs', '--stale']) },
  { name: 'unit', run: unit },
  { name: 'conformance', run: conformance },
  { name: 'end-to-end', run: endToEnd },
];

function run(command, environment = {}) {
  return new Promise((resolve) => {
    const child = spawn(command[0], command.slice(1), {
      cwd: root,
      env: { ...process.env, ...environment },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let output = '';
    const take = (chunk) => {
      output += chunk;
      process.stdout.write(chunk);
    };
    child.stdout.setEncoding('utf8').on('data', take);
    child.stderr.setEncoding('utf8').on('data', take);
    child.on('error', (error) => resolve({ code: 127, output: String(error) }));
    child.on('close', (code) => resolve({ code: code ?? 1, output }));
  });
}

function pass(count = 1) {
  counts.passed += count;
}

function fail(what, count = 1) {
  counts.failed += count;
  failures.push(what);
}

/** The start of an error message. The summary repeats it, because a CI service may show only the end of the log. */
function excerpt(message = '') {
  return message
    .split('\n')
    .slice(0, 6)
    .map((line) => `    ${line.slice(0, 300)}`)
    .join('\n');
}

function skip(what, install, count = 1) {
  counts.skipped += count;
  console.log(`skipped: ${what}${install === null ? '' : `; to run it: ${install}`}`);
}

async function check(name, ...commands) {
  for (const command of commands) {
    const { code } = await run(command);
    if (code !== 0) return fail(name);
  }
  pass();
}

/** Checks the import rules. Fails if no files were read, because every rule would then pass trivially. */
async function layers() {
  const { code, output } = await run([
    bin('depcruise'),
    'member',
    'electron',
    'renderer',
    '--config',
    '.dependency-cruiser.cjs',
  ]);
  const modules = Number(/\((\d+) modules/.exec(output)?.[1] ?? 0);
  if (code !== 0 || modules < 100) return fail(`layers (${modules} modules read)`);
  pass();
}

async function unit() {
  const report = freshReport('unit.json');
  await run([bin('vitest'), 'run', '--reporter=default', '--reporter=json', `--outputFile.json=${report}`]);
  if (!existsSync(report)) return fail('unit (no report was written)');
  const { numPassedTests, numPendingTests, testResults } = JSON.parse(readFileSync(report, 'utf8'));
  pass(numPassedTests);
  for (const { name, status, message, assertionResults } of testResults) {
    const file = relative(root, name);
    const failed = assertionResults.filter((result) => result.status === 'failed');
    for (const { fullName, failureMessages } of failed) fail(`${file} › ${fullName}\n${excerpt(failureMessages[0])}`);
    // A file that fails to load reports no failed tests, but must still count as a failure.
    if (status === 'failed' && failed.length === 0) fail(`${file}\n${excerpt(message)}`);
  }
  if (numPendingTests > 0) {
    const names = testResults.flatMap(({ assertionResults }) =>
      assertionResults.filter(({ status }) => status === 'pending' || status === 'skipped'),
    );
    for (const { fullName } of names) skip(fullName, missing(fullName));
  }
}

async function conformance() {
  const report = freshReport('conformance.json');
  await run([process.execPath, '.tools/conformance.mjs', '--report', report]);
  if (!existsSync(report)) return fail('conformance (no report was written)');
  for (const { group, name, outcome, why } of JSON.parse(readFileSync(report, 'utf8'))) {
    if (outcome === 'passed') pass();
    else if (outcome === 'failed') fail(`${group}/${name}: ${why}`);
    else skip(`${group}/${name}`, missing('influxd'));
  }
}

async function endToEnd() {
  const chromium = findChromium();
  const projects = ['processes'];
  if (chromium === null) skip('end-to-end tests of the window', missing('chromium'));
  else projects.push('browser host', 'stand-in');
  if (process.env.ELECTRON_OVERRIDE_DIST_PATH !== undefined) projects.push('electron');
  else skip('end-to-end tests in Electron', 'set ELECTRON_OVERRIDE_DIST_PATH to the folder of its binary');
  const report = freshReport('e2e.json');
  const chosen = projects.map((name) => `--project=${name}`);
  await run([bin('playwright'), 'test', ...chosen, '--reporter=list,json'], {
    ...(chromium === null ? {} : { CHROMIUM: chromium }),
    PLAYWRIGHT_JSON_OUTPUT_FILE: report,
  });
  if (!existsSync(report)) return fail('end-to-end (no report was written)');
  const { stats, suites } = JSON.parse(readFileSync(report, 'utf8'));
  const repeated = testsOf(suites).filter(({ status }) => status === 'flaky');
  for (const { title } of repeated) console.log(`passed only at the second try: ${title}`);
  pass(stats.expected + Math.min(repeated.length, mostRepeated));
  for (const { projectName, title, status, results } of testsOf(suites))
    if (status === 'unexpected') fail(`${projectName} › ${title}\n${excerpt(results.at(-1)?.error?.message)}`);
  if (repeated.length > mostRepeated) fail('end-to-end (too many second tries)', repeated.length - mostRepeated);
  if (stats.expected + stats.unexpected === 0) fail('end-to-end (no test was run)');
  for (const [why, count] of reasonsToSkip(suites)) {
    skip(`${count} end-to-end test${count === 1 ? '' : 's'}: ${why}`, null, count);
  }
}

/** Flattens Playwright's report, which nests tests in files and groups. */
function testsOf(suites) {
  return suites.flatMap((suite) => [
    ...testsOf(suite.suites ?? []),
    ...(suite.specs ?? []).flatMap(({ title, tests }) => tests.map((test) => ({ ...test, title }))),
  ]);
}

/** The skip reasons, with the number of tests skipped for each. */
function reasonsToSkip(suites) {
  const reasons = new Map();
  for (const { status, annotations } of testsOf(suites)) {
    if (status !== 'skipped') continue;
    const why = annotations.find(({ type }) => type === 'skip')?.description ?? 'another test of its file failed';
    reasons.set(why, (reasons.get(why) ?? 0) + 1);
  }
  return reasons;
}

function freshReport(name) {
  mkdirSync(scratch, { recursive: true });
  const path = join(scratch, name);
  rmSync(path, { force: true });
  return path;
}

const wanted = process.argv.slice(2).filter((word) => !word.startsWith('-'));
if (process.argv.includes('--list')) {
  console.log(suites.map(({ name }) => name).join('\n'));
  process.exit(0);
}
const unknown = wanted.filter((name) => !suites.some((suite) => suite.name === name));
if (unknown.length > 0) {
  console.error(`test: unknown suite ${unknown.join(', ')}; known are ${suites.map(({ name }) => name).join(', ')}`);
  process.exit(2);
}
if (!onPath('influxd'))
  console.log(`note: tests against a real InfluxDB are skipped; to run them: ${missing('influxd')}`);
for (const suite of suites) {
  if (wanted.length > 0 && !wanted.includes(suite.name)) continue;
  const started = performance.now();
  console.log(`\n== ${suite.name}`);
  await suite.run();
  console.log(`== ${suite.name} took ${((performance.now() - started) / 1000).toFixed(1)} s`);
}
for (const what of failures) console.log(`failed: ${what}`);
console.log(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
process.exit(counts.failed > 0 ? 1 : 0);
