import { expect, test } from 'vitest';
import { canRollOut, type RolloutChange, type RolloutCheck } from '../../../electron/contract/connections.ts';
import { checkSummary } from './check-summary.ts';

const change = (id: string, ...results: readonly RolloutCheck['result'][]): RolloutChange => ({
  kind: 'task',
  id,
  topic: null,
  state: 'changed',
  diffs: [],
  fingerprint: '',
  needs: [],
  versions: null,
  isAlsoChangedThere: false,
  checks: results.map((result, index) => ({ of: index === 0 ? 'script' : 'database', result, text: '' })),
});

test('has a tick only if every change passed', () => {
  expect(checkSummary([change('cpu', 'good', 'good'), change('mem', 'good', 'unknown')], null)).toEqual([
    { isGood: true, text: 'All scripts compile' },
    { isGood: false, text: 'The database for mem may not exist' },
    { isGood: true, text: 'All members are responding' },
  ]);
});

test('claims nothing about scripts if only handlers changed', () => {
  expect(checkSummary([change('ops')], 'kapacitor-3 is not responding')).toEqual([
    { isGood: false, text: 'kapacitor-3 is not responding' },
  ]);
});

test('an error blocks a change, and what can’t be known does not', () => {
  expect(canRollOut(change('cpu', 'error', 'good'))).toBe(false);
  expect(canRollOut(change('cpu', 'unknown', 'unknown'))).toBe(true);
});
