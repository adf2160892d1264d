import { expect, test } from 'vitest';
import { withOwnRecoveries } from './own-recoveries.ts';

function kept(oldestFirst, task, isOpen) {
  const entries = oldestFirst.split(' ').map((text) => {
    const [of, level] = text.split('=');
    return { kind: 'change', task: of, level, text };
  });
  const own = withOwnRecoveries(entries.toReversed(), task, isOpen);
  return own
    .toReversed()
    .map(({ text }) => text)
    .join(' ');
}

test("another rule's OK doesn't end an alert that is firing, or that has ended later", () => {
  expect(kept('ram=CRITICAL swap=OK', 'ram', true)).toBe('ram=CRITICAL');
  expect(kept('ram=CRITICAL swap=OK ram=OK', 'ram', false)).toBe('ram=CRITICAL ram=OK');
});

test('a renamed rule ends the alert of its old name', () => {
  expect(kept('old=CRITICAL new=OK', 'old', false)).toBe('old=CRITICAL new=OK');
  expect(kept('old=CRITICAL old=OK old=CRITICAL', 'new', true)).toBe('old=CRITICAL old=OK old=CRITICAL');
});
