/** Stores secrets in a file, encrypted by the system's key store (for example through Electron's `safeStorage`). */
import { mkdir, readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { z } from 'zod';
import { errorText } from '../../../member/base/error-text.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { writeWhole } from '../../lab/folder/lab-files.ts';
import type { SecretStore } from './secret-store.ts';

export interface Cipher {
  readonly encrypt: (text: string) => Buffer;
  readonly decrypt: (bytes: Buffer) => string;
}

const fileSchema = z.record(z.string(), z.base64());

export interface EncryptedSecrets extends SecretStore {
  /** Whether the file has a secret with this name. This does not use the key store. */
  has(name: string): Promise<boolean>;
}

export function encryptedSecrets(file: string, cipher: Cipher): EncryptedSecrets {
  let writing: Promise<unknown> = Promise.resolve();
  const change = async (name: string, secret: string | null): Promise<Result<void, string>> => {
    try {
      const { [name]: _old, ...others } = await readAll(file);
      const kept = secret === null ? others : { ...others, [name]: cipher.encrypt(secret).toString('base64') };
      await mkdir(dirname(file), { recursive: true, mode: 0o700 });
      await writeWhole(file, `${JSON.stringify(kept)}\n`);
      return ok(undefined);
    } catch (error) {
      return err(`the system's key store did not accept the secret: ${errorText(error)}`);
    }
  };
  return {
    kind: 'system',
    async has(name) {
      await writing;
      return Object.hasOwn(await readAll(file), name);
    },
    async get(name) {
      await writing;
      const encrypted = (await readAll(file))[name];
      if (encrypted === undefined) return null;
      try {
        return cipher.decrypt(Buffer.from(encrypted, 'base64'));
      } catch {
        // The secret was encrypted on another system or by another user, so the user is asked for it again.
        return null;
      }
    },
    set(name, secret) {
      const written = writing.then(() => change(name, secret));
      writing = written;
      return written;
    },
  };
}

/** A missing or corrupt file is treated as empty. The user can re-enter the secrets. */
async function readAll(file: string): Promise<Record<string, string>> {
  const text = await readFile(file, 'utf8').catch(() => '{}');
  try {
    return fileSchema.safeParse(JSON.parse(text)).data ?? {};
  } catch {
    return {};
  }
}
