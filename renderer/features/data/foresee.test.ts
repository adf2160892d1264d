import { expect, test } from 'vitest';
import { runTry } from '../../shared/try-script/run-try.ts';
import { checkLines } from './check-lines.ts';
import { foresee, type Question, type Task } from './foresee.ts';

const nowMs = 1_800_000_000_000;
const from = "stream|from().measurement('disk').groupBy('host')";
const alert = `|alert().id('disk:{{ index .Tags "host" }}').crit(lambda: "used" > 90.0).stateChangesOnly().topic('t')`;
const windowed = `${from}|window().period(10s).every(5s).align()|mean('used').as('used')${alert}`;
const full = 'disk,host=db-1 used=97';
const ago = (line: string, seconds: number): string => `${line} ${nowMs - seconds * 1_000}000000\n`;
const critical = { id: 'disk:db-1', level: 'CRITICAL' };

function ask(script: string, text: string, part: Partial<Question> = {}, task: Partial<Task> = {}) {
  const place = { db: 'telegraf', rp: 'autogen' };
  const question: Question = { place, pace: 'all', lines: checkLines(text), past: '', firing: [], nowMs, ...part };
  return foresee({ id: 'disk_full', script, vars: null, ...task }, question, async (input) => runTry(input).outcome);
}

test('a line that closes an open window raises that window’s alert', async () => {
  expect((await ask(windowed, full, { past: ago(full, 6) })).events).toMatchObject([critical]);
});

test('a line that only opens a window is not called harmless', async () => {
  expect(await ask(windowed, full)).toEqual({
    events: [],
    doubts: [
      'disk_full also depends on the points that come next. If only these values follow, disk:db-1 becomes CRITICAL.',
    ],
  });
});

test('data from before the task was enabled is not in its window', async () => {
  const task = { 'last-enabled': new Date(nowMs - 3_000).toISOString() };
  expect((await ask(windowed, full, { past: ago(full, 6) }, task)).events).toEqual([]);
});

test('a task without a window is certain, and knows the level that an alert already has', async () => {
  expect(await ask(from + alert, full)).toEqual({ events: [{ ...critical, afterMs: 0 }], doubts: [] });
  expect(await ask(from + alert, full, { past: ago(full, 6) })).toEqual({ events: [], doubts: [] });
  const { events } = await ask(from + alert, 'disk,host=db-1 used=5', { past: ago(full, 6) });
  expect(events).toMatchObject([{ level: 'OK' }]);
});

test('a hold time is named only if the values would outlast it', async () => {
  const held = `${from}|stateDuration(lambda: "used" > 90.0).unit(1m)|alert().id('d').crit(lambda: "state_duration" >= 5.0).topic('t')`;
  expect((await ask(held, full)).doubts).toEqual([expect.stringMatching(/, d becomes CRITICAL\.$/)]);
  expect(await ask(held, 'disk,host=db-1 used=5')).toEqual({ events: [], doubts: [] });
});

test('a task that does not read the line says nothing', async () => {
  expect(await ask(windowed, 'queue length=5')).toEqual({ events: [], doubts: [] });
});

test('a deadman’s alert for another host is not put down to the line', async () => {
  const deadman = `${from}|deadman(0.0, 5s).id('{{ index .Tags "host" }}').stateChangesOnly().topic('t')`;
  const { events } = await ask(deadman, full, { past: ago('disk,host=db-2 used=5', 30) });
  expect(events.filter(({ id }) => id === 'db-2')).toEqual([]);
});

test('says so if an alert is open for data that the lab has not kept', async () => {
  const { doubts } = await ask(from + alert, 'disk,host=db-1 used=5', { firing: [{ task: 'disk_full', ...critical }] });
  expect(doubts).toEqual([expect.stringMatching(/has not kept the data that decided on disk:db-1\.$/)]);
});

test('says so if a script can’t be run in the window', async () => {
  expect((await ask(`${from}@custom()${alert}`, full)).doubts).toEqual([
    expect.stringMatching(/^disk_full can’t be tried here: /),
  ]);
});
