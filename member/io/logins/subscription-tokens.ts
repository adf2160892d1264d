/**
 * How InfluxDB authenticates when it writes to this member: each subscription's address contains the user name
 * `~subscriber` and a token. A token only allows writes to one database. Tokens are derived from a key in the store, so
 * a subscription's address stays the same after a restart.
 */
import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import type { Result } from '../../base/errors/result.ts';
import type { DurableStore } from '../store/lmdb-store.ts';

const table = 'subscription-key';

export interface SubscriptionTokens {
  of(database: string): string;
  isGenuine(token: string, database: string): boolean;
}

export async function openSubscriptionTokens(store: DurableStore): Promise<Result<SubscriptionTokens, string>> {
  const [row] = store.rows(table);
  const key = typeof row?.[1] === 'string' ? row[1] : randomBytes(32).toString('hex');
  if (row === undefined) {
    const written = await store.commit({ durability: 'sync', writes: [{ table, key: 'key', value: key }] });
    if (!written.ok) return written;
  }
  return { ok: true, value: createSubscriptionTokens(key) };
}

export function createSubscriptionTokens(key: string): SubscriptionTokens {
  const tokenOf = (database: string): string => createHmac('sha256', key).update(database).digest('base64url');
  return {
    of: tokenOf,
    isGenuine(token, database) {
      const [given, expected] = [Buffer.from(token), Buffer.from(tokenOf(database))];
      return given.length === expected.length && timingSafeEqual(given, expected);
    },
  };
}
