import { expect, test } from 'vitest';
import { actSubject, changeSummary } from './entry-words.ts';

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
