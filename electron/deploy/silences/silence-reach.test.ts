import { expect, test } from 'vitest';
import { everythingIn, lastingText, scheduleFindings } from './silence-reach.ts';

const weekly = (days: string[], from: string, to: string) => ({ weekly: { days, from, to, zone: 'UTC' } });

test.each([
  [{ start: '2027-01-02T22:00:00Z', end: '2027-01-04T22:00:00Z' }, 'for 2 days'],
  [{ start: '2027-01-02T22:00:00+01:00', end: '2027-01-02T22:30:00Z' }, 'for 1 hour 30 minutes'],
  [weekly(['sun'], '02:00', '01:00'), 'for 23 hours each week'],
  [weekly(['sun'], '02:00', '02:00'), 'for 1 day each week'],
  [weekly(['sat', 'sun'], '02:00', '02:20'), 'for 40 minutes each week'],
])('says how long %j lasts', (window, text) => {
  expect(lastingText({ start: null, end: null, weekly: null, ...window })).toBe(text);
});

test.each([
  [{ id: '*' }, 'every alert'],
  [{ tags: { host: '*' } }, 'the alerts of every host'],
  [{ 'tags-in': { host: ['a', '*'] } }, 'the alerts of every host'],
  [{ tags: { host: 'db-*' } }, undefined],
  [{ topic: 'db', tags: { host: '*' } }, undefined],
  [{ id: '*', 'tags-not-in': { env: ['prod'] } }, undefined],
])('says whether %j selects everything', (match, text) => {
  expect(everythingIn({ topic: '', id: '', task: '', tags: {}, ...match })).toBe(text);
});

const week = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];

test.each([
  [weekly(week, '18:00', '08:00'), []],
  [weekly(['sat', 'sun'], '00:00', '00:00'), []],
  [{ start: '2027-01-02T00:00:00Z', end: '2027-01-09T00:00:00Z' }, []],
  [weekly(['sun'], '04:00', '02:00'), ['long-window']],
  [weekly(week, '00:00', '00:00'), ['long-window']],
  [{ start: '2027-01-02T00:00:00Z', end: '2027-02-02T02:00:00Z' }, ['long-window']],
  [{ start: '2028-01-02T00:00:00Z', end: '2028-01-02T02:00:00Z' }, ['far-ahead']],
])('finds in %j: %j', (window, rules) => {
  const found = scheduleFindings({ start: null, end: null, weekly: null, ...window }, Date.parse('2027-01-01'));
  expect(found.map(({ rule }) => rule)).toEqual(rules);
});
