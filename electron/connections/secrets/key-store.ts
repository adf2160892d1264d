/** The system's key store, as Electron's `safeStorage` offers it. */
import type { Cipher } from './encrypted-secrets.ts';

export interface KeyStore extends Cipher {
  readonly isAvailable: () => Promise<boolean>;
}

interface Calls {
  isAsyncEncryptionAvailable(): Promise<boolean>;
  encryptStringAsync(text: string): Promise<Buffer>;
  decryptStringAsync(bytes: Buffer): Promise<{ readonly result: string }>;
}

/** Electron 45 deprecates these, but before 42 it has no others. The newer calls can read what these have encrypted. */
interface BlockingCalls {
  isEncryptionAvailable(): boolean;
  encryptString(text: string): Buffer;
  decryptString(bytes: Buffer): string;
}

/** On Linux, Chromium begins with this whatever it has encrypted with its fixed key, which offers no protection. */
const fixedKeyMark = 'v10';

export function keyStoreOf(storage: Calls | BlockingCalls, platform: NodeJS.Platform): KeyStore {
  const store: KeyStore =
    'encryptStringAsync' in storage
      ? {
          isAvailable: () => storage.isAsyncEncryptionAvailable(),
          encrypt: (text) => storage.encryptStringAsync(text),
          decrypt: async (bytes) => (await storage.decryptStringAsync(bytes)).result,
        }
      : {
          isAvailable: () => Promise.resolve(storage.isEncryptionAvailable()),
          encrypt: (text) => storage.encryptString(text),
          decrypt: (bytes) => storage.decryptString(bytes),
        };
  // The newer calls fall back to the fixed key if the desktop's keyring is missing or stays locked. Only a sample shows it.
  const hasOwnKey = async (): Promise<boolean> =>
    platform !== 'linux' || !(await store.encrypt('sample')).toString('latin1').startsWith(fixedKeyMark);
  return { ...store, isAvailable: async () => (await store.isAvailable()) && hasOwnKey() };
}
