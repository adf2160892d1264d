import { expect, it } from 'vitest';
import { taskCounts } from '../../contract/task-counts.ts';
import { noPast, summarizePast, findRegression } from './judge.ts';

const reading = (input: number, errors: number, alerts: number, at = 600_000) => ({
  at,
  error: '',
  enabledAt: 0,
  counts: { input, errors, alerts, worstNode: errors > 0 ? 'alert2' : null },
  lastError: null,
});
const minute = { ms: 60_000, traffic: { ms: 60_000, points: 6_000 } };

it.each([
  ['fails on every point', reading(600, 0, 0), reading(4, 4, 0), /more errors .*4 for 4 points, in alert2/],
  ['fails on every point instead of on most', reading(600, 360, 0), reading(60, 60, 0), /more errors/],
  ['gets no points any more', reading(600, 0, 0), reading(0, 0, 0), /no points .* about 60/],
  ['raises far more alerts', reading(600, 0, 10), reading(60, 0, 60), /raised 60 alerts .* about 1 a minute/],
])('objects to a task that %s', (_, before, now, words) => {
  expect(findRegression('cpu', summarizePast(undefined, before), now, minute)).toMatch(words);
});

it.each([
  ['has always been noisy', reading(6_000, 0, 6_000), reading(600, 0, 600)],
  ['has always failed on some points', reading(6_000, 600, 0), reading(600, 70, 0)],
  ['rarely gets a point', reading(2, 0, 0), reading(0, 0, 0)],
])('accepts a task that %s', (_, before, now) => {
  expect(findRegression('cpu', summarizePast(undefined, before), now, minute)).toBeNull();
});

it('prefers the recent rate, because a restart of the member resets the counts', () => {
  const past = summarizePast(reading(0, 0, 0, 86_400_000), reading(600, 0, 600, 86_460_000));
  expect(findRegression('cpu', past, reading(600, 0, 600), minute)).toBeNull();
  expect(findRegression('cpu', noPast, reading(600, 0, 600), minute)).toMatch(/raised 600 alerts/);
});

it('objects to a node that fails for every window, although that is few errors per point', () => {
  const nodes = { from1: { emitted: 600 }, window2: { emitted: 2 }, alert3: { collected: 2, errors: 2 } };
  const now = { ...reading(0, 0, 0), counts: taskCounts({ 'node-stats': nodes }) };
  expect(findRegression('cpu', summarizePast(undefined, reading(6_000, 0, 0)), now, minute)).toMatch(
    /more errors .* in alert3/,
  );
});

it('objects at the end of the watch to a name that no point has had, unless the old version lacked it too', () => {
  const lacking = (name: string) => ({ ...reading(600, 400, 0), neverFound: [name] });
  const past = summarizePast(undefined, lacking('rare'));
  const end = { ...minute, isOver: true };

  expect(findRegression('cpu', past, lacking('vv'), end)).toMatch(/no point has had the field or tag "vv"/);
  expect(findRegression('cpu', past, lacking('vv'), minute)).toBeNull();
  expect(findRegression('cpu', past, lacking('rare'), end)).toBeNull();
});
