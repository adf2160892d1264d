import { expect, test } from 'vitest';
import { anAlert } from '../../../../electron/contract/testing/states.ts';
import { levelSpans } from './level-spans.ts';
import { seenChanges } from './seen-changes.ts';

const spansOf = (sinceMs: number, ...changes: object[]) =>
  levelSpans(changes, { level: 'CRITICAL', sinceMs, member: 'kap-1' }, 99).map(
    ({ level, from, to, end }) => `${level} ${from}-${to} ${end}`,
  );

function change(previous: string, level: string, at: number, part = {}) {
  const time = new Date(at).toISOString();
  return { level, 'previous-level': previous, time, 'event-time': time, handlers: [], ...part };
}

test('each level lasts until the next change, and the current one until now', () => {
  expect(spansOf(10, change('OK', 'WARNING', 10), change('WARNING', 'CRITICAL', 30))).toEqual([
    'WARNING 10-30 changed',
    'CRITICAL 30-99 ongoing',
  ]);
});

test('leaves a gap where the history lacks a change', () => {
  expect(spansOf(30, change('OK', 'CRITICAL', 10), change('OK', 'CRITICAL', 30))).toEqual([
    'CRITICAL 10-10 unknown',
    'CRITICAL 30-99 ongoing',
  ]);
});

test('a level that was held back and sent later is one stretch', () => {
  const held = change('OK', 'CRITICAL', 10, { handlers: [{ outcome: 'held' }] });
  expect(spansOf(10, held, change('OK', 'CRITICAL', 30))).toEqual(['CRITICAL 10-99 ongoing']);
});

test('follows one member if each keeps the alert for itself', () => {
  const changes = ['kap-1', 'kap-2'].map((member, at) => change('OK', 'CRITICAL', 10 + at, { member }));
  expect(spansOf(10, ...changes)).toEqual(['CRITICAL 10-99 ongoing']);
});

test('does not extend a change if the members list another level or a later incident', () => {
  expect(spansOf(10, change('OK', 'WARNING', 10))).toEqual(['WARNING 10-10 unknown']);
  expect(spansOf(50, change('OK', 'CRITICAL', 10))).toEqual(['CRITICAL 10-10 unknown']);
});

const event = (level: string, at: number, since = at) =>
  anAlert({ level, at, facts: { name: 'cpu', duration: String((at - since) * 1e6), tags: {} } });
const seen = (...events: ReturnType<typeof event>[]) =>
  seenChanges(events, { topic: events[0].topic, id: events[0].event }, []);

test('without a history, joins the repeats that the app has seen', () => {
  const events = [event('OK', 5), event('WARNING', 10), event('WARNING', 20, 10), event('CRITICAL', 30, 10)];
  expect(spansOf(10, ...seen(...events))).toEqual([
    'OK 5-10 changed',
    'WARNING 10-30 changed',
    'CRITICAL 30-99 ongoing',
  ]);
});

test('without a history, leaves a gap where a recovery or the start of an incident was missed', () => {
  for (const level of ['CRITICAL', 'OK'])
    expect(spansOf(20, ...seen(event(level, 10), event('CRITICAL', 30, 20)))).toEqual([
      `${level} 10-10 unknown`,
      'CRITICAL 30-99 ongoing',
    ]);
});
