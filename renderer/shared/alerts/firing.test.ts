import { expect, test } from 'vitest';
import { withWorstLevels } from './firing.ts';

test('a topic has the level of its worst open alert, even if the server lists a lower one', () => {
  const topics = [
    { topic: 'cpu', level: 'OK' },
    { topic: 'disk', level: 'INFO' },
  ];
  const alerts = ['WARNING', 'CRITICAL', 'INFO'].map((level) => ({ topic: 'cpu', level }));
  expect(withWorstLevels(topics, alerts).map(({ level }) => level)).toEqual(['CRITICAL', 'INFO']);
});
