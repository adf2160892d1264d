import { Partitioners } from 'kafkajs';
import { expect, test } from 'vitest';
import { partitionerOf } from './kafka-partitions.ts';

function partitions(hash, count, keys) {
  const pick = partitionerOf(hash, Partitioners.DefaultPartitioner)();
  const partitionMetadata = Array.from({ length: count }, (_, partitionId) => ({ partitionId, leader: 0 }));
  return keys.map((key) => pick({ topic: 't', partitionMetadata, message: { key, value: '' } }));
}

// The hashes of "foobar" are published with the algorithms. The last two are negative as signed numbers.
test.each([
  ['crc32', 0x9ef61f95],
  ['murmur2', -790_332_482 & 0x7fffffff],
  ['murmur3', 2 ** 32 - 0xa4c4d4bd],
  ['fnv-1a', 2 ** 32 - 0xbf9cf968],
])('%s picks the partition that Kapacitor 1.8 picks', (hash, value) => {
  expect(partitions(hash, 997, ['foobar'])).toEqual([value % 997]);
});

test('without a hash, the partitions take turns', () => {
  expect(partitions(null, 3, ['a', 'a', 'a']).toSorted((a, b) => a - b)).toEqual([0, 1, 2]);
});
