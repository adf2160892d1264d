import { expect, test } from 'vitest';
import { lastHeard } from './last-heard.ts';

const lost = (name, seenAt, processSince) => ({ name, process: 'unreachable', seenAt, processSince });

test('the members that were lost together count, and one that was lost earlier does not', () => {
  expect(lastHeard([lost('early', 10, 13), lost('a', 100, 103), lost('b', 101, 104)])).toEqual(['a', 'b']);
  expect(lastHeard([lost('a', 100, 103), { ...lost('b', 101, 0), process: 'running' }])).toEqual(['b']);
  expect(lastHeard([lost('a', null, 1), lost('b', null, 2)])).toEqual(['a', 'b']);
});
