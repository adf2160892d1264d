import { expect, test } from 'vitest';
import { toFormat4 } from './format-4.ts';
import { toFormat5 } from './format-5.ts';
import { heldIn } from '../topics/held.ts';
import { A, Bench } from '../testing/bench.ts';
import stored from './testdata/format-3.json' with { type: 'json' };
import { findHead } from '../topics/topics.ts';

/** The rows are those of a member of release 0.2.0. */
function migrated() {
  const tables = Object.fromEntries(
    Object.entries(stored).map(([name, rows]) => [name, new Map(Object.entries(rows))]),
  );
  for (const migration of [toFormat4, toFormat5])
    for (const { table, key, value } of Array.from(migration((name) => tables[name] ?? []))) {
      tables[table] ??= new Map();
      if (value === null) tables[table].delete(key);
      else tables[table].set(key, value);
    }
  return tables;
}

test('silenced and inhibited events move to one table', () => {
  const tables = migrated();
  const held = heldIn(new Bench(A, tables).state, 'alerts');
  expect(held.map(({ publication: { event, level }, isSilenced }) => [event, level, isSilenced])).toEqual([
    ['silenced', 'CRITICAL', true],
    ['inhibited', 'CRITICAL', false],
  ]);
  expect([tables['alert-silenced'].size, tables['alert-held-back'].size]).toEqual([0, 0]);
});

test('each group of an ID keeps its state, whose place is its time', () => {
  const { state } = new Bench(A, migrated());
  const heads = ['a', 'b'].map((host) => findHead(state, 'alerts', 'shared', `m|h=${host}|0@shared`));
  expect(heads.map((head) => [head.level, head.placeNs === head.timeNs])).toEqual([
    ['CRITICAL', true],
    ['WARNING', true],
  ]);
});
