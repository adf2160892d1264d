import { expect, test } from 'vitest';
import { aTask } from '../../../testing/fake-tasks.ts';
import { diagnose } from './diagnose.ts';

const hour = 3_600_000;

function said(findings: object[], task = {}, more = {}) {
  const members = ['a', 'b'];
  const model = aTask('cpu', { 'last-enabled': new Date(hour).toISOString(), ...task });
  return diagnose({
    row: { id: 'cpu', model, holders: members, differing: [], enabledOn: model.status === 'enabled' ? members : [] },
    facts: { name: 'cpu', topics: [], measurements: ['cpu'] },
    members,
    away: [],
    findings: new Map(findings.map((one, at) => [members[at], [one].flat()])),
    willLoseEdit: false,
    now: hour,
    ...more,
  }).map(({ kind, text }) => `${kind}: ${text}`);
}
const well = { state: 'ready', cause: 'ready', text: '' };
const failing = { state: 'broken', cause: 'failing', text: 'alert2 fails every time', error: 'no field "idel"' };

test('gives the error, and names the member unless all have it', () => {
  expect(said([failing, failing])).toEqual(['failing: no field "idel"']);
  expect(said([well, failing])).toEqual(['failing: on b, no field "idel"']);
});

test('shows a trouble whose cause is newer than the app', () => {
  expect(said([{ state: 'stuck', cause: 'later', text: 'it is stuck' }])).toEqual(['other: it is stuck.']);
});

test('does not call a task well without a judgement, or while its only servers are away', () => {
  expect(said([])[0]).toMatch(/^unknown: /);
  expect(said([], {}, { away: ['a', 'b'] })).toEqual(['nowhere: it runs only on a and b, which are not responding.']);
  expect(said([], { status: 'disabled' })).toEqual(['disabled: Disabled.']);
});

test('lists all problems, worst first', () => {
  const findings = [[failing, { state: 'unwired', cause: 'unheard', text: '' }]];
  const lines = said(findings, { modified: new Date(2 * hour).toISOString() }, { willLoseEdit: true });
  expect(lines.map((line) => line.split(':')[0])).toEqual(['failing', 'outdated', 'loaded', 'untold']);
});

test('a task with handlers in its script pages several times, or depends on one member', () => {
  const facts = { name: 'cpu', topics: [], measurements: ['cpu'], hasHandlers: true };
  const row = { id: 'cpu', model: aTask('cpu'), holders: ['a'], differing: [], enabledOn: ['a'] };
  expect(said([well, well], {}, { facts })).toEqual([expect.stringContaining('inline: each alert is sent 2 times')]);
  expect(said([well, well], {}, { facts, areOriginals: true })).toEqual(['well: No problem found.']);
  expect(said([well], {}, { facts, row })).toEqual([expect.stringMatching(/while a is down.*share-script-handlers/)]);
  expect(said([well, well], {}, { facts, sharesHandlers: true })).toEqual(['well: No problem found.']);
  expect(said([well], {}, { facts, row, members: ['a'] })).toEqual(['well: No problem found.']);
});

test('does not call an original’s task well for data from before the app watched', () => {
  const unverified = { state: 'unverified', cause: 'unverified', text: '' };
  expect(said([unverified], {}, { isInputUnseen: true })[0]).toMatch(/^unknown: /);
  expect(said([unverified], {}, { isInputUnseen: false })[0]).toMatch(/^well: /);
});
