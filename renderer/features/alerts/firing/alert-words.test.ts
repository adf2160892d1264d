import { expect, test } from 'vitest';
import { alertTitle, receiverLabel, shortMessage } from './alert-words.ts';

test('a title has the tag values in the order of the ID, or else the ID', () => {
  expect(alertTitle({ id: 'disk:db-02:/data', tags: { dc: 'eu', path: '/data', host: 'db-02' } })).toEqual([
    'db-02',
    '/data',
    'eu',
  ]);
  expect(alertTitle({ id: 'disk:nil', tags: {} })).toEqual(['disk:nil']);
});

test.each([
  ['a is CRITICAL: 97 (limit 95)', '97', ' (limit 95)'],
  ['a is WARNING: 97', 'a is WARNING: 97', ''],
  ['a is CRITICAL', 'a is CRITICAL', ''],
])('a message loses only its exact lead: %s', (message, text, limit) => {
  expect(shortMessage({ id: 'a', level: 'CRITICAL', message })).toEqual({ text, limit });
});

test('a receiver is called after its service only if that is unambiguous', () => {
  const handlers = Object.entries({ pager: 'pagerduty2', ops: 'slack', dev: 'slack', hook: 'post' }).map(
    ([id, kind]) => ({ id, kind }),
  );
  expect(handlers.map(({ id }) => receiverLabel(id, handlers))).toEqual(['PagerDuty', 'ops', 'dev', 'hook']);
});
