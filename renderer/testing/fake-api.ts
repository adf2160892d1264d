/** A fake of the members' HTTP API for page tests. It routes by method and path, and ignores the query string. */
import type { ApiAnswer } from '../../electron/contract/requests.ts';

export interface FakeRequest {
  readonly member: string;
  /** The path without its query string. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly json: unknown;
}

/**
 * A key is a method and a path, such as `GET /tasks`. A key ending in `*` is a prefix match. Each function returns the
 * response JSON.
 */
export type FakeAnswers = Readonly<Record<string, (request: FakeRequest) => unknown>>;

/** Throw this to respond with an error. */
export class FakeApiError extends Error {
  readonly status: number;
  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

export function fakeAnswer(
  answers: FakeAnswers,
  { member, method, path, body }: { member: string; method: string; path: string; body: string | null },
): ApiAnswer {
  const { pathname, searchParams } = new URL(path, 'http://member');
  const call = `${method} ${pathname}`;
  const wide = Object.keys(answers).find((key) => key.endsWith('*') && call.startsWith(key.slice(0, -1)));
  const answer = answers[call] ?? answers[wide ?? ''];
  if (answer === undefined) return { status: 404, body: JSON.stringify({ error: `no fake answer for ${call}` }) };
  try {
    const value = answer({
      member,
      path: pathname,
      query: searchParams,
      json: body === null ? null : JSON.parse(body),
    });
    return value === undefined ? { status: 204, body: '' } : { status: 200, body: JSON.stringify(value) };
  } catch (error) {
    if (error instanceof FakeApiError) return { status: error.status, body: JSON.stringify({ error: error.message }) };
    throw error;
  }
}
