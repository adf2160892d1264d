import { expect, test } from 'vitest';
import { planSubscriptions, type Wanted } from './subscription-plan.ts';

const wanted: Wanted = {
  name: 'kapacitor-m1',
  formerNames: new Set(['kapacitor-m1', 'kapacitor-c']),
  destination: () => 'http://127.0.0.1:9092',
  ownsAddress: true,
  included: {},
  excluded: { _kapacitor: ['autogen'] },
};
const create = (place: string): string =>
  `CREATE SUBSCRIPTION "kapacitor-m1" ON ${place} DESTINATIONS ANY 'http://127.0.0.1:9092'`;

test('subscribes to every database that is not excluded', () => {
  const databases = [
    { db: 'telegraf', rp: 'autogen' },
    { db: '_kapacitor', rp: 'autogen' },
    { db: 'a"b', rp: 'week' },
  ];
  expect(planSubscriptions([], databases, wanted)).toEqual({
    statements: [create('"telegraf"."autogen"'), create('"a\\"b"."week"')],
    foreign: [],
    subscribed: [
      { db: 'telegraf', rp: 'autogen' },
      { db: 'a"b', rp: 'week' },
    ],
  });
});

test('keeps a correct subscription, and never changes those of other members', () => {
  const existing = [
    { db: 'telegraf', rp: 'autogen', name: 'kapacitor-m1', destinations: ['http://127.0.0.1:9092'] },
    { db: 'telegraf', rp: 'autogen', name: 'kapacitor-m2', destinations: ['http://127.0.0.1:9192'] },
  ];
  expect(planSubscriptions(existing, [{ db: 'telegraf', rp: 'autogen' }], wanted).statements).toEqual([]);
});

test("drops another member's subscription to this address, but only reports it if it comes back", () => {
  const name = 'kapacitor-0e1acdeb-56d4-4066-9659-41126d8f8d86';
  const to = (name: string, ...destinations: string[]) => ({ db: 'd', rp: 'r', name, destinations });
  const existing = [
    to('kapacitor-m1', 'http://127.0.0.1:9092'),
    to(name, 'http://~subscriber:token@127.0.0.1:9092'),
    to('kapacitor-stranger', 'http://other:9092', 'http://127.0.0.1:9092'),
  ];
  const plan = planSubscriptions(existing, [{ db: 'd', rp: 'r' }], wanted);
  expect(plan.statements).toEqual([`DROP SUBSCRIPTION "${name}" ON "d"."r"`]);
  expect(plan.foreign).toEqual([existing[2]]);
  const later = planSubscriptions(existing, [{ db: 'd', rp: 'r' }], wanted, new Set(plan.statements));
  expect(later).toMatchObject({ statements: [], foreign: existing.slice(1) });
  const remote = planSubscriptions(existing, [{ db: 'd', rp: 'r' }], { ...wanted, ownsAddress: false });
  expect(remote).toMatchObject({ statements: [], foreign: existing.slice(1) });
  const elsewhere = [to('kapacitor-m1', 'http://127.0.0.1:9092'), to(name, 'http://127.0.0.1:9192')];
  expect(planSubscriptions(elsewhere, [{ db: 'd', rp: 'r' }], wanted).statements).toEqual([]);
});

test('drops the shared subscription of each database right after it has created its own', () => {
  const databases = ['a', 'b'].map((db) => ({ db, rp: 'r' }));
  const shared = databases.map((place) => ({ ...place, name: 'kapacitor-c', destinations: ['http://127.0.0.1:9092'] }));
  const statements = [
    create('"a"."r"'),
    'DROP SUBSCRIPTION "kapacitor-c" ON "a"."r"',
    create('"b"."r"'),
    'DROP SUBSCRIPTION "kapacitor-c" ON "b"."r"',
  ];

  // While they shared it, members have dropped it many times.
  const plan = planSubscriptions(shared, databases, { ...wanted, ownsAddress: false }, new Set(statements));
  expect(plan).toMatchObject({ statements, foreign: [] });
});

test('leaves the shared subscription to the member that it sends to', () => {
  const shared = [{ db: 'd', rp: 'r', name: 'kapacitor-c', destinations: ['http://127.0.0.1:9192'] }];
  expect(planSubscriptions(shared, [{ db: 'd', rp: 'r' }], wanted).statements).toEqual([create('"d"."r"')]);
});

test('replaces a subscription that has another destination', () => {
  const existing = [{ db: 'd', rp: 'r', name: 'kapacitor-m1', destinations: ['http://127.0.0.1:1'] }];
  expect(planSubscriptions(existing, [{ db: 'd', rp: 'r' }], wanted).statements).toEqual([
    'DROP SUBSCRIPTION "kapacitor-m1" ON "d"."r"',
    create('"d"."r"'),
  ]);
});

test('with a list, subscribes only to what it names, and drops what it no longer names', () => {
  const existing = [{ db: 'other', rp: 'r', name: 'kapacitor-m1', destinations: ['http://127.0.0.1:9092'] }];
  const databases = [
    { db: 'd', rp: 'r' },
    { db: 'd', rp: 's' },
    { db: 'e', rp: 't' },
    { db: 'other', rp: 'r' },
  ];
  expect(planSubscriptions(existing, databases, { ...wanted, included: { d: ['r'], e: [] } }).statements).toEqual([
    'DROP SUBSCRIPTION "kapacitor-m1" ON "other"."r"',
    create('"d"."r"'),
    create('"e"."t"'),
  ]);
});
