import { expect, test } from 'vitest';
import { DataSupply } from './data-supply.ts';

/** Plays two minutes, in which the task selects points and its database is written until these seconds. */
function stateAfter(selectsUntil: number, writtenUntil: number) {
  const supply = new DataSupply();
  for (let second = 1; second <= 120; second++) {
    const sources = [{ name: 'd.rp', writtenMs: Math.min(second, writtenUntil) || null, isBlind: false }];
    supply.sample([{ id: 't', points: Math.min(second, selectsUntil), sources }], 1_000 * second);
  }
  const { fed, warnings, lastPointMs } = supply.state(120_000);
  return [fed.size, warnings.map(({ code }) => code).join(), lastPointMs];
}

test.each([
  ['steady data is evidence', 120, 120, [1, '', 120_000]],
  ['a database that has stopped is a failure', 60, 60, [0, 'no-data', 60_000]],
  ['a filter that selects nothing more is only a note', 60, 120, [0, 'task-idle', 60_000]],
  ['a database that was never written is unknown', 0, 0, [0, 'data-awaited', null]],
  ["the member's own statistics are no evidence", 120, 0, [0, '', null]],
])('%s', (_name, selectsUntil, writtenUntil, state) => {
  expect(stateAfter(selectsUntil, writtenUntil)).toEqual(state);
});
