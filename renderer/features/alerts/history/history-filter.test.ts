import { expect, test } from 'vitest';
import { getHistory } from '../../../../member/api/routes/alerts.ts';
import { freshFilter, quoted, searchOf, toQuery } from './history-filter.ts';

const search = (part: object) => searchOf({ ...freshFilter, ...part });

test.each([
  ['host=db-01', [['tag', 'host=db-01']]],
  [
    'host=a, host!=b',
    [
      ['tag', 'host=a'],
      ['tag', 'host!=b'],
    ],
  ],
  ['room="hall 2"', [['tag', 'room=hall 2']]],
  ['db-01', [['id', '*db-01*']]],
  [
    'disk db-01 dc=eu',
    [
      ['id', '*disk*db-01*'],
      ['tag', 'dc=eu'],
    ],
  ],
  ['cpu:host=web-01', [['id', '*cpu:host=web-01*']]],
  ['"open quote', [['id', '*open quote*']]],
  ['  ', []],
])('the text %s becomes %j', (text, parameters) => {
  expect(search({ text })).toEqual({ ok: true, value: [['since', '24h'], ...parameters] });
});

test.each(['host=a', 'disk full', 'say "hi"', String.raw`C:\ "x`, ' ü&?#+'])('the ID %s is found exactly', (id) => {
  const { path } = getHistory(toQuery(search({ text: quoted(id), topic: quoted(id) }).value));
  const query = new URL(path, 'http://member').searchParams;
  expect(Object.fromEntries(query)).toEqual({ since: '24h', topic: id, id });
});

test('passes on two times, the task and the outcome', () => {
  expect(Object.fromEntries(search({ time: { from: 0, to: 60_000 }, task: 'cpu', outcome: 'held' }).value)).toEqual({
    since: '1970-01-01T00:00:00.000Z',
    until: '1970-01-01T00:01:00.000Z',
    task: '*cpu*',
    outcome: 'held',
  });
});

test('refuses a search that could find nothing', () => {
  expect(search({ text: 'host=' }).error).toBe('Write a value after host=');
  expect(search({ time: { from: 5, to: 5 } }).error).toBe('The start must be earlier than the end');
});
