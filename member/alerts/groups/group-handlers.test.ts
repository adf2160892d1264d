import { expect, test } from 'vitest';
import { ok } from '../../base/errors/result.ts';
import type { GroupEffect } from '../model/event.ts';
import { topic } from '../queries.ts';
import { A, Bench, handler } from '../testing/bench.ts';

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

test('the target topic is listed before its first event, so that it can get handlers', () => {
  const bench = open();
  bench.step({ kind: 'handlers', specs: [spec] });
  expect(topic(bench.state, 'racks')).toMatchObject({ level: 'OK', collected: 0 });
});
