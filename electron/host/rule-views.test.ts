/** How the questions of the rules' views take turns. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { ViewProgram } from './rule-views.ts';

/** It answers with the number of questions that it has got. A task's name says what it does. */
const program = `let count = 0;
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { task } = JSON.parse(line).draft;
  const cause = task === 'timeout' ? 'unreachable' : 'script';
  if (task !== 'endless') console.log(JSON.stringify({ kind: 'output', value: { kind: 'failed', cause, message: String(++count) } }));
});`;

function start() {
  const dir = mkdtempSync(join(tmpdir(), 'views-'));
  writeFileSync(join(dir, 'backtest.js'), program);
  const views = new ViewProgram({ jobs: dir }, { otherRuleMs: 1, sameRuleMs: 1 });
  onTestFinished(() => {
    views.close();
    rmSync(dir, { recursive: true });
  });

  const ask = (task, more = {}) =>
    views.ask({ ticket: task, draft: { task }, influx: 'a', reads: 'newest', ...more }, async () => ({}));
  return { views, ask };
}

test('a withdrawn question is not run, and one that runs does not block the next', async () => {
  const { views, ask } = start();
  const answers = [ask('endless'), ask('queued'), ask('newest')];
  // By now, the program has the first question.
  await setImmediate();
  views.withdraw('queued');
  views.withdraw('endless');

  expect(await Promise.all(answers)).toMatchObject([{ cause: 'unread' }, { cause: 'unread' }, { message: '1' }]);
});

test('a timeout stops the questions that wait to read the same InfluxDB', async () => {
  const { ask } = start();
  const answers = [ask('timeout'), ask('same'), ask('kept', { reads: 'nothing' }), ask('other', { influx: 'b' })];

  expect(await Promise.all(answers)).toMatchObject([
    { cause: 'unreachable' },
    { cause: 'unreachable', message: '1' },
    { message: '2' },
    { message: '3' },
  ]);
});
