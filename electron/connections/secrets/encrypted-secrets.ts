/** Stores secrets in a file, encrypted by the system's key store (for example through Electron's `safeStorage`). */
import { z } from 'zod';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { formatVersions } from '../../../member/base/files/format-version.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { savedJson, writeSaved } from '../../system/saved-file.ts';
import type { SecretStore } from './secret-store.ts';

export interface Cipher {
  readonly encrypt: (text: string) => Buffer | Promise<Buffer>;
  readonly decrypt: (bytes: Buffer) => string | Promise<string>;
}

const secretsSchema = z.record(z.string(), z.base64());
/** Release 0.1.0 saved the bare table. */
const fileSchema = z.union([z.object({ secrets: secretsSchema }).transform(({ secrets }) => secrets), secretsSchema]);

export interface EncryptedSecrets extends SecretStore {
  /** Whether the file has a secret with this name. This does not use the key store. */
  has(name: string): Promise<boolean>;
}

/** Opens the store in this file. Changes are written one at a time, and reads wait for them. */
export function encryptedSecrets(file: string, cipher: Cipher): EncryptedSecrets {
  let writing: Promise<unknown> = Promise.resolve();

  const change = async (name: string, secret: string | null): Promise<Result<void, string>> => {
    const saved = readAll(file);
    if (!saved.ok) return saved;

    try {
      const { [name]: _old, ...others } = saved.value;
      let kept = others;
      if (secret !== null) {
        const encrypted = await cipher.encrypt(secret);
        kept = { ...others, [name]: encrypted.toString('base64') };
      }

      await writeSaved(file, `${JSON.stringify({ version: formatVersions.secrets, secrets: kept })}\n`);
      return ok(undefined);
    } catch (error) {
      return err(`the system's key store did not accept the secret: ${errorText(error)}`);
    }
  };

  return {
    kind: 'system',
    async has(name) {
      await writing;
      const saved = readAll(file);
      return saved.ok && Object.hasOwn(saved.value, name);
    },
    async get(name) {
      await writing;
      const saved = readAll(file);
      const encrypted = saved.ok ? saved.value[name] : undefined;
      if (encrypted === undefined) return null;
      try {
        return await cipher.decrypt(Buffer.from(encrypted, 'base64'));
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

/** A missing or corrupt file is treated as empty. The user can re-enter the secrets. Fails for a newer file. */
function readAll(file: string): Result<Record<string, string>, string> {
  const json = savedJson(file, 'secrets');
  if (json.ok) return ok(fileSchema.safeParse(json.value).data ?? {});
  return json.error.kind === 'newer' ? err(json.error.message) : ok({});
}
