import { expect, test } from 'vitest';
import { StepMeter } from './step-meter.ts';

function measure(everyMs: number, msOfStep: (step: number) => number) {
  const meter = new StepMeter();
  let timed = 0;
  for (let step = 0; step < 100_000; step++) {
    if (!meter.isDue()) continue;
    meter.add(step * everyMs, step * everyMs + msOfStep(step));
    timed++;
  }
  return { busyMs: Math.round(meter.busyMs), timed };
}

test('times few of many short steps, and still adds them up', () => {
  const { busyMs, timed } = measure(0.1, () => 0.001);
  expect(busyMs).toBe(100);
  expect(timed).toBeLessThan(2_500);
});

test('times every long step', () => {
  expect(measure(0.2, () => 0.1)).toEqual({ busyMs: 10_000, timed: 100_000 });
});

test('misses no window that closes between rare writes', () => {
  expect(measure(1_000, (step) => (step % 100 === 50 ? 20 : 0))).toEqual({ busyMs: 20_000, timed: 100_000 });
});
