import { expect, test } from 'vitest';
import { anAlert, aStep } from '../../../../electron/contract/testing/states.ts';
import { handlerReports } from './handler-reports.ts';

const facts = { name: 'cpu', duration: '0', tags: { host: 'web' } };
const event = (...steps: unknown[]) => anAlert({ level: 'CRITICAL', at: 10, facts, steps });
const step = (did: string, part = {}) => aStep(did, 'kap-1', 20, { note: 'pager: post, 503', ...part });

function reportOf(events: unknown[], part = {}, match = '') {
  const alert = { level: 'CRITICAL', sinceMs: 10, member: 'kap-2', delivery: 'delivered', ...part };
  return handlerReports(alert, [{ id: 'pager', kind: 'post', match }], events, 60_000)[0];
}

test('says delivered only if the handler has sent this level of this incident', () => {
  const sent = event(step('attempted'));
  expect(reportOf([sent, event()])).toMatchObject({ state: 'delivered', note: 'Sent by kap-1.' });
  expect(reportOf([]).text).toBe('unknown');
  expect(reportOf([sent], { sinceMs: 11 }).text).toBe('unknown');
  expect(reportOf([sent, anAlert({ level: 'WARNING' }), event()]).text).toBe('unknown');
});

test("believes the members' state over an event that it has seen", () => {
  const failure = { handler: 'pager', error: '500', since: new Date(0).toISOString(), attempts: 2 };
  expect(reportOf([event(step('attempted'))], { delivery: 'failing', failure })).toMatchObject({
    text: 'retrying for 1 min',
    error: '500',
  });
  expect(reportOf([event(step('failed'))]).text).toBe('unknown');
});

test('says why a handler gave up', () => {
  expect(reportOf([event(step('gave-up', { reason: 'refused' }))])).toMatchObject({
    text: 'gave up',
    note: 'The receiver refused it.',
  });
});

test.each([
  [`"host" == 'db'`, 'does not match'],
  [`"host" == 'web'`, 'unknown'],
  ['changed() == TRUE', 'unknown'],
  ['"value" > 5', 'unknown'],
])('without an attempt, a handler with the match %s says: %s', (match, text) => {
  expect(reportOf([event()], {}, match).text).toBe(text);
});
