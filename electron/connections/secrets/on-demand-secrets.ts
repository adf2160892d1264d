import type { EncryptedSecrets } from './encrypted-secrets.ts';
import { memorySecrets } from './memory-secrets.ts';
import type { SecretStore } from './secret-store.ts';

/**
 * Calls `hasKeyStore` only when a secret must be stored or read, because macOS may then ask for the user's Keychain
 * password. Without a key store, secrets stay in memory and the stored ones are left alone.
 */
export function onDemandSecrets(stored: EncryptedSecrets, hasKeyStore: () => Promise<boolean>): SecretStore {
  const memory = memorySecrets();
  let chosen: SecretStore | null = null;
  let choosing: Promise<SecretStore> | null = null;
  const choose = (): Promise<SecretStore> =>
    (choosing ??= hasKeyStore()
      // A key store that fails, for example because the user has refused access, counts as none. `kind` shows that.
      .catch(() => false)
      .then((hasOne) => (chosen = hasOne ? stored : memory)));
  const storeOf = async (name: string): Promise<SecretStore> =>
    choosing ?? ((await stored.has(name)) ? choose() : memory);
  return {
    get kind() {
      return (chosen ?? stored).kind;
    },
    get: async (name) => (await storeOf(name)).get(name),
    set: async (name, secret) => (await (secret === null ? storeOf(name) : choose())).set(name, secret),
  };
}
