import { expect, test } from 'vitest';
import { mergeFiring, filterFiring, noFilter, searchTexts } from '../../../../member/api/firing-account.ts';
import { firingRows, groupOf, inHeldOrder } from './firing-rows.ts';

const alert = (id: string, level: string, part = {}) => ({
  topic: 'cpu',
  task: 'cpu_high',
  id,
  level,
  message: 'hot',
  since: '2026-01-01T10:00:00Z',
  delivery: 'delivered',
  tags: { host: id },
  ...part,
});
const merged = (...lists: object[][]) => mergeFiring(new Map(lists.map((alerts, at) => [`m${at + 1}`, { alerts }])));
const idsOf = (alerts) => alerts.map(({ id }) => id);

test('counts an alert once, with the worst that any member says', () => {
  const all = merged(
    [alert('a', 'WARNING'), alert('b', 'INFO')],
    [alert('a', 'CRITICAL'), alert('b', 'INFO', { delivery: 'failing' })],
  );
  expect(all).toMatchObject([
    { id: 'b', state: 'failing' },
    { id: 'a', level: 'CRITICAL', levels: { m1: 'WARNING', m2: 'CRITICAL' } },
  ]);
});

test('puts unattended and newer alerts first, unless the order is held', () => {
  const all = merged([
    alert('acked', 'CRITICAL', { acknowledgement: {} }),
    alert('old', 'CRITICAL'),
    alert('new', 'CRITICAL', { since: '2026-01-01T11:00:00Z' }),
  ]);
  expect(idsOf(all)).toEqual(['new', 'old', 'acked']);
  expect(
    idsOf(
      inHeldOrder(
        all,
        new Map([
          ['cpu\nacked', 0],
          ['cpu\nold', 1],
        ]),
      ),
    ),
  ).toEqual(['acked', 'old']);
});

test('searches for all words, also in tags and in the names of rules', () => {
  const texts = searchTexts(merged([alert('web-1', 'INFO'), alert('db-1', 'INFO')]), () => 'CPU too busy');
  expect(idsOf(filterFiring(texts, { ...noFilter, text: 'BUSY host=web' }))).toEqual(['web-1']);
});

test('opens small groups with a CRITICAL alert, with five rows at first', () => {
  const many = (task: string, count: number, level: string) =>
    Array.from({ length: count }, (_, at) => alert(`${task}${at}`, level, { task }));
  const all = merged([...many('a', 7, 'CRITICAL'), ...many('b', 51, 'CRITICAL'), ...many('c', 2, 'WARNING')]);
  const kinds = (openings) =>
    firingRows(all, 'task', new Map(openings), false)
      .map(({ kind }) => kind[0])
      .join('');
  expect(kinds([])).toBe('gaaaaamgg');
  expect(
    kinds([
      ['a', 'closed'],
      ['c', 'all'],
    ]),
  ).toBe('gggaa');
});

test('gives an unread topic the place that it keeps once it has been read', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((topic) => alert(topic, 'CRITICAL', { topic }));
  const heads = (alerts, unread) =>
    firingRows(merged(alerts), 'topic', new Map(), false, unread).flatMap(({ kind, key }) =>
      kind === 'alert' ? [] : `${kind}: ${key}`,
    );
  const mild = { topic: 'aa', level: 'WARNING' };
  expect(heads([c, a], [mild, { topic: 'b', level: 'CRITICAL' }])).toEqual([
    'group: group a',
    'unread: group b',
    'group: group c',
    'unread: group aa',
  ]);
  expect(heads([c, b, a], [mild])).toEqual(['group: group a', 'group: group b', 'group: group c', 'unread: group aa']);
  expect(idsOf(inHeldOrder(merged([a, b]), new Map([['group b', 0]])))).toEqual(['b']);
});

test('a group’s alert has no task, which is not the same as an unknown one', () => {
  const alerts = [{}, { task: undefined }, { task: undefined, tags: undefined }].map((part) =>
    alert('a', 'CRITICAL', part),
  );

  expect(alerts.map((one) => groupOf(one, 'task'))).toEqual(['cpu_high', 'Grouped alerts', 'Unknown task']);
});
