/**
 * Stores connection secrets. They are never written to a file in plain text.
 *
 * Of a connection's secrets, the page gets only a kept InfluxDB login, which it passes on to labs. `ssh` gets them
 * through a pipe, and a terminal gets only a relay. Its shell saves no history.
 */
import type { Result } from '../../../member/base/errors/result.ts';

export interface SecretStore {
  /** `memory`: secrets are lost when the app exits, so the user is asked for them again. */
  readonly kind: 'system' | 'memory';
  get(name: string): Promise<string | null>;
  /** Null deletes the secret. */
  set(name: string, secret: string | null): Promise<Result<void, string>>;
}
