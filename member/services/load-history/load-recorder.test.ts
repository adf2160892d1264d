import { expect, test } from 'vitest';
import { LoadRecorder } from './load-recorder.ts';

function aMember(rows = new Map(), wallMs = Date.parse('2026-11-25T12:00:00Z')) {
  const now = { nowMs: 0, wallMs, points: 0, cpuMs: 0, memoryBytes: 1e8, waitingAlerts: 2 };
  const busy = new Map();
  const store = { rows: () => rows, commit: ({ writes }) => writes.forEach(({ key, value }) => rows.set(key, value)) };
  const recorder = new LoadRecorder({ read: () => ({ ...now }), busyTimes: () => structuredClone(busy), store });

  /** Each second brings 100 points, takes 250 ms of CPU, and keeps each task busy for its `each`. */
  const pass = (seconds, cpuMs = 250) => {
    for (let second = 0; second < seconds; second += 30) {
      now.nowMs += 30_000;
      now.wallMs += 30_000;
      now.points += 30 * 100;
      now.cpuMs += 30 * cpuMs;
      for (const task of busy.values()) task.ms += 30 * task.each;
      if (now.nowMs % 60_000 === 0) recorder.record();
    }
  };
  return { recorder, rows, now, busy, pass };
}

test('keeps one sample for each minute of a day, and adds the minute that is under way', () => {
  const { recorder, rows, pass } = aMember();
  pass(25 * 3_600 + 30);

  const samples = recorder.samples();
  expect([rows.size, samples.length]).toEqual([1_440, 1_441]);
  expect(samples[0].time).toBe('2026-11-25T13:01:00.000Z');
  expect(samples.at(-1)).toEqual({
    time: '2026-11-26T13:00:30.000Z',
    'points-per-second': 100,
    cpu: 0.25,
    'memory-bytes': 1e8,
    'waiting-alerts': 2,
  });
});

test('has the earlier samples after a restart, but none that is older than a day, or damaged', () => {
  const { rows, now, pass } = aMember();
  pass(180);
  rows.set('7', 'damaged');

  expect(aMember(rows, now.wallMs + 600_000).recorder.samples()).toHaveLength(3);
  expect(aMember(rows, now.wallMs + 86_400_000).recorder.samples()).toEqual([]);
});

test('a task costs what it has taken lately, and one that was saved again only what its new script takes', () => {
  const { recorder, busy, pass } = aMember();
  busy.set('calmed', { run: 1, ms: 0, each: 900 }).set('saved', { run: 2, ms: 0, each: 1 });
  pass(600);
  busy.get('calmed').each = 10;
  pass(600);
  busy.set('saved', { run: 3, ms: 0, each: 500 });
  pass(90);

  expect(recorder.costs()).toEqual([
    { id: 'saved', cpu: 0.5 },
    { id: 'calmed', cpu: 0.01 },
  ]);
});

test('the tasks never cost more than the process has used', () => {
  const { recorder, busy, pass } = aMember();
  busy.set('a', { run: 1, ms: 0, each: 600 }).set('b', { run: 2, ms: 0, each: 400 });
  pass(600);
  expect(recorder.costs().map(({ cpu }) => cpu)).toEqual([0.15, 0.1]);
});

test('an idle member shows its samples at once, but saves them together', () => {
  const { recorder, rows, pass } = aMember();
  pass(180, 1);
  expect([recorder.samples().length, rows.size]).toEqual([3, 0]);
  recorder.save();
  expect([recorder.samples().length, rows.size]).toEqual([3, 3]);
});
