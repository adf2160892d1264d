/**
 * A cluster's keys (rule D28). Anyone who knows a key counts as a member, because the secrets that protect calls and
 * gossip are derived from it. A cluster has one key, or two during a rotation.
 */
import type { Random } from '../base/cores/random.ts';

export interface ClusterKey {
  /** Identifies the key in places where the secret must not appear. */
  readonly id: string;
  /** Increases with each new key. */
  readonly generation: number;
  /** 64 hexadecimal digits. */
  readonly secret: string;
}

/**
 * Earlier versions had a single key without an ID. Every member gives such a key this fixed ID, so that they all agree
 * on it.
 */
export const originalKeyId = 'original';

/**
 * Orders keys from oldest to newest. Two keys can have the same generation if two members rotate the key at the same
 * time.
 */
export function compareKeys(a: ClusterKey, b: ClusterKey): number {
  if (a.generation !== b.generation) return a.generation - b.generation;
  return a.id === b.id ? 0 : a.id < b.id ? -1 : 1;
}

export function freshKey(random: Random, generation: number): ClusterKey {
  const word = (): string => random.nextUint32().toString(16).padStart(8, '0');
  return { id: word(), generation, secret: Array.from({ length: 8 }, word).join('') };
}
