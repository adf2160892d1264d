/** Hands the responses that the host has passed on to the API's client, and turns its errors into the host's. */
import { parseResponse, type ApiResult } from '../../member/api/client.ts';
import type { ApiRequest, ReadRequest } from '../../member/api/routes/route.ts';
import { maskedText } from '../../member/base/secrets/find-secrets.ts';
import { err, type Result } from '../../member/base/errors/result.ts';
import type { ApiAnswer, HostError } from './requests.ts';

/** Reads from one member. */
export type Get = <T>(request: ReadRequest<T>) => Promise<Result<T, HostError>>;

const hostCodes = {
  'not-found': 'not-found',
  forbidden: 'refused',
  refused: 'refused',
  unreachable: 'unknown',
  malformed: 'unknown',
} as const;

export function checkedAnswer<T>(answer: ApiAnswer, request: ApiRequest<T>): Result<T, HostError> {
  return toHostResult(parseResponse(request, answer));
}

/** If the member has rejected the request, the error has the member's own message, with its secrets masked. */
export function toHostResult<T>(result: ApiResult<T>): Result<T, HostError> {
  if (result.ok) return result;

  const { code, message, details } = result.error;
  return err({ code: hostCodes[code], message: maskedText(message), details });
}
