import { expect, test } from 'vitest';
import { definePipeline } from '../../../define.ts';
import { GroupTable } from '../../../engine/groups.ts';
import { AlertState } from '../state/alert-state.ts';
import { AlertStates } from './alert-states.ts';

const nodeOf = (properties) =>
  definePipeline(`stream|from()|alert()${properties}`).value.nodes.find(({ kind }) => kind === 'alert');
const node = nodeOf('');
const groups = new GroupTable();
const group = groups.none;
const newState = () => new AlertState(node, group, 'cpu', 'id');

const keptOf = ({ identity: { name, id }, data: { time, interval, heardMs, coldUntil }, siblings }) => ({
  name,
  id,
  time,
  interval,
  heardMs,
  coldUntil,
  siblings,
});

function rested(state, ofNode = node) {
  const states = new AlertStates(ofNode, groups);
  states.set(group.number, state);
  states.rest(state);
  return states;
}

test('a calm group gives up its object, and keeps what it knows', () => {
  const state = newState();
  state.data.resume(100, 10, 7);
  state.data.keepColdUntil(90);
  state.joinSiblings({ watched: new Map() });

  const again = rested(state).get(group.number);
  expect(again).not.toBe(state);
  expect(keptOf(again)).toEqual(keptOf(state));
});

test.for([
  ['has had a level', ({ level }) => level.step(2)],
  ['has had an event', (state) => state.trigger(5n, 5n)],
  ['has a lambda that fails', (state) => state.hear(-1, 1, 1)],
  ['has a level from a topic', ({ published }) => published.markAdopted()],
  ['keeps an old ID', ({ identity }) => identity.keepId('from1')],
  ['disputes the head', ({ headWatch }) => headWatch.noteDispute(1)],
  ['asks the others', ({ consultation }) => consultation.beginAsking({ level: 0 }, 'ask')],
])('a group that %s keeps its object', ([, change]) => {
  const state = newState();
  change(state);
  expect(rested(state).get(group.number)).toBe(state);
});

test.for([".inhibit('app')", '.flapping(0.25, 0.5)'])('so does any group of a node with %s', (properties) => {
  const ofNode = nodeOf(properties);
  const state = new AlertState(ofNode, group, 'cpu', 'id');
  expect(rested(state, ofNode).get(group.number)).toBe(state);
});

test('a calm group hears its points as its state would', () => {
  const states = rested(newState());
  const whole = newState();

  for (const [index, time] of [100, 110, 110, 130].entries()) {
    expect(states.hearCalm(group.number, time, index)).toBe(true);
    whole.hear(0, time, index, undefined);
  }
  expect(states.hearCalm(group.number, 120, 9)).toBe(false);
  expect([states.size, [...states.values()], Array.from(states.peekAll(), keptOf)]).toEqual([1, [], [keptOf(whole)]]);
});
