/** Encrypts secrets through Electron, with a key from the system's key store. */
import { join } from 'node:path';
import { safeStorage } from 'electron';
import { labHome } from '../system/lab-home.ts';
import { encryptedSecrets } from '../connections/secrets/encrypted-secrets.ts';
import { wrapSafeStorage } from '../connections/secrets/key-store.ts';
import { onDemandSecrets } from '../connections/secrets/on-demand-secrets.ts';
import type { SecretStore } from '../connections/secrets/secret-store.ts';

/** Call this when the app is ready. */
export function systemSecrets(): SecretStore {
  const keyStore = wrapSafeStorage(safeStorage, process.platform);
  return onDemandSecrets(encryptedSecrets(join(labHome(), 'secrets.json'), keyStore), keyStore.isAvailable);
}
