import { expect, test } from 'vitest';
import { readSilence } from './silence-request.ts';

const wallMs = Date.parse('2027-01-04T12:00:00Z');
const valid = { match: { task: 'cpu' }, for: '2h', reason: 'deploy', author: 'ada' };
const weekly = { days: ['sun', 'mon'], from: '23:00', to: '1:30', zone: 'Europe/Berlin' };

test('a duration counts from the start, and a weekly silence needs no end', () => {
  expect(readSilence(valid, wallMs)).toMatchObject({ value: { silence: { endMs: wallMs + 7_200_000 } } });
  expect(readSilence({ ...valid, for: null, weekly }, wallMs)).toMatchObject({
    value: { silence: { endMs: null, weekly: { days: [0, 6], from: 1380, to: 90 } } },
  });
});

test.for([
  [{ match: { task: 'cpu', tag: { host: 'a' } } }, 'unknown field "tag"'],
  [{ match: {} }, 'give a topic'],
  [{ reason: ' ' }, 'expected a reason'],
  [{ for: undefined }, 'give end, for or weekly'],
  [{ end: '2027-01-05T00:00:00Z' }, 'either end or for'],
  [{ for: undefined, end: '2027-01-01T00:00:00Z' }, 'never apply'],
  [{ for: '2000000h' }, 'between 1970 and 2199'],
  [{ weekly: { ...weekly, zone: 'Berlin' } }, 'a time zone'],
  [{ for: undefined, weekly: { ...weekly, days: [] } }, 'never apply'],
  [{ reason: 'x'.repeat(5000) }, 'longer than'],
] as const)('refuses request %#', ([change, words]) => {
  expect(readSilence({ ...valid, ...change }, wallMs)).toEqual({ ok: false, error: expect.stringContaining(words) });
});
