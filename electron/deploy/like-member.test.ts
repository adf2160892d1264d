import { expect, test } from 'vitest';
import { cellsOf, itemsToAlign } from '../contract/alignment.ts';
import { compareContents } from './align.ts';
import { groupDefinitions } from './definition.ts';
import { planLike } from './like-member.ts';

const task = (id: string, limit = 1, more = {}) => ({
  id,
  'template-id': '',
  type: 'stream',
  dbrps: [],
  vars: {},
  status: 'enabled',
  script: `stream|from()|alert().crit(lambda: "v" > ${limit})`,
  ...more,
});
const members = [
  {
    name: 'a:9092',
    before: groupDefinitions([task('edited', 2), task('new'), task('pair', 1, { members: ['a', 'b'] })]),
  },
  { name: 'b:9092', before: groupDefinitions([task('edited'), task('gone')]) },
  { name: 'c:9092', before: groupDefinitions([task('edited'), task('gone'), task('own', 1, { members: ['c'] })]) },
];

function planned(order: object): string[] | string {
  const plan = planLike(members, { like: 'a', only: [], prunes: false, ...order });
  return plan.ok
    ? plan.value.changes.map(({ id, steps }) => `${id} ${steps.map(({ member }) => member[0]).join('')}`)
    : plan.error;
}

test.each([
  [{}, ['edited bc', 'new bc', 'pair b']],
  [{ prunes: true }, ['edited bc', 'new bc', 'pair b', 'gone bc']],
  [{ like: 'http://a:9092/', only: ['task/new'] }, ['new bc']],
  [{ like: '*' }, '--like must name one of these members: a:9092, b:9092, c:9092'],
  [{ only: ['new'] }, 'no member has new; --only takes task/ID or template/ID'],
])('aligning with %j gives %j', (order, expected) => {
  expect(planned(order)).toEqual(expected);
});

async function compared(savedLast: string) {
  const read = members.map(({ name, before }) => {
    const saved = { api: name, times: new Map(before.tasks.map(({ id }) => [id, name === savedLast ? 2 : 1])) };
    return {
      name,
      content: { ok: true, value: { name, definitions: before, values: null, isOwn: () => false, saved } },
    };
  });
  return (await compareContents(read)).items;
}

test('a rule that was last saved on one member is new or changed there', async () => {
  expect((await compared('a:9092')).map((item) => `${item.id}: ${Object.values(cellsOf(item)).join()}`)).toEqual([
    'edited: changed,same,same',
    'new: new,missing,missing',
    'pair: new,missing,not placed here',
    'gone: missing,same,same',
    'own: not placed here,not placed here,same',
  ]);
  expect(cellsOf((await compared('b:9092'))[0])['a:9092']).toBe('differs');
});

test('one member gets a new rule only if it is named', async () => {
  const items = await compared('a:9092');
  const ids = (only: string[]) => itemsToAlign(items, 'b:9092', 'a:9092', only).map(({ id }) => id);
  expect([ids([]), ids(['task/new'])]).toEqual([['edited'], ['new']]);
});
