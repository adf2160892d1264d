import { expect, test } from 'vitest';
import { stateLabel } from './task-state.ts';

const facts = { measurements: ['cpu'], topics: ['cpu-alerts'], hasHandlers: false };

test.each([
  ['OK', 'well', {}, true],
  ['Running', 'well', {}, false],
  ['Running', 'well', { firing: null }, true],
  ['Running', 'well', { facts: { ...facts, topics: [] } }, true],
  ['May be firing', 'well', { mayBeFiring: true }, true],
  ['Waiting for cpu', 'waiting', {}, true],
  ['Differs between members', 'differs', {}, true],
  ['Unknown', 'unknown', {}, true],
  ['Disabled', 'disabled', { mayBeFiring: true }, true],
])('the state is %s for a task that is %s, with %j and all alerts known: %s', (state, kind, changed, isQuiet) => {
  const row = { diagnoses: [{ kind }], firing: [], mayBeFiring: false, facts, ...changed };
  expect(stateLabel(row, isQuiet)).toBe(state);
});
