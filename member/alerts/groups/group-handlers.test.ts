import { expect, test } from 'vitest';
import { ok } from '../../base/result.ts';
import type { GroupEffect } from '../model/event.ts';
import { topic } from '../queries.ts';
import { A, Bench, handler } from '../testing/bench.ts';
import { groupRefusal, groupWarnings } from './group-handlers.ts';

const describe = () => ({ message: '', details: '' });
const effect: GroupEffect = {
  kind: 'group',
  by: [],
  topic: 'racks',
  waitMs: 0,
  intervalMs: 1,
  okWaitMs: null,
  remindMs: Infinity,
  flaw: null,
  describe,
};
const spec = handler('hosts', 'all', 'group');
const open = (): Bench => new Bench(A, {}, { prepareHandler: () => ok({ effect, matches: null }) });

test('the kind is refused until all members know it', () => {
  const bench = open();
  bench.join({ hasPlaces: false });
  expect(groupRefusal(bench.state, spec, spec.id)).toContain('upgrade all members first');
  bench.join({ hasPlaces: true });
  expect(groupRefusal(bench.state, spec, spec.id)).toBeNull();
});

test('a member warns if an old member joins a cluster that has a group handler', () => {
  const bench = open();
  bench.step({ kind: 'handlers', specs: [spec] });
  bench.join({ hasPlaces: false });
  expect(groupWarnings(bench.state)).toEqual([expect.stringContaining('a member runs an earlier version')]);
});

test('the target topic is listed before its first event, so that it can get handlers', () => {
  const bench = open();
  bench.step({ kind: 'handlers', specs: [spec] });
  expect(topic(bench.state, 'racks')).toMatchObject({ level: 'OK', collected: 0 });
});
