import { expect, test } from 'vitest';
import { aHandledAlert, aStep } from '../../../../electron/contract/testing/states.ts';
import { actSubject, changeSummary, latenessOf } from './entry-words.ts';

const result = (handler: string, outcome: string, part = {}) => ({ handler, kind: 'post', outcome, ...part });
const summary = (outcome: string, ...handlers: object[]) => changeSummary({ outcome, handlers, repeats: 3 });

test('names the worst handler first, and those that fared alike together', () => {
  const refusal = result('pager', 'refused', { error: 'status 400' });
  expect(summary('refused', result('chat', 'accepted'), result('mail', 'accepted'), refusal)).toBe(
    'pager: refused: status 400 · chat, mail: accepted',
  );
});

test('a refusal no longer counts once the handler has accepted the level', () => {
  expect(summary('accepted', result('pager', 'refused'), result('pager', 'accepted'))).toBe('pager: accepted');
});

test('does not let a handler without a receiver look like a delivery', () => {
  expect(summary('accepted', result('racks', 'accepted', { kind: 'group' }))).toBe('racks: passed on to another topic');
});

test('says what the results leave out', () => {
  expect(summary('no-handler')).toBe('Not sent, because the topic had no handler');
  expect(summary('unknown', result('chat', 'accepted'))).toMatch(/^No member that answered knows .* · chat: accepted$/);
});

test('a silence is listed with all that it matches', () => {
  const silence = { kind: 'silenced', topic: 'disks', id: '', task: '', tags: {}, 'tags-in': { host: ['a', 'b'] } };
  expect(actSubject(silence)).toBe('topic:disks host=a host=b');
});

const second = (count: number): string => new Date(count * 1000).toISOString();
const acceptedAt = (...seconds: number[]) => ({
  time: second(0),
  handlers: seconds.map((at) => result('pager', 'accepted', { time: second(at) })),
});

test('a change is late if the members recorded its delivery much later, but not because of a repeat', () => {
  expect(latenessOf(acceptedAt(100), null)).toBe('1 min 40 s late');
  expect(latenessOf(acceptedAt(1), null)).toBeNull();
  expect(latenessOf(acceptedAt(1, 100), null)).toBeNull();
  expect(latenessOf(acceptedAt(), null)).toBeNull();
});

test('a trace adds the failed attempts, and counts instead of the members’ clocks', () => {
  const failures = { count: 15, times: [], retryAt: null };
  const steps = [
    aStep('published', 'kapacitor-1', 10),
    aStep('failed', 'kapacitor-2', 20, { note: 'pager: post, status 503', failures }),
    aStep('attempted', 'kapacitor-2', 100_000, { note: 'pager: post, 3 ms' }),
  ];
  expect(latenessOf(acceptedAt(100), aHandledAlert(0, { steps }))).toBe('1 min 40 s late, after 15 failed attempts');
  expect(latenessOf(acceptedAt(300), aHandledAlert(0))).toBeNull();
});
