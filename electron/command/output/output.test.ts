import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { expect, test, vi } from 'vitest';
import { flushed } from '../../../member/base/commands/terminal-text.ts';
import { table } from './human.ts';
import { createOutput } from './output.ts';

test('the output counts as flushed only once a late reader has taken it', async () => {
  const pipe = new PassThrough({ highWaterMark: 16 });
  for (let line = 0; line < 200; line++) createOutput(pipe, pipe, false).text('a delivery');
  const unwritten = flushed(pipe).then(() => pipe.writableLength);
  await once(pipe, 'readable');
  pipe.resume();
  expect(await unwritten).toBe(0);
});

/** What both outputs get while a command works for so long, and then prints a line. */
function written(ms, isTTY, isJson) {
  vi.useFakeTimers();
  const [stdout, stderr] = [[], []];
  const output = createOutput(
    { write: (text) => stdout.push(text) },
    { write: (text) => stderr.push(text), isTTY, columns: 20 },
    isJson,
  );
  output.progress('Read 100 tasks');
  vi.advanceTimersByTime(ms);
  output.text('done');
  output.event({ event: 'failed', message: 'done' });
  vi.advanceTimersByTime(120_000);
  vi.useRealTimers();
  expect(stdout).toEqual([expect.stringContaining('done')]);
  return stderr;
}

test.each([
  ['a terminal gets none for short work', 900, true, false, []],
  ['a terminal gets one line that fits, and is erased', 1_100, true, true, ['\r\x1b[KRead 100 tasks (1 s', '\r\x1b[K']],
  [
    'a log gets a plain line each minute',
    130_000,
    false,
    false,
    [60, 120].map((s) => `kapacitor-lab: Read 100 tasks (${s} s)\n`),
  ],
  ['a log gets none with --json', 130_000, false, true, []],
])('progress: %s', (_, ms, isTTY, isJson, expected) => {
  expect(written(ms, isTTY, isJson)).toEqual(expected);
});

test('text from data starts no line, while a block keeps its own lines', () => {
  const printed = [];
  const stream = { write: (text) => printed.push(text) };
  const output = createOutput(stream, stream, false);
  const id = 'cpu:a\r\nApplied.';

  output.text(`\nCRITICAL ${id}\n`);
  output.block(
    table([
      ['ID', 'Level'],
      [id, 'OK'],
    ]),
  );
  output.trouble(`no such alert: ${id}`);

  expect(printed).toEqual([
    '\nCRITICAL cpu:a Applied.\n\n',
    'ID              Level\ncpu:a Applied.  OK\n',
    'kapacitor-lab: no such alert: cpu:a\r\n  Applied.\n',
  ]);
});
