/** Stores connection secrets. They are never written to a file in plain text. */
import type { Result } from '../../../member/base/errors/result.ts';

export interface SecretStore {
  /** `memory`: secrets are lost when the app exits, so the user is asked for them again. */
  readonly kind: 'system' | 'memory';
  get(name: string): Promise<string | null>;
  /** Null deletes the secret. */
  set(name: string, secret: string | null): Promise<Result<void, string>>;
}
