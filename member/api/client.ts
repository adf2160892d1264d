/**
 * The client for the HTTP API of a member or an original. It checks each response against its declaration in `routes/`.
 * It does no IO itself: the host and the page each give it a transport.
 */
import { placeholder } from '../base/secrets/find-secrets.ts';
import { hideSecrets } from '../base/secrets/hide-secrets.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { isObject } from '../base/values/shape.ts';
import type { ApiRequest } from './routes/route.ts';

export interface ApiError {
  /**
   * - `unreachable`: no response has come.
   * - `not-found`: status 404. The server lacks the route, or what the path names.
   * - `forbidden`: status 401 or 403.
   * - `refused`: any other status of failure, such as a proxy's 502.
   * - `malformed`: the response doesn't have the declared form.
   */
  readonly code: 'unreachable' | 'not-found' | 'forbidden' | 'refused' | 'malformed';
  /** The server's own words, if it has sent any. */
  readonly message: string;
  /** The HTTP status of a failure that the server has reported. Otherwise null. */
  readonly status: number | null;
  /** For `malformed`: which field is wrong, and how. */
  readonly details: string | null;
}

export type ApiResult<T = unknown> = Result<T, ApiError>;

export interface RawResponse {
  readonly status: number;
  readonly body: string;
}

/** The secrets of a handler that can't be told by their names. */
export interface Hidden {
  readonly options: readonly string[];
  readonly texts: readonly string[];
}

export interface SendOptions {
  readonly timeoutMs?: number;
  /** Keeps a transport from retrying. It is for callers that poll, or that must not wait. */
  readonly once?: boolean;
  /** Kept out of the audit, and out of the server's error message. */
  readonly hidden?: Hidden;
  /** The arguments of the `kapacitor` commands that do the same as a change. The app shows and logs them. */
  readonly commands?: readonly (readonly string[])[];
}

/** Delivers a request, and returns the response whatever its status. An error says why there is no response. */
export type Transport = (request: ApiRequest, options: SendOptions) => Promise<Result<RawResponse, string>>;

export interface SentChange {
  readonly method: string;
  readonly path: string;
  readonly json: unknown;
  readonly hidden?: Hidden | undefined;
}

/** Called before each request other than GET. The function that it returns gets the request's error, or null. */
export type Audit = (api: ApiClient, change: SentChange) => Promise<(error: string | null) => Promise<void>>;

export interface ClientOptions {
  readonly audit?: Audit | undefined;
  /**
   * For a client that lasts for one run of a command. Once a route has answered, a 401, 403 or 404 from it counts as
   * `refused`, because neither the server's age nor the login explains it.
   */
  readonly remembersRoutes?: boolean;
}

export class ApiClient {
  /** What messages call the server, such as its URL without credentials. */
  readonly shown: string;
  readonly #transport: Transport;
  readonly #options: ClientOptions;
  readonly #answeredPaths = new Set<string>();

  constructor(shown: string, transport: Transport, options: ClientOptions = {}) {
    this.shown = shown;
    this.#transport = transport;
    this.#options = options;
  }

  async send<T>(request: ApiRequest<T>, options: SendOptions = {}): Promise<ApiResult<T>> {
    const path = request.path.replace(/\?.*/, '');

    if (request.method === 'GET') {
      const result = await this.#exchange(request, options);
      return this.#compareWithEarlier(result, path, request.isItem === true);
    }

    const { method, json } = request;
    const finishAudit = await this.#options.audit?.(this, { method, path, json, hidden: options.hidden });
    const result = await this.#exchange(request, options);
    await finishAudit?.(result.ok ? null : result.error.message);

    return result;
  }

  async #exchange<T>(request: ApiRequest<T>, options: SendOptions): Promise<ApiResult<T>> {
    const response = await this.#transport(request, options);
    if (!response.ok) return err({ code: 'unreachable', message: response.error, status: null, details: null });

    const result = parseResponse(request, response.value);
    if (result.ok || options.hidden === undefined) return result;

    return err({ ...result.error, message: hideSecrets(result.error.message, options.hidden.texts, placeholder) });
  }

  #compareWithEarlier<T>(result: ApiResult<T>, path: string, isItem: boolean): ApiResult<T> {
    if (this.#options.remembersRoutes !== true) return result;

    if (result.ok) {
      this.#answeredPaths.add(path);
      return result;
    }

    const mayBeDeleted = isItem && result.error.code === 'not-found';
    const isWithdrawn = isUnavailable(result.error) && !mayBeDeleted && this.#answeredPaths.has(path);
    return isWithdrawn ? err({ ...result.error, code: 'refused' }) : result;
  }
}

/**
 * Whether the route is not there for this caller: the server is too old for it, a proxy blocks it, or the login may not
 * use it. Any other error leaves it unknown what the server would have said.
 */
export function isUnavailable({ code }: ApiError): boolean {
  return code === 'not-found' || code === 'forbidden';
}

/** Turns a response into the value that the request declares, or into an error. */
export function parseResponse<T>(request: ApiRequest<T>, { status, body }: RawResponse): ApiResult<T> {
  const json = parseJson(body);
  if (status >= 200 && status < 300) return checkJson(request, json);

  const stated = isObject(json) ? json['error'] : undefined;
  const fallback = body.trim().slice(0, longestQuote) || `HTTP status ${status}`;
  const message = typeof stated === 'string' ? stated : fallback;
  return err({ code: codeForStatus(status), message, status, details: null });
}

/** Checks the JSON of a successful response against the request's schema. */
export function checkJson<T>({ method, path, response }: ApiRequest<T>, json: unknown): ApiResult<T> {
  const parsed = response.safeParse(json);
  if (parsed.success) return ok(parsed.data);

  const [issue] = parsed.error.issues;
  const place = issue?.path.join('.') || 'the response';
  return err({
    code: 'malformed',
    message: `${method} ${path} returned an unexpected response`,
    status: null,
    details: `${place}: ${issue?.message ?? 'is unexpected'}`,
  });
}

/** A proxy may answer with a whole page. */
const longestQuote = 500;

function codeForStatus(status: number): ApiError['code'] {
  if (status === 404) return 'not-found';
  return status === 401 || status === 403 ? 'forbidden' : 'refused';
}

/** Null for a body that is empty or no JSON. A schema that needs more then rejects it. */
function parseJson(text: string): unknown {
  try {
    return text === '' ? null : JSON.parse(text);
  } catch {
    return null;
  }
}
