import { expect, test } from 'vitest';
import { DroppedWrites } from './dropped-writes.ts';

// A reading has the failures of the untagged row, and then those of each subscription.
test.for([
  ['rises', '0,0 108,0', 1],
  ['rises faster than the refusals', '5,5 20,7', 1],
  ['was read once', '108,0', 0],
  ['has stopped rising', '0,0 108,0 108,0', 0],
  ['rises only by refusals', '5,0,5 9,0,9', 0],
  ['keeps the failures of a removed subscription', '5,0,5 9,0', 0],
  ['falls with a restart', '108,0 0,0', 0],
])('reports dropped writes only while they go on: the count %s', ([, readings, count]) => {
  const dropped = new DroppedWrites();
  const row = (failures, at) => ({
    tags: at === 0 ? undefined : { name: at },
    columns: ['writeFailures'],
    values: [[Number(failures)]],
  });
  for (const reading of readings.split(' ')) dropped.take(reading.split(',').map(row));
  expect(dropped.warnings(false)).toHaveLength(count);
});
