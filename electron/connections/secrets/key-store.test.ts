import { expect, test } from 'vitest';
import { wrapSafeStorage } from './key-store.ts';

const blocking = (mark: string, isAvailable = true) => ({
  isEncryptionAvailable: () => isAvailable,
  encryptString: (text: string) => Buffer.from(mark + text),
  decryptString: (bytes: Buffer) => bytes.toString().slice(mark.length),
});

function deprecated(): never {
  throw new Error('a deprecated call was used');
}

const current = (mark: string, isAvailable = true) => ({
  isEncryptionAvailable: deprecated,
  encryptString: deprecated,
  decryptString: deprecated,
  isAsyncEncryptionAvailable: () => Promise.resolve(isAvailable),
  encryptStringAsync: (text: string) => Promise.resolve(Buffer.from(mark + text)),
  decryptStringAsync: (bytes: Buffer) => Promise.resolve({ result: bytes.toString().slice(mark.length) }),
});

const electrons = [
  ['45', current],
  ['41', blocking],
] as const;

test.each(electrons)('Electron %s decrypts what it has encrypted', async (_version, storage) => {
  const store = wrapSafeStorage(storage('v11'), 'linux');
  expect(await store.decrypt(await store.encrypt('hunter2'))).toBe('hunter2');
});

test.each(electrons)("in Electron %s, Linux's fixed key does not count as a key store", async (_version, storage) => {
  expect(await wrapSafeStorage(storage('v10'), 'linux').isAvailable()).toBe(false);
  expect(await wrapSafeStorage(storage('v11'), 'linux').isAvailable()).toBe(true);
  expect(await wrapSafeStorage(storage('v10'), 'darwin').isAvailable()).toBe(true);
  expect(await wrapSafeStorage(storage('v10', false), 'darwin').isAvailable()).toBe(false);
});
