import { expect, test } from 'vitest';
import { redundancyInEffect, settingsNote } from './owner-settings.ts';

function shown(plan: object, owners: number) {
  const members = [{ name: 'kapacitor-2', process: 'crashed' }];
  const host = { lab: { plan }, members, topics: [{ owners: Array.from({ length: owners }) }] };
  return [redundancyInEffect(host), settingsNote(host)];
}

test('names the member whose old value is still in effect', () => {
  expect(shown({ redundancy: 2, overruled: [{ setting: 'redundancy', chosen: 1, by: ['kapacitor-2'] }] }, 2)).toEqual([
    2,
    'You chose a redundancy of 1, but kapacitor-2 is down and still has 2. The largest value among the members applies.',
  ]);
});

test('never says 1 above two owners', () => {
  expect(shown({ redundancy: 1 }, 2)).toEqual([2, 'A redundancy of 1 applies once all members have heard of it.']);
  expect(shown({ redundancy: 1 }, 1)).toEqual([1, '']);
});
