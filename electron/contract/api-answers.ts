/** Checks the responses of a member's API. A member may be running a different implementation. */
import type { z } from 'zod';
import { maskedText } from '../../member/base/find-secrets.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { ApiAnswer, HostError } from './requests.ts';

/** Reads one path from one member. */
export type Get = <T>(path: string, schema: z.ZodType<T>) => Promise<Result<T, HostError>>;

export function checkedAnswer<T>(answer: ApiAnswer, path: string, schema: z.ZodType<T>): Result<T, HostError> {
  const json = jsonOf(answer);
  return json.ok ? checkedJson(json.value, path, schema) : json;
}

export function checkedJson<T>(json: unknown, path: string, schema: z.ZodType<T>): Result<T, HostError> {
  const parsed = schema.safeParse(json);
  if (parsed.success) return ok(parsed.data);
  const [issue] = parsed.error.issues;
  const details = issue === undefined ? null : `${issue.path.map(String).join('.')}: ${issue.message}`;
  return err({ code: 'unknown', message: `GET ${path} returned an unexpected response`, details });
}

/** If the member rejected the request, the error contains the member's own message, with its secrets masked. */
export function jsonOf({ status, body }: ApiAnswer): Result<unknown, HostError> {
  const json = parsed(body);
  if (status >= 200 && status < 300) return ok(json);
  const stated = typeof json === 'object' && json !== null && 'error' in json ? json.error : null;
  const message = typeof stated === 'string' ? stated : body.trim() || `HTTP status ${status}`;
  return err({ code: status === 404 ? 'not-found' : 'refused', message: maskedText(message), details: null });
}

function parsed(text: string): unknown {
  try {
    return text === '' ? null : JSON.parse(text);
  } catch {
    return null;
  }
}
