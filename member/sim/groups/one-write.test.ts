import { expect, test } from 'vitest';
import { Racks, recovered } from '../testing/racks.ts';

test.for(['live', 'silenced'])('a group stays open if one write ends its alert and opens a %s one', async (kind) => {
  const racks = await Racks.open(3);
  if (kind === 'silenced') await racks.silence({ topic: 'hosts', tags: { h: 'b' } }, 3_600);
  await racks.set({ a: 9, b: 1 });
  expect(await racks.within(80)).toHaveLength(1);
  // The first owner hears of both changes from another member.
  await racks.set({ a: 1, b: 9 }, { to: racks.owners().slice(2) });
  expect(await racks.within(5)).not.toContain(recovered);
});
