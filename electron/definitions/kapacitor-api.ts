/**
 * A client for the HTTP API of any Kapacitor server, including 1.5.4. Accepts URLs in the same format as KAPACITOR_URL.
 */
import { err, ok, type Result } from '../../member/base/result.ts';
import { httpCall, jsonOf, type Access, type HttpCall } from '../clusters/http-call.ts';

export interface ApiCall {
  readonly query?: Readonly<Record<string, string>>;
  readonly json?: unknown;
}

export interface ApiAnswer {
  readonly status: number;
  /** The JSON from a successful response, or the server's error message. */
  readonly body: Result<unknown, string>;
}

/** The outcome of a request other than GET. `error` says why it failed, or is null if it succeeded. */
export interface SentChange {
  readonly method: string;
  readonly path: string;
  readonly error: string | null;
}

type ApiAccess = Access &
  Pick<HttpCall, 'skipVerify'> & {
    /** Called after each request that may have changed something. */
    readonly onChange?: (change: SentChange) => void;
  };

const limitMs = 15_000;

export class KapacitorApi {
  /** The URL without credentials. Only this form may be printed or saved. */
  readonly shown: string;
  private readonly url: URL;
  private readonly access: ApiAccess;

  private constructor(url: URL, access: ApiAccess) {
    this.url = url;
    this.access = access;
    this.shown = `${url.protocol}//${url.host}${url.pathname.replace(/\/$/, '')}`;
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
    for (const [name, value] of Object.entries(call.query ?? {})) url.searchParams.set(name, value);
    const { onChange, ...access } = this.access;
    const answer = await httpCall(url.href, {
      method,
      timeoutMs: limitMs,
      ...access,
      ...(call.json === undefined ? {} : { body: JSON.stringify(call.json) }),
    });
    const body = answer.ok ? jsonOf(answer.value) : answer;
    if (method !== 'GET') onChange?.({ method, path, error: body.ok ? null : body.error });
    if (!answer.ok) return err(`cannot reach ${this.shown}: ${answer.error}`);
    return ok({ status: answer.value.status, body });
  }
}
