import { describe, expect, test } from 'vitest';
import { memberName } from '../../../electron/contract/testing/states.ts';
import { faultGroups } from './fault-groups.ts';
import type { FaultSpan } from '../../../electron/contract/fault-spans.ts';

const members = [1, 2, 3, 4].map(memberName);

function fault(kind: FaultSpan['kind'], numbers: readonly number[], from = 1_000, to: number | null = null): FaultSpan {
  return { id: `${kind} ${numbers.join()}`, kind, members: numbers.map(memberName), from, to };
}

const words = (...faults: readonly FaultSpan[]): readonly string[] =>
  faultGroups(faults, members).map((group) => group.words);

describe('faults that were set together share one bar', () => {
  test('processes', () => {
    expect(words(fault('crash', [1]), fault('crash', [3], 2_000))).toEqual(['crash 1 and 3']);
    expect(words(...[1, 2, 3, 4].map((number) => fault('crash', [number])))).toEqual(['crash all four']);
    expect(words(fault('freeze', [2]))).toEqual(['freeze kapacitor-2']);
  });

  test('the inbox', () => {
    expect(words(fault('inbox-down', []), fault('inbox-503', [2]))).toEqual(['inbox down', 'inbox 503 for 2']);
  });

  test('links, where each direction may have its own fault', () => {
    expect(words(fault('cut', [1, 3]), fault('cut', [3, 1]))).toEqual(['cut 1–3']);
    expect(words(fault('cut', [2, 1]), fault('cut', [2, 3]), fault('cut', [2, 4]))).toEqual(['cut off kapacitor-2']);
    const across = [1, 4].flatMap((a) => [2, 3].map((b) => fault('cut', [a, b])));
    expect(words(...across)).toEqual(['cut 1, 4 from 2, 3']);
    expect(words(fault('cut', [1, 2]), fault('cut', [3, 4]))).toEqual(['cut two links']);
  });
});

test('faults of different kinds or times, or healed separately, stay separate', () => {
  expect(words(fault('crash', [1]), fault('freeze', [2]))).toHaveLength(2);
  expect(words(fault('crash', [1]), fault('crash', [2], 4_000))).toHaveLength(2);
  expect(words(fault('crash', [1]), fault('crash', [2], 1_000, 5_000))).toHaveLength(2);
});
