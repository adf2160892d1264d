import { expect, test } from 'vitest';
import { describeDuty, loadText, readinessText } from './member-texts.ts';

const held = [{ topic: 'cpu', member: 'b', before: ['a'] }];

test.each([
  ['a', true, 'cpu', 1, 0, 'handles first'],
  ['a', false, 'cpu', 1, 0, 'silent on 1 event'],
  ['b', true, 'cpu', 1, 1, 'holds 1 event'],
  ['b', true, 'disk', 1, 1, 'on standby'],
  ['b', true, 'disk', 0, 1, 'no handlers'],
])('the duty of %s (running: %s) for %s', (name, isRunning, topic, handlers, rank, text) => {
  expect(describeDuty({ name, isRunning }, { topic, handlers, rank }, held)).toEqual({ text, isWarning: !isRunning });
});

test.each([
  [null, 'no response'],
  [{ isReady: null }, 'unknown'],
  [{ isReady: false }, 'not ready'],
  [{ isReady: true }, 'ready'],
])('the readiness of %j', (report, text) => {
  expect(readinessText(report)).toBe(text);
});

test.each([
  [{ lastPointAt: null, cpu: null, memoryBytes: null }, /^Uptime, last point, CPU and memory are unknown/],
  [{ lastPointAt: null, cpu: 0.03, memoryBytes: 8e7 }, /^no point yet · CPU 3\s%/],
  [{ lastPointAt: 8_000, cpu: 0.03, memoryBytes: 8e7 }, /^last point 2\ss ago · /],
])('the load of %j', (report, text) => {
  expect(loadText(report, 10_000)).toMatch(text);
});
