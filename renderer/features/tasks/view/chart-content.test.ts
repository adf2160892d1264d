import { expect, test } from 'vitest';
import { chartContent } from './chart-content.ts';

const spell = (fromMs) => ({ level: 'CRITICAL', fromMs, toMs: fromMs + 1 });
const group = (key, ...starts) => ({ key, name: key, curve: [[0, 1]], spells: starts.map(spell), savedSpells: [] });

function lanes(groups, part = {}) {
  const view = { kind: 'value', fromMs: 0, toMs: 100, groups, thresholds: [], savedThresholds: [] };
  const input = { view, rows: [], chosen: groups[0], recorded: null, recordedOthers: null, hasLevels: true, ...part };

  return chartContent(input).lanes.map(({ label, note, spells, isRecord }) => {
    const starts = spells.map(({ fromMs }) => fromMs).join(' ');
    return `${label}, ${note}, ${isRecord ? 'recorded' : 'replayed'}: ${starts}`;
  });
}

test.each([
  ['only the chosen group has fired', [group('a', 1, 5), group('b')], {}, ['Replay, a, replayed: 1 5']],
  [
    'others have fired in the replay',
    [group('a', 1), group('b', 2), group('c', 3)],
    {},
    ['Replay, a, replayed: 1', 'Others, 2 groups, replayed: 2 3'],
  ],
  [
    'the members have a record',
    [group('a', 1), group('b', 2)],
    { recorded: [spell(7)], recordedOthers: [group('c', 8)] },
    ['Raised, a, recorded: 7', 'Others, c, recorded: 8'],
  ],
  ['a threshold is a stand-in', [group('a', 1), group('b', 2)], { hasLevels: false }, []],
])('the lanes if %s', (_, groups, part, expected) => {
  expect(lanes(groups, part)).toEqual(expected);
});
