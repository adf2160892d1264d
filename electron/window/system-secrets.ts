/** Encrypts secrets through Electron, with a key from the system's key store. */
import { join } from 'node:path';
import { safeStorage } from 'electron';
import { labHome } from '../lab/folder/lab-files.ts';
import { encryptedSecrets } from '../remote/secrets/encrypted-secrets.ts';
import { onDemandSecrets } from '../remote/secrets/on-demand-secrets.ts';
import type { SecretStore } from '../remote/secrets/secret-store.ts';

/** Call this when the app is ready. */
export function systemSecrets(): SecretStore {
  const stored = encryptedSecrets(join(labHome(), 'secrets.json'), {
    encrypt: (text) => safeStorage.encryptString(text),
    decrypt: (bytes) => safeStorage.decryptString(bytes),
  });
  return onDemandSecrets(stored, hasKeyStore);
}

/** Without a key store, Electron on Linux encrypts with a fixed key, which offers no protection. */
function hasKeyStore(): boolean {
  return (
    safeStorage.isEncryptionAvailable() &&
    (process.platform !== 'linux' || safeStorage.getSelectedStorageBackend() !== 'basic_text')
  );
}
