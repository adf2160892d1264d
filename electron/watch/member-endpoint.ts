/** The requests to a member that are no JSON routes: streams, writes of points, and those that the host only passes on. */
import type { ClientRequest, IncomingMessage } from 'node:http';
import type { ApiClient } from '../../member/api/client.ts';
import { basePath, clusterPath, pingPath, previewPath } from '../../member/api/paths.ts';
import { withQuery } from '../../member/api/routes/route.ts';
import type { Result } from '../../member/base/errors/result.ts';
import { pollingClient } from './api-transport.ts';
import { httpCall, jsonOf, openRequest, type Access, type HttpAnswer, type HttpCall } from './http-call.ts';

type OnResponse = (response: IncomingMessage) => void;

/** One member's address and login. The caller of an `open…` method must end the request, and handle its errors. */
export class MemberEndpoint {
  /** The client for the member's JSON routes. It doesn't retry. */
  readonly api: ApiClient;
  readonly #url: string;
  readonly #access: Access;

  /** `url` is the member's base URL, such as `http://127.0.0.1:19092`. */
  constructor(url: string, access: Access = {}) {
    this.api = pollingClient(url, access);
    this.#url = url;
    this.#access = access;
  }

  /** Sends any request, and returns the unchecked response with its headers. The path is relative to `/kapacitor/v1`. */
  request(path: string, call: HttpCall): Promise<Result<HttpAnswer, string>> {
    return httpCall(`${this.#url}${basePath}${path}`, { ...this.#access, ...call });
  }

  /** Whether a ping gets Kapacitor's own status. Another program on the port may well answer 200. */
  async isServing(): Promise<boolean> {
    const answer = await this.request(pingPath, { timeoutMs: 1_000 });
    return answer.ok && answer.value.status === 204;
  }

  /** Writes points in line protocol. */
  async write(db: string, rp: string, lines: string): Promise<Result<unknown, string>> {
    const answer = await this.request(withQuery('/write', { db, rp }), { method: 'POST', body: lines });
    return answer.ok ? jsonOf(answer.value) : answer;
  }

  /** Streams the observations with sequence numbers above `after`. Only one in `oneIn` alert events is included. */
  openObservations(after: number, oneIn: number, onResponse: OnResponse): ClientRequest {
    const query = { after, 'one-in': oneIn > 1 ? oneIn : undefined };
    return this.open(withQuery(`${basePath}${clusterPath}/observations`, query), onResponse);
  }

  /** Streams the member's new log output, one event per line. */
  openLog(lowestLevel: string, onResponse: OnResponse): ClientRequest {
    return this.open(withQuery(`${previewPath}/logs`, { lvl: `${lowestLevel}+` }), onResponse);
  }

  /** Streams the answer to any GET. The path is relative to the member's URL. */
  open(path: string, onResponse: OnResponse): ClientRequest {
    return openRequest(`${this.#url}${path}`, { ...this.#access, isCompressed: false }, onResponse);
  }
}
