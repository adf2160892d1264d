import { expect, test } from 'vitest';
import { withSeenLevels } from './seen-levels.ts';

/** A reading of one topic. Null stands for a topic that could not be read. */
function reading(levels: Record<string, string> | null) {
  const alerts = Object.entries(levels ?? {}).map(([id, level]) => ({ topic: 't', id, level, message: '' }));
  return { alerts, topics: new Map([['t', { alerts: levels === null ? null : alerts }]]) };
}

const story = (...readings) =>
  readings
    .reduce((before, levels, at) => withSeenLevels(before, reading(levels), at), null)
    .seen.map(({ at, id, previous, level }) => `${at} ${id} ${previous} ${level}`);

test('lists what changes between readings, newest first, but not what was open at the first', () => {
  expect(story({ a: 'WARNING' }, { a: 'CRITICAL' }, { a: 'CRITICAL', b: 'INFO' }, { b: 'INFO' })).toEqual([
    '3 a CRITICAL OK',
    '2 b OK INFO',
    '1 a WARNING CRITICAL',
  ]);
});

test('a topic that could not be read has not recovered', () => {
  expect(story({ a: 'WARNING' }, null, { a: 'WARNING' })).toEqual([]);
});
