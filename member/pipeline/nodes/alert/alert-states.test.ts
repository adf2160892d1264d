import { expect, test } from 'vitest';
import { definePipeline } from '../../define.ts';
import { GroupTable } from '../../engine/groups.ts';
import { AlertState } from './alert-state.ts';
import { AlertStates } from './alert-states.ts';

const node = definePipeline('stream|from()|alert()').value.nodes.find(({ kind }) => kind === 'alert');
const groups = new GroupTable();
const group = groups.none;
const newState = () => new AlertState(node, group, 'cpu', 'id');

/** These say what the state is of. */
const identity = ['group', 'node'];
/** Without these, a group only compares itself with its topic once more. */
const shortcuts = ['compareAtMs', 'stopCount'];

function otherThan(value) {
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'number') return 3;
  if (typeof value === 'bigint') return 3n;
  return typeof value === 'string' ? 'other' : [{}];
}

test.for(Object.keys(newState()).filter((field) => ![...identity, ...shortcuts].includes(field)))(
  'a state keeps its %s, whether or not its group is calm',
  (field) => {
    const states = new AlertStates(node, groups);
    const state = newState();
    state[field] = otherThan(state[field]);

    states.set(group.number, state);
    states.rest(state);
    expect(states.get(group.number)).toEqual(state);
  },
);

test('a calm group hears its points as its state would', () => {
  const states = new AlertStates(node, groups);
  const [calm, whole] = [newState(), newState()];
  states.set(group.number, calm);
  states.rest(calm);

  for (const [index, time] of [100, 110, 110, 130].entries()) {
    expect(states.hearCalm(group.number, time, index)).toBe(true);
    whole.hear(0, time, index, undefined);
  }
  expect(states.hearCalm(group.number, 120, 9)).toBe(false);
  expect([states.size, [...states.values()], [...states.peekAll()]]).toEqual([1, [], [whole]]);
});
