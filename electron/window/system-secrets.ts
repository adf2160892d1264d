/** Encrypts secrets through Electron, with a key from the system's key store. */
import { join } from 'node:path';
import { safeStorage } from 'electron';
import { labHome } from '../lab/folder/lab-files.ts';
import { encryptedSecrets } from '../remote/secrets/encrypted-secrets.ts';
import { memorySecrets } from '../remote/secrets/memory-secrets.ts';
import type { SecretStore } from '../remote/secrets/secret-store.ts';

/**
 * Call this when the app is ready. It checks for a system key store, because without one Electron encrypts with a fixed
 * key, which offers no protection.
 */
export function systemSecrets(): SecretStore {
  const isSafe =
    safeStorage.isEncryptionAvailable() &&
    (process.platform !== 'linux' || safeStorage.getSelectedStorageBackend() !== 'basic_text');
  if (!isSafe) return memorySecrets();
  return encryptedSecrets(join(labHome(), 'secrets.json'), {
    encrypt: (text) => safeStorage.encryptString(text),
    decrypt: (bytes) => safeStorage.decryptString(bytes),
  });
}
