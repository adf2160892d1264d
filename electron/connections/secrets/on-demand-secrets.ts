import type { EncryptedSecrets } from './encrypted-secrets.ts';
import { memorySecrets } from './memory-secrets.ts';
import type { SecretStore } from './secret-store.ts';

/**
 * A store that chooses between the encrypted file and memory as late as possible. Calls `hasKeyStore` only when a
 * secret must be stored or read, because macOS may then ask for the user's Keychain password. Without a key store,
 * secrets stay in memory.
 */
export function onDemandSecrets(stored: EncryptedSecrets, hasKeyStore: () => Promise<boolean>): SecretStore {
  const memory = memorySecrets();
  let chosen: SecretStore | null = null;
  let choosing: Promise<SecretStore> | null = null;

  const askSystem = async (): Promise<SecretStore> => {
    // A key store that fails, for example because the user has refused access, counts as none. `kind` shows that.
    const isAvailable = await hasKeyStore().catch(() => false);
    chosen = isAvailable ? stored : memory;
    return chosen;
  };

  const chooseStore = (): Promise<SecretStore> => {
    choosing ??= askSystem();
    return choosing;
  };

  const findStore = async (name: string): Promise<SecretStore> => {
    if (choosing !== null) return choosing;

    const isStored = await stored.has(name);
    return isStored ? chooseStore() : memory;
  };

  return {
    get kind() {
      return (chosen ?? stored).kind;
    },
    async get(name) {
      const store = await findStore(name);
      return store.get(name);
    },
    async set(name, secret) {
      if (secret !== null) return (await chooseStore()).set(name, secret);

      // Deleting needs no key, so it also works while the key store is locked.
      const forgotten = await memory.set(name, null);
      return (await stored.has(name)) ? stored.set(name, null) : forgotten;
    },
  };
}
