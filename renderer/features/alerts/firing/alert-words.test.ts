import { expect, test } from 'vitest';
import { alertTitle, receiverLabel, shortMessage } from './alert-words.ts';

test('a title has the tag values in the order of the ID, or else the ID', () => {
  expect(alertTitle({ id: 'disk:db-02:/data', tags: { dc: 'eu', path: '/data', host: 'db-02' } }, [])).toEqual([
    'db-02',
    '/data',
    'eu',
  ]);
  expect(alertTitle({ id: 'disk:nil', tags: {} }, [])).toEqual(['disk:nil']);
});

test('a member’s own alert has its name instead of IDs', () => {
  const members = [{ name: 'kapacitor-2', id: 'b5587c98-a002-4a48-aace-69bfec6b9dba' }];
  const tags = { cluster_id: '876ddfb4-1879-4f40-87e2-4080c04d3096', server_id: members[0].id, host: 'localhost' };

  expect(alertTitle({ id: 'heartbeat of localhost', tags }, members)).toEqual(['kapacitor-2']);
  expect(alertTitle({ id: 'dead', tags: { ...tags, server_id: 'gone' } }, members)).toEqual(['localhost']);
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
