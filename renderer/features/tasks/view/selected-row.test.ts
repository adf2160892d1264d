import { expect, test } from 'vitest';
import { lastFiredGroup, orderRows, selectedRow } from './selected-row.ts';

const row = (key, level) => ({ key, name: key, level });
const calm = [row('near'), row('earlier'), row('far')];
const firing = [row('hot', 'CRITICAL'), ...calm];

test.each([
  ['one fires', firing, { lastFired: 'earlier' }, 'hot'],
  ['one has fired', calm, { lastFired: 'earlier' }, 'earlier'],
  ['none has fired', calm, {}, 'near'],
  ['the user has clicked one', firing, { clicked: 'far' }, 'far'],
  ['the user searches', firing, { search: 'FA' }, 'far'],
  ['a draft changes the first', calm, { isEdited: true, lastFired: 'earlier' }, 'near'],
])('the selected group if %s', (_, claims, { clicked, search = '', ...situation }, key) => {
  const { rows } = orderRows(claims, situation);

  expect(selectedRow(rows, clicked, search).key).toBe(key);
});

test('the record says which group has fired last, and the replay only without one', () => {
  const traces = ['a', 'b'].map((key) => ({ key, tags: {}, alerts: [{ id: key }] }));
  const groups = [
    { key: 'a', spells: [{ fromMs: 20 }] },
    { key: 'b', spells: [{ fromMs: 30 }] },
  ];
  const view = { fromMs: 10, groups, running: { traces } };
  const changes = [
    { id: 'b', level: 'OK', atMs: 40 },
    { id: 'a', level: 'WARNING', atMs: 20 },
  ];

  expect([lastFiredGroup(view, { changes }).key, lastFiredGroup(view, null).key]).toEqual(['a', 'b']);
});
