import { ok } from '../../../member/base/errors/result.ts';
import type { SecretStore } from './secret-store.ts';

/** A store that keeps secrets only until the app exits, for a system without a key store. */
export function memorySecrets(): SecretStore {
  const secrets = new Map<string, string>();
  return {
    kind: 'memory',
    get: async (name) => secrets.get(name) ?? null,
    async set(name, secret) {
      if (secret === null) secrets.delete(name);
      else secrets.set(name, secret);
      return ok(undefined);
    },
  };
}
