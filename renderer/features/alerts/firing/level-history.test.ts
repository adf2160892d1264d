import { expect, test } from 'vitest';
import { anAlert } from '../../../../electron/contract/testing/states.ts';
import { levelSpans } from './level-history.ts';

const event = (level: string, at: number, since = at) =>
  anAlert({ level, at, facts: { name: 'cpu', duration: String((at - since) * 1e6), tags: {} } });
const spansOf = (sinceMs: number, ...events: ReturnType<typeof event>[]) =>
  levelSpans(events, { level: 'CRITICAL', sinceMs }, 99).map(
    ({ level, from, to, end }) => `${level} ${from}-${to} ${end}`,
  );

test('joins repeats, and lets the current level last', () => {
  const events = [event('OK', 5), event('WARNING', 10), event('WARNING', 20, 10), event('CRITICAL', 30, 10)];
  expect(spansOf(10, ...events)).toEqual(['OK 5-10 changed', 'WARNING 10-30 changed', 'CRITICAL 30-99 ongoing']);
});

test('leaves a gap where a recovery or the start of an incident was missed', () => {
  for (const level of ['CRITICAL', 'OK'])
    expect(spansOf(20, event(level, 10), event('CRITICAL', 30, 20))).toEqual([
      `${level} 10-10 unknown`,
      'CRITICAL 30-99 ongoing',
    ]);
});

test('does not extend an event if the members list another level or a later incident', () => {
  expect(spansOf(10, event('WARNING', 10))).toEqual(['WARNING 10-10 unknown']);
  expect(spansOf(50, event('CRITICAL', 10))).toEqual(['CRITICAL 10-10 unknown']);
});
