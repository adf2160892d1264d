import { expect, test } from 'vitest';
import { nextFigures } from '../task-figures.ts';
import { aTask } from '../../../testing/fake-tasks.ts';
import { diagnose } from './diagnosis.ts';

const hour = 3_600_000;
const counts = (input: number, errors = 0) => ({ input, errors, alerts: 0, worstNode: errors > 0 ? 'alert2' : null });
/** Readings of the counts, eleven minutes apart. */
const readings = (...all: object[]) =>
  all.reduce((before, one, at) => nextFigures(one, hour + at * 660_000, before), undefined);

function said(figures: object[], task = {}, more = {}) {
  const members = ['a', 'b'];
  const model = aTask('cpu', { 'last-enabled': new Date(hour).toISOString(), ...task });
  return diagnose({
    row: { id: 'cpu', model, holders: members, differing: [], enabledOn: model.status === 'enabled' ? members : [] },
    facts: { name: 'cpu', topics: [], measurements: ['cpu'], everyMs: hour },
    members,
    stops: new Map(),
    figures: new Map(figures.map((one, at) => [members[at], one])),
    lastError: null,
    failingHandler: null,
    deafTopics: [],
    isEditedSinceLoad: false,
    now: hour,
    ...more,
  }).map(({ kind, text }) => `${kind}: ${text}`);
}
const well = readings(counts(5), counts(9));

test('tells a task that fails on every point from one that has recovered', () => {
  const failing = readings(counts(5, 5));
  expect(said([failing, failing], {}, { lastError: 'no field "idel"' })).toEqual(['failing: no field "idel"']);
  expect(said([readings(counts(5, 5), counts(9, 5))])).toEqual(['well: No problem found.']);
});

test('names the member that has had no input for ten minutes', () => {
  expect(said([well, readings(counts(5), counts(5))])).toEqual([
    'silent: on b, nothing has arrived for cpu for 11 min.',
  ]);
});

test('tells a filter that drops every point from a lack of points', () => {
  const arriving = (input: number, ...all: number[]) =>
    readings(...all.map((arrived) => ({ ...counts(input), arrived })));
  expect(said([well, arriving(0, 5, 9)])).toEqual([
    'filtered: on b, points have arrived for cpu, but from() has selected none since it started. Check its filter.',
  ]);
  expect(said([arriving(2, 5, 9), arriving(0, 5, 9, 9)])).toEqual([
    'silent: on b, nothing has arrived for cpu for 11 min.',
    'filtered: on a, points have arrived for cpu, but from() has selected none for 11 min. Check its filter.',
  ]);
  expect(said([arriving(0, 5)])).toEqual([
    'unknown: Health is unknown until its first point passes the filter in from().',
  ]);
});

test('does not call a task well before it has had input, or without figures', () => {
  expect(said([readings(counts(0))])[0]).toMatch(/^unknown: .*first point/);
  expect(said([readings(counts(0), counts(0))], { type: 'batch' })[0]).toMatch(/^unknown: .*first query/);
  expect(said([])[0]).toMatch(/^unknown: /);
  expect(said([], { status: 'disabled' })).toEqual(['disabled: Disabled.']);
});

test('lists all problems, worst first', () => {
  const more = { isEditedSinceLoad: true, deafTopics: ['certs'], stops: new Map([['b', 'UDF exited']]) };
  const kinds = said([well], { modified: new Date(2 * hour).toISOString() }, more).map((line) => line.split(':')[0]);
  expect(kinds).toEqual(['stopped', 'untold', 'outdated', 'loaded']);
});

test('a task with handlers in its script pages several times, or depends on one member', () => {
  const facts = { name: 'cpu', topics: [], measurements: ['cpu'], everyMs: null, hasHandlers: true };
  const row = { id: 'cpu', model: aTask('cpu'), holders: ['a'], differing: [], enabledOn: ['a'] };
  expect(said([well, well], {}, { facts })).toEqual([expect.stringContaining('inline: each alert is sent 2 times')]);
  expect(said([well], {}, { facts, row })).toEqual(['inline: nobody is notified while a is down. Use a topic.']);
  expect(said([well], {}, { facts, row, members: ['a'] })).toEqual(['well: No problem found.']);
});
