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

/** Wraps the `safeStorage` of any Electron version. It counts as available only if it really protects secrets. */
export function wrapSafeStorage(storage: Calls | BlockingCalls, platform: NodeJS.Platform): KeyStore {
  const store = adaptStorage(storage);

  const isAvailable = async (): Promise<boolean> => {
    const canEncrypt = await store.isAvailable();
    if (!canEncrypt || platform !== 'linux') return canEncrypt;

    // The newer calls fall back to the fixed key if the desktop's keyring is missing or stays locked. Only a sample shows it.
    const sample = await store.encrypt('sample');
    return !sample.toString('latin1').startsWith(fixedKeyMark);
  };

  return { ...store, isAvailable };
}

function adaptStorage(storage: Calls | BlockingCalls): KeyStore {
  if ('encryptStringAsync' in storage) {
    return {
      isAvailable: () => storage.isAsyncEncryptionAvailable(),
      encrypt: (text) => storage.encryptStringAsync(text),
      decrypt: async (bytes) => (await storage.decryptStringAsync(bytes)).result,
    };
  }

  return {
    isAvailable: () => Promise.resolve(storage.isEncryptionAvailable()),
    encrypt: (text) => storage.encryptString(text),
    decrypt: (bytes) => storage.decryptString(bytes),
  };
}
