/** An expected error in the lab. The page uses its code to suggest a next step. */
import type { ErrorCode } from '../contract/requests.ts';

export interface LabError {
  readonly code: ErrorCode;
  readonly message: string;
}

export function failure(code: ErrorCode, message: string): { readonly ok: false; readonly error: LabError } {
  return { ok: false, error: { code, message } };
}

export function noSuchMember(name: string): ReturnType<typeof failure> {
  return failure('not-found', `there is no ${name} in this lab`);
}
