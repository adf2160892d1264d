import { expect, test } from 'vitest';
import { readSilence } from './silence-request.ts';

const wallMs = Date.parse('2027-01-04T12:00:00Z');
const valid = { match: { task: 'cpu' }, for: '2h', reason: 'deploy', author: 'ada' };
const weekly = { days: ['sun', 'mon'], from: '23:00', to: '1:30', zone: 'Europe/Berlin' };
const firing = [{ topic: 't', id: 'queue[0]', task: 'q', tags: { city: 'Bonn, DE' } }];
const read = (change: object) => readSilence({ ...valid, ...change }, wallMs, () => firing);
const every = (change: object) => ({ for: null, weekly: { ...weekly, ...change } });

test.for([
  ['2d', 48],
  ['1.5d', 36],
  ['1d12h', 36],
  ['1w1d30m', 192.5],
] as const)('%s lasts %d hours', ([length, hours]) => {
  expect(read({ for: length }).value.silence.endMs).toBe(wallMs + hours * 3_600_000);
});

test.for([
  [{ days: ['mon-fri'] }, { days: [0, 1, 2, 3, 4] }],
  [{ days: ['sat-mon', 'wed', 'sun'] }, { days: [0, 2, 5, 6] }],
  [{ to: '24:00' }, { from: 1380, to: 0 }],
  [
    { from: '00:00', to: '24:00' },
    { from: 0, to: 0 },
  ],
])('reads the window %j', ([given, stored]) => {
  expect(read(every(given)).value.silence.weekly).toMatchObject(stored);
});

test.for([{ id: 'queue[0]' }, { id: 'cpu:dc=a,host=b' }, { tags: { city: 'Bonn, *' } }, { tags: { ip: '10.0.*' } }])(
  'takes %j literally',
  (match) => {
    expect(read({ match }).value.silence.match).toMatchObject(match);
  },
);

test('a duration counts from the start, and a weekly silence needs no end', () => {
  expect(read({})).toMatchObject({ value: { silence: { endMs: wallMs + 7_200_000 } } });
  expect(read({ for: null, weekly })).toMatchObject({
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
  [{ for: '1d-1h' }, 'a duration'],
  [{ for: '1.2.3d' }, 'a duration'],
  [{ for: '0d' }, 'a duration'],
  [{ weekly }, 'when the repetition stops'],
  [every({ days: ['mon-mon'] }), 'a range such as'],
  [every({ days: ['mon-'] }), 'a range such as'],
  [every({ from: '24:00' }), 'to 23:59'],
  [every({ to: '24:01' }), 'to 24:00'],
  [every({ to: '23:00' }), 'no time or 24 hours'],
  [every({ zone: 'EST' }), 'an abbreviation'],
  [every({ zone: 'Etc/GMT+2' }), 'the opposite'],
  [{ match: { tags: { 'host!': 'a' } } }, 'tags-not-in'],
  [{ match: { tags: { 'h*': 'a' } } }, 'not the name of one tag'],
  [{ match: { 'tags-not-in': { host: [''] } } }, 'has no value'],
  [{ match: { 'tags-not-in': { host: ['*'] } } }, 'matches nothing'],
  [{ match: { id: 'a', 'tags-not-in': { host: [] } } }, 'is empty'],
  [{ match: { tags: { host: 'a' }, 'tags-in': { host: ['b'] } } }, 'in both'],
  [{ match: { tags: { host: 'db-1' }, 'tags-not-in': { host: ['db-*'] } } }, 'because of host!=db-*'],
  [{ match: { 'tags-not-in': { host: ['a,b'] } } }, 'repeat the tag'],
  [{ match: { tags: { host: '~db' } } }, 'taken literally'],
  [{ match: { id: 'db-.*' } }, 'taken literally'],
  [{ match: { id: 'db-[12]' } }, 'taken literally'],
  [{ match: { task: 'cpu|mem' } }, 'one silence for each'],
] as const)('refuses request %#', ([change, words]) => {
  expect(read(change)).toEqual({ ok: false, error: expect.stringContaining(words) });
});
