import type { EncryptedSecrets } from './encrypted-secrets.ts';
import { memorySecrets } from './memory-secrets.ts';
import type { SecretStore } from './secret-store.ts';

/**
 * Calls `hasKeyStore` only when a secret must be stored or read, because macOS may then ask for the user's Keychain
 * password. Without a key store, secrets stay in memory and the stored ones are left alone.
 */
export function onDemandSecrets(stored: EncryptedSecrets, hasKeyStore: () => boolean): SecretStore {
  const memory = memorySecrets();
  let chosen: SecretStore | null = null;
  const choose = (): SecretStore => (chosen ??= hasKeyStore() ? stored : memory);
  const storeOf = async (name: string): Promise<SecretStore> =>
    chosen ?? ((await stored.has(name)) ? choose() : memory);
  return {
    get kind() {
      return (chosen ?? stored).kind;
    },
    get: async (name) => (await storeOf(name)).get(name),
    set: async (name, secret) => (secret === null ? await storeOf(name) : choose()).set(name, secret),
  };
}
