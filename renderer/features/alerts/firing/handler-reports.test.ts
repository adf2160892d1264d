import { describe, expect, test } from 'vitest';
import { anAlert, aStep } from '../../../../electron/contract/testing/states.ts';
import { handlerReports } from './handler-reports.ts';
import { seenChanges } from './seen-changes.ts';

const time = new Date(10).toISOString();
const result = (outcome: string, part = {}) => ({
  handler: 'pager',
  kind: 'post',
  outcome,
  time,
  member: 'kap-1',
  ...part,
});
const change = (handlers: object[], part = {}) => ({
  level: 'CRITICAL',
  'previous-level': 'OK',
  'event-time': time,
  handlers,
  ...part,
});
const failure = { handler: 'pager', error: '500', since: new Date(0).toISOString(), attempts: 2 };

function reportsOf(changes: readonly unknown[], part = {}) {
  const alert = { level: 'CRITICAL', levels: {}, sinceMs: 10, member: 'kap-2', delivery: 'delivered', ...part };
  return handlerReports(alert, [{ id: 'pager', kind: 'post', match: '' }], changes, 60_000);
}

test('says delivered only if the handler has sent this level of this incident', () => {
  const sent = change([result('accepted')]);
  expect(reportsOf([sent])).toMatchObject([{ outcome: 'accepted', note: 'Sent by kap-1.' }]);
  expect(reportsOf([])).toMatchObject([{ text: 'unknown' }]);
  expect(reportsOf([sent], { sinceMs: 11 })).toMatchObject([{ text: 'unknown' }]);
  const again = [change([], { level: 'WARNING' }), change([], { 'previous-level': 'WARNING' })];
  expect(reportsOf([sent, ...again])).toMatchObject([{ text: 'unknown' }]);
});

test('tells a refusal from a handler that is still trying, also after Send again', () => {
  const refused = change([result('refused', { error: '400' })]);
  expect(reportsOf([refused], { failure: { ...failure, 'given-up': true } })).toMatchObject([
    { outcome: 'refused', error: '400', isFailing: true },
  ]);
  expect(reportsOf([refused], { failure })).toMatchObject([
    { outcome: 'waiting', text: 'retrying for 1 min', error: '500' },
  ]);
  expect(reportsOf([refused], { delivery: 'waiting' })).toMatchObject([{ outcome: 'refused' }]);
  expect(reportsOf([change([result('refused'), result('accepted')])])).toMatchObject([{ outcome: 'accepted' }]);
});

test('shows that a handler has given up before the history has been read', () => {
  expect(reportsOf([], { failure: { ...failure, 'given-up': true } })).toMatchObject([
    { text: 'given up', error: '500' },
  ]);
});

test('says which silence holds the level back', () => {
  const held = result('held', { 'held-by': { kind: 'silence', id: 'af07', author: 'ada', reason: 'new disks' } });
  expect(reportsOf([change([held])])).toMatchObject([
    { text: 'held back', note: 'Held back by the silence af07 of ada: new disks.' },
  ]);
});

test("if each member sends for itself, one member's success does not hide another's refusal", () => {
  const changes = Object.entries({ 'kap-1': 'accepted', 'kap-2': 'refused', 'kap-3': 'refused' }).map(
    ([member, outcome]) => change([result(outcome, { member })], { member }),
  );
  const reports = reportsOf(changes, { local: true, failure: { ...failure, 'given-up': true } });
  expect(reports.map(({ member, outcome }) => `${member} ${outcome}`)).toEqual([
    'kap-2 refused',
    'kap-3 refused',
    'kap-1 accepted',
  ]);
});

describe('on members without a history', () => {
  const facts = { name: 'cpu', duration: '0', tags: { host: 'web' } };
  const event = (...steps: unknown[]) => anAlert({ level: 'CRITICAL', at: 10, facts, steps });
  const step = (did: string, part = {}) => aStep(did, 'kap-1', 20, { note: 'pager: post, 503', ...part });
  const reportOf = (events: ReturnType<typeof event>[], match = '') =>
    reportsOf(
      seenChanges(events, { topic: events[0].topic, id: events[0].event }, [{ id: 'pager', kind: 'post', match }]),
    )[0];

  test('the events that the app has seen say what the handler did', () => {
    expect(reportOf([event(), event(step('attempted'))])).toMatchObject({
      outcome: 'accepted',
      note: 'Sent by kap-1.',
    });
    expect(reportOf([event(step('gave-up', { reason: 'refused' }))])).toMatchObject({ outcome: 'refused' });
    expect(reportOf([event(step('failed'))])).toMatchObject({ text: 'unknown', error: '503' });
  });

  test.each([
    [`"host" == 'db'`, 'not matched'],
    [`"host" == 'web'`, 'unknown'],
    ['changed() == TRUE', 'unknown'],
    ['"value" > 5', 'unknown'],
  ])('without an attempt, a handler with the match %s says: %s', (match, text) => {
    expect(reportOf([event()], match).text).toBe(text);
  });
});

test("a group's last update counts, unless the handler's match has left it out", () => {
  const outcomeAfter = (outcome: string) =>
    reportsOf([change([result('accepted')]), change([result(outcome)], { 'previous-level': 'CRITICAL' })], {
      tags: {},
    })[0].outcome;
  expect(['refused', 'waiting', 'not-matched'].map(outcomeAfter)).toEqual(['refused', 'waiting', 'accepted']);
});
