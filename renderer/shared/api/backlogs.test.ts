import { expect, test } from 'vitest';
import { backlogRows, getBacklogs } from './backlogs.ts';

const view = (part = {}) => ({
  topic: 'cpu',
  handler: 'pager',
  kind: 'post',
  waiting: 3,
  'oldest-event': 'web-03',
  'oldest-ms': 9_000,
  failing: false,
  'last-error': null,
  'last-error-time': null,
  'given-up': 0,
  ...part,
});
const failing = (text: string, time: string) => ({ failing: true, 'last-error': text, 'last-error-time': time });
const rowsOf = (...members: unknown[]) =>
  backlogRows(
    new Map(
      members.map((backlogs, index) => [
        `kapacitor-${index + 1}`,
        getBacklogs.response.parse({
          topics: [{ topic: 'cpu', level: 'OK', owners: [], pending: 0, handlers: 1 }],
          backlogs,
        }),
      ]),
    ),
  );

test('owners count the same events once, and the newest error comes from whichever has tried', () => {
  expect(
    rowsOf(
      [view({ ...failing('503', '2026-01-01T00:00:05Z'), 'given-up': 1 })],
      [view({ ...failing('refused', '2026-01-01T00:00:01Z'), 'given-up': 2 })],
      [view({ 'oldest-ms': 9_500 })],
    ),
  ).toMatchObject([
    {
      state: 'failing',
      waiting: 3,
      oldest: { event: 'web-03', ms: 9_500 },
      lastError: { text: '503', member: 'kapacitor-1' },
      givenUp: 3,
    },
  ]);
});

test('each member has its own backlog for an inline handler', () => {
  const inline = [view({ topic: 'main:cpu_high:alert2' })];
  expect(rowsOf(inline, inline)).toMatchObject([{ isInline: true, state: 'behind', waiting: 6 }]);
});

test('nothing is shown for an older member, or for a handler that keeps up', () => {
  expect(rowsOf(undefined, [view({ 'oldest-ms': 40 })])).toEqual([]);
});
