import { expect, test } from 'vitest';
import { keyOf, tickedKeys } from './use-rollout.ts';

const handler = { kind: 'handler', id: 'rule-a', topic: 't', risk: null, checks: [] };
const task = (more = {}) => ({ kind: 'task', id: 'a', topic: null, risk: null, checks: [], ...more });
const warnedOf = (of) => task({ checks: [{ of, result: 'note', text: '', isWarning: true }] });

function tickedIds(changes, { ticks = [], isOneRule = true } = {}) {
  const keys = tickedKeys(changes, new Map(ticks), isOneRule);
  return changes.filter((change) => keys.has(keyOf(change))).map(({ id }) => id);
}

test('one rule is ticked whole, although it leaves open alerts behind', () => {
  expect(tickedIds([warnedOf('alerts'), handler])).toEqual(['a', 'rule-a']);
  expect(tickedIds([warnedOf('alerts'), handler], { isOneRule: false })).toEqual(['rule-a']);
});

test.for([
  ['is blocked', task({ checks: [{ of: 'merge', result: 'error', text: '' }] })],
  ['gets disabled', task({ risk: 'disables' })],
  ['loses its receivers', warnedOf('merge')],
])('no part of one rule is ticked if its task %s', ([, change]) => {
  expect(tickedIds([change, handler])).toEqual([]);
});

test("the handler follows the tick of its rule's task", () => {
  expect(tickedIds([warnedOf('merge'), handler], { ticks: [[keyOf(task()), true]] })).toEqual(['a', 'rule-a']);
  expect(tickedIds([task(), handler], { ticks: [[keyOf(task()), false]] })).toEqual([]);
});
