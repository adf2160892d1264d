/**
 * A client for the HTTP API of any Kapacitor server, including 1.5.4. Accepts URLs in the same format as KAPACITOR_URL.
 */
import type { ZodType } from 'zod';
import { ApiClient } from '../../../member/api/client.ts';
import { retryingTransport, withoutCredentials } from '../../watch/api-transport.ts';
import { hideSecrets } from '../../../member/base/hide-secrets.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import type { Get } from '../../contract/api-answers.ts';
import { httpCall, jsonOf, type Access, type HttpCall } from '../../watch/http-call.ts';
import { placeholder } from '../../../member/base/find-secrets.ts';

export type Query = Readonly<Record<string, string | readonly string[]>>;

/** The secrets of a handler that can't be told by their names. */
export interface Hidden {
  readonly options: readonly string[];
  readonly texts: readonly string[];
}

export interface ApiCall {
  readonly query?: Query;
  readonly json?: unknown;
  /** Kept out of the audit, and out of the server's error message. */
  readonly hidden?: Hidden;
}

export interface ApiAnswer {
  readonly status: number;
  /** The JSON from a successful response, or the server's error message. */
  readonly body: Result<unknown, string>;
}

export interface SentChange {
  readonly method: string;
  readonly path: string;
  readonly json: unknown;
  readonly hidden?: Hidden | undefined;
}

/** Called before each request other than GET. The function that it returns gets the request's error, or null. */
export type Audit = (api: KapacitorApi, change: SentChange) => Promise<(error: string | null) => Promise<void>>;

type ApiAccess = Access &
  Pick<HttpCall, 'skipVerify'> & {
    readonly audit?: Audit;
  };

const limitMs = 15_000;

export class KapacitorApi extends ApiClient {
  private readonly url: URL;
  private readonly access: ApiAccess;

  private constructor(url: URL, access: ApiAccess) {
    const { audit, ...connection } = access;
    super(withoutCredentials(url), retryingTransport(url, connection), {
      audit: audit && ((_api, change) => audit(this, change)),
      remembersRoutes: true,
    });
    this.url = url;
    this.access = access;
  }

  /**
   * Credentials are part of the URL, as userinfo or as the parameters `u` and `p`. The error omits the URL, so it can't
   * leak a password.
   */
  static at(text: string, access: ApiAccess = {}): Result<KapacitorApi, string> {
    const url = URL.canParse(text) ? new URL(text) : null;
    return url !== null && /^https?:$/.test(url.protocol) && url.host !== ''
      ? ok(new KapacitorApi(url, access))
      : err('must be an http or https URL, as in http://localhost:9092');
  }

  /** Like `read`, but an error says why it has failed. */
  readonly get: Get = async ({ path, response: schema }) => {
    const answer = await this.call('GET', path);
    if (!answer.ok) return err({ code: 'unreachable', message: answer.error, details: null });
    const { status, body } = answer.value;
    const parsed = body.ok ? schema.safeParse(body.value) : null;
    if (parsed?.success === true) return ok(parsed.data);
    const message = `${this.shown} did not list ${path}: ${body.ok ? 'its response is unexpected' : body.error}`;
    return err({ code: status === 404 ? 'not-found' : 'refused', message, details: null });
  };

  /** Null unless the server answers in this form. */
  async read<T>(path: string, schema: ZodType<T>, query: Query = {}): Promise<T | null> {
    const answer = await this.call('GET', path, { query });
    return answer.ok && answer.value.body.ok ? (schema.safeParse(answer.value.body.value).data ?? null) : null;
  }

  /**
   * Returns the response, whatever its status. If there is no response, a one-line error names the server and the
   * cause.
   */
  async call(
    method: NonNullable<HttpCall['method']>,
    path: string,
    call: ApiCall = {},
  ): Promise<Result<ApiAnswer, string>> {
    const url = new URL(this.url);
    url.pathname = `${url.pathname.replace(/\/$/, '')}/kapacitor/v1${path}`;
    for (const [name, value] of Object.entries(call.query ?? {}))
      for (const one of [value].flat()) url.searchParams.append(name, one);
    const { audit, ...access } = this.access;
    const ended =
      method === 'GET' ? undefined : await audit?.(this, { method, path, json: call.json, hidden: call.hidden });
    const answer = await httpCall(url.href, {
      method,
      timeoutMs: limitMs,
      ...access,
      ...(call.json === undefined ? {} : { body: JSON.stringify(call.json) }),
    });
    const read = answer.ok ? jsonOf(answer.value) : answer;
    const body = read.ok ? read : err(hideSecrets(read.error, call.hidden?.texts ?? [], placeholder));
    await ended?.(body.ok ? null : body.error);
    if (!answer.ok) return err(`cannot reach ${this.shown}: ${answer.error}`);
    return ok({ status: answer.value.status, body });
  }
}
