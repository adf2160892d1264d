/**
 * An expected error, thrown while the host handles a call from the UI. It is caught and returned as that call's error.
 */
import type { Result } from '../../member/base/errors/result.ts';
import type { ErrorCode } from '../contract/requests.ts';
import type { LabError } from '../lab/lab-error.ts';

export class HostFailure extends Error {
  override readonly name = 'HostFailure';
  readonly code: ErrorCode;
  readonly details: string | null;

  constructor(code: ErrorCode, message: string, details: string | null = null) {
    super(message);
    this.code = code;
    this.details = details;
  }
}

/** Returns the value, or throws the error as a `HostFailure`. */
export function valueOf<T>(result: Result<T, LabError>): T {
  if (result.ok) return result.value;
  throw new HostFailure(result.error.code, result.error.message);
}
