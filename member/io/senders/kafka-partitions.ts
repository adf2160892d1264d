/** Picks a message's partition as Kapacitor 1.8 does, so that an alert stays in its partition after a move to a member. */
import type { ICustomPartitioner } from 'kafkajs';
import { murmur3 } from '../../base/values/murmur3.ts';
import { crc32 } from '../../base/bytes/crc32.ts';
import type { PartitionHash } from '../../handlers/ports.ts';

/** 1.8 reads the last two as signed numbers, and drops the sign. */
const hashes: Readonly<Record<Exclude<PartitionHash, 'murmur2'>, (key: Uint8Array) => number>> = {
  crc32: (key) => crc32(key),
  murmur3: (key) => Math.abs(murmur3(key) | 0),
  'fnv-1a': (key) => Math.abs(key.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5 | 0)),
};

/** `usual` is the library's own partitioner. It uses murmur2, and takes turns for messages without a key. */
export function partitionerOf(hash: PartitionHash | null, usual: ICustomPartitioner): ICustomPartitioner {
  if (hash === 'murmur2') return usual;
  if (hash !== null)
    return () =>
      ({ message, partitionMetadata }) =>
        hashes[hash](Buffer.from(message.key ?? '')) % partitionMetadata.length;
  const pick = usual();
  return () => (sent) => pick({ ...sent, message: { value: null } });
}
