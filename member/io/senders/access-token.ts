/** Fetches an OAuth 2 access token, and keeps it in memory until shortly before it expires. */
import { remembered } from '../../base/values/remembered.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { kindOfStatus } from '../../handlers/failure.ts';
import type { DeliveryAnswer, HandlerPorts, HttpRequest } from '../../handlers/ports.ts';
import { jsonObject } from '../documents/json-object.ts';

/** A token must outlast the attempt that uses it. */
const marginMs = 60_000;

const keyOf = ({ url, body }: HttpRequest): string => `${url} ${body}`;

export class AccessToken {
  readonly #http: HandlerPorts['http'];
  #kept: { readonly key: string; readonly token: string; readonly untilMs: number } | undefined;
  readonly #renewals = new Map<string, Promise<Result<string, DeliveryAnswer>>>();

  constructor(http: HandlerPorts['http']) {
    this.#http = http;
  }

  kept(request: HttpRequest): string | undefined {
    return this.#kept?.key === keyOf(request) && Date.now() < this.#kept.untilMs ? this.#kept.token : undefined;
  }

  /** Forgets a token that a server has refused, unless it has been replaced already. */
  discard(token: string): void {
    if (this.#kept?.token === token) this.#kept = undefined;
  }

  /** Returns the kept token, or else fetches one. Mails that are sent at the same time share that request. */
  async obtain(request: HttpRequest, limitMs: number): Promise<Result<string, DeliveryAnswer>> {
    const kept = this.kept(request);
    if (kept !== undefined) return ok(kept);

    const key = keyOf(request);
    try {
      return await remembered(this.#renewals, key, () => this.#renew(request, limitMs));
    } finally {
      this.#renewals.delete(key);
    }
  }

  async #renew(request: HttpRequest, limitMs: number): Promise<Result<string, DeliveryAnswer>> {
    const answer = await this.#http(request, limitMs);
    if (!answer.ok) return err({ refusal: `cannot reach oauth-token-url: ${answer.error.reason}`, isTemporary: true });
    const { status, body } = answer.value;
    const parsed = jsonObject(body);
    const {
      access_token: token,
      expires_in: seconds,
      error,
      error_description: why = error,
    } = parsed.ok ? parsed.value : {};
    if (status !== 200 || typeof token !== 'string' || token === '') {
      const said = typeof why === 'string' ? `: ${why.split(/\r?\n/, 1).join()}` : '';
      // A page in place of a token comes from a proxy on the way.
      const isTemporary = status === 200 || ['throttled', 'unavailable'].includes(kindOfStatus(status));
      return err({ refusal: `oauth-token-url answered ${status} without a token${said}`, isTemporary });
    }
    // A token without a lifetime is used until it is refused.
    this.#kept = { key: keyOf(request), token, untilMs: Date.now() + Number(seconds ?? Infinity) * 1000 - marginMs };
    return ok(token);
  }
}
