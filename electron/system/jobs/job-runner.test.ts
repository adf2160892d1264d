/** The runner against a program whose input says how to behave. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { JobRunner, runJob } from './job-runner.ts';

const program = String.raw`
const send = (message) => process.stdout.write(JSON.stringify(message) + '\n');
const tell = (...queries) => send({ kind: 'progress', value: { kind: 'started', queries } });
const end = () => send({ kind: 'output', value: null });
const ways = {
  answer: ({ text = '' }) => (tell(process.argv[2], text), end()),
  refuse: () => send({ kind: 'refusal', message: 'no such database' }),
  spin: () => process.stdout.write('', () => { for (;;); }),
  flood: () => { for (let count = 0; count < 3; count++) process.stdout.write('x'.repeat(1 << 20)); },
  complain: () => process.stderr.write('it broke\n', () => process.exit(3)),
  'half a line': () => process.stdout.write('{"kind":"out', () => process.exit(4)),
  babble: () => process.stdout.write('hello\n'),
  'wrong type': () => send({ kind: 'output', value: 5 }),
  // A small heap of its own lets V8 itself report the end, without filling the machine's memory.
  hoard() {
    const words = ['--max-old-space-size=16', '-e', 'for (const all = []; ; ) all.push({ all })'];
    require('node:child_process').spawnSync(process.execPath, words, { cwd: __dirname, stdio: ['ignore', 'ignore', 2] });
    process.exit(134);
  },
};
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const input = JSON.parse(line);
  tell(String(process.pid));
  ways[input.way](input);
});`;

const programs = { jobs: mkdtempSync(join(tmpdir(), 'jobs-')) };
writeFileSync(join(programs.jobs, 'package.json'), '{"type":"commonjs"}');
writeFileSync(join(programs.jobs, 'backtest.js'), program);
afterAll(() => rmSync(programs.jobs, { recursive: true }));

const done = { ok: true, value: null };
const failed = (code, message) => ({ ok: false, error: { code, message } });

/** `begin` resolves once the program has read the input. */
function start(limits = {}) {
  const runner = new JobRunner(programs, 'backtest', limits);
  onTestFinished(() => {
    vi.useRealTimers();
    runner.close();
  });

  const begin = (way, signal) =>
    new Promise((resolve) => {
      const onProgress = ({ queries }) => resolve({ pid: Number(queries[0]), result });
      const result = runner.run({ way }, { signal, onProgress });
    });
  return { runner, begin };
}

function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    if (error.code !== 'ESRCH') throw error;
    return false;
  }
}

const expectEnded = (pid) => expect.poll(() => isRunning(pid), { timeout: 20_000 }).toBe(false);

test('a job gets its name and input, reports its progress, and its program ends', async () => {
  const text = 'μ'.repeat(200_000);
  const progress = [];
  const onProgress = ({ queries }) => progress.push(queries);

  expect(await runJob(programs, 'backtest', { way: 'answer', text }, { onProgress })).toEqual(done);
  expect(progress).toEqual([[expect.any(String)], ['--job=backtest', text]]);
  await expectEnded(Number(progress[0][0]));
});

test('the program is kept between runs, also after a refusal', async () => {
  const { begin } = start();
  const first = await begin('refuse');
  expect(await first.result).toEqual(failed('refused', 'no such database'));

  const second = await begin('answer');
  expect([second.pid, await second.result]).toEqual([first.pid, done]);
});

test('cancelling ends a busy program, and the next run starts another', async () => {
  const { runner, begin } = start();
  const cancel = new AbortController();
  const { pid, result } = await begin('spin', cancel.signal);
  cancel.abort();

  expect(await result).toEqual(failed('cancelled', 'the program was stopped'));
  expect(await runner.run({ way: 'answer' })).toEqual(done);
  await expectEnded(pid);
});

test('no progress comes after a run is cancelled', async () => {
  const cancel = new AbortController();
  const onProgress = vi.fn(() => cancel.abort());
  const result = await runJob(programs, 'backtest', { way: 'answer' }, { signal: cancel.signal, onProgress });

  expect([result.error.code, onProgress.mock.calls.length]).toEqual(['cancelled', 1]);
});

test('a run that is cancelled beforehand does nothing', async () => {
  const onProgress = vi.fn();
  const result = await runJob(programs, 'backtest', { way: 'answer' }, { signal: AbortSignal.abort(), onProgress });

  expect([result.error.code, onProgress.mock.calls.length]).toEqual(['cancelled', 0]);
});

test('the time limit ends a busy program', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { pid, result } = await start({ timeMs: 60_000 }).begin('spin');
  vi.advanceTimersByTime(60_000);
  vi.useRealTimers();

  expect(await result).toEqual(failed('timeout', 'the program was stopped, because it took more than 60 seconds'));
  await expectEnded(pid);
});

test('between runs only the idle limit counts', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { begin } = start({ timeMs: 1_000, idleMs: 5_000 });
  const first = await begin('answer');
  await first.result;
  vi.advanceTimersByTime(4_999);

  const second = await begin('answer');
  expect([second.pid, await second.result]).toEqual([first.pid, done]);
  vi.advanceTimersByTime(5_000);
  vi.useRealTimers();
  await expectEnded(first.pid);
});

test('too much output ends the program, even if it is one unfinished line', async () => {
  const { pid, result } = await start({ outputBytes: 2 << 20 }).begin('flood');

  expect(await result).toEqual(
    failed('too-much-output', 'the program was stopped, because its answer has more than 2 MiB'),
  );
  await expectEnded(pid);
});

test.each([
  ['complain', failed('crashed', 'it broke')],
  ['half a line', failed('crashed', 'exit code 4')],
  ['hoard', failed('out-of-memory', 'the program has run out of memory')],
  ['babble', failed('malformed', expect.stringContaining("the program's answer can't be read"))],
  ['wrong type', failed('malformed', expect.stringContaining('expected null'))],
])('a program that fails (%s) is reported and replaced', async (way, expected) => {
  const { runner } = start();

  expect(await runner.run({ way })).toEqual(expected);
  expect(await runner.run({ way: 'answer' })).toEqual(done);
});

test('a missing program is a crash, even if its input is too large for the pipe', async () => {
  const result = await runJob(programs, 'compile', [{ script: 'x'.repeat(1 << 20) }]);

  expect(result).toEqual(failed('crashed', expect.stringContaining('Cannot find module')));
});

test('only a run keeps the process that has asked from ending', async () => {
  const script = `const { JobRunner } = await import(${JSON.stringify(new URL('job-runner.ts', import.meta.url).href)});
    const runner = new JobRunner(${JSON.stringify(programs)}, 'backtest', { idleMs: 600_000 });
    console.log((await runner.run({ way: 'answer' })).ok, (await runner.run({ way: 'answer' })).ok);`;
  const words = ['--import', 'tsx', '--input-type=module', '-e', script];

  expect(
    (await promisify(execFile)(process.execPath, words, { env: { ...process.env, FORCE_COLOR: '0' } })).stdout,
  ).toBe('true true\n');
});
