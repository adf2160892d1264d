import { expect, test } from 'vitest';
import { mergeFiring } from '../../../member/api/firing-account.ts';
import { unreadOpenTopics, withWorstLevels } from './firing.ts';

test('a topic has the level of its worst open alert, even if the server lists a lower one', () => {
  const topics = [
    { topic: 'cpu', level: 'OK' },
    { topic: 'disk', level: 'INFO' },
  ];
  const alerts = ['WARNING', 'CRITICAL', 'INFO'].map((level) => ({ topic: 'cpu', level }));
  expect(withWorstLevels(topics, alerts).map(({ level }) => level)).toEqual(['CRITICAL', 'INFO']);
});

test('an unread topic counts once, at the worst level that a server lists, unless its alerts are shown', () => {
  const list = (topics: Record<string, [string, object[] | null]>) => ({
    topics: new Map(Object.entries(topics).map(([id, [level, alerts]]) => [id, { level, alerts }])),
  });
  const lists = [
    list({ cpu: ['CRITICAL', null], disk: ['WARNING', null], calm: ['OK', null], ended: ['INFO', []] }),
    list({ cpu: ['WARNING', null], disk: ['WARNING', [{}]] }),
    { topics: null },
  ];
  expect(unreadOpenTopics(lists, [{ topic: 'disk' }])).toEqual([{ topic: 'cpu', level: 'CRITICAL' }]);
});

const reports = {
  'given-up': { delivery: 'failing', failure: { 'given-up': true } },
  failing: { delivery: 'failing', failure: {} },
  waiting: { delivery: 'waiting' },
  'no-handler': { delivery: 'no-handler' },
  forwarded: { delivery: 'unknown', forwarded: true },
  delivered: { delivery: 'delivered' },
  unknown: { delivery: 'unknown' },
};

function merged(...parts: object[]) {
  const alert = { topic: 'cpu', id: 'web', level: 'CRITICAL', since: '2027-01-01T00:00:00Z' };
  return mergeFiring(new Map(parts.map((part, at) => [`kap-${at}`, { alerts: [{ ...alert, ...part }] }])))[0];
}

test.each([
  ['failing', 'delivered'],
  ['given-up', 'delivered'],
  ['given-up', 'failing'],
  ['waiting', 'delivered'],
  ['no-handler', 'delivered'],
  ['forwarded', 'delivered'],
  ['delivered', 'unknown'],
])('shows %s if another member says %s', (shown, other) => {
  expect(merged(reports[shown], reports[other])).toMatchObject({ state: shown, member: 'kap-0' });
  expect(merged(reports[other], reports[shown])).toMatchObject({ state: shown, member: 'kap-1' });
});

test('if each member sends for itself, no success hides what is unknown or failing on another', () => {
  const local = (name: string, part = {}) => ({ ...reports[name], local: true, ...part });
  expect(merged(local('delivered'), local('unknown')).state).toBe('unknown');
  expect(merged(local('delivered'), local('given-up', { level: 'WARNING' }))).toMatchObject({
    level: 'CRITICAL',
    state: 'given-up',
    member: 'kap-1',
  });
});

test('ignores the failure of an earlier level on a member that is behind', () => {
  expect(merged({ ...reports.failing, level: 'WARNING' }, reports.delivered).state).toBe('delivered');
});

test('an alert has reached no owner only if no owner lists its level', () => {
  const stranded = { delivery: 'waiting', 'no-owner': true };
  expect(merged(stranded).state).toBe('no-owner');
  expect(merged(stranded, reports.delivered).state).toBe('delivered');
  expect(merged(stranded, { ...reports.delivered, level: 'WARNING' }).state).toBe('no-owner');
});

test.each([
  ['one member can end it', [{ stale: true }, {}], 'delivered'],
  ['no member can end it', [{ stale: true }, { stale: true }], 'stale'],
  ['each member has its own', [{ stale: true, local: true }, { local: true }], 'stale'],
])('an alert that a member calls stale, if %s', (_, parts, state) => {
  expect(merged(...parts.map((part) => ({ delivery: 'delivered', ...part }))).state).toBe(state);
});
