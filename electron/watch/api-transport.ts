/** Connects the API's client to a server over HTTP. */
import { setTimeout as pause } from 'node:timers/promises';
import {
  ApiClient,
  type ApiError,
  type ApiResult,
  type Audit,
  type RawResponse,
  type Transport,
} from '../../member/api/client.ts';
import { basePath } from '../../member/api/paths.ts';
import type { ApiRequest } from '../../member/api/routes/route.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { httpCall, type Access, type HttpCall } from './http-call.ts';

export type ApiAccess = Access & Pick<HttpCall, 'skipVerify' | 'timeoutMs'> & { readonly audit?: Audit };

/** A client for callers that ask again and again. It doesn't retry, and its errors don't name the server. */
export function pollingClient(url: string, access: ApiAccess = {}): ApiClient {
  const server = new URL(url);
  return new ApiClient(withoutCredentials(server), httpTransport(server, access), { audit: access.audit });
}

/**
 * A client for one piece of work, such as a plan. It retries failed reads, and remembers which routes have answered.
 * `url` is written like KAPACITOR_URL, so it may have credentials. That is why the error doesn't quote it.
 */
export function retryingClient(url: string, access: ApiAccess = {}): Result<ApiClient, string> {
  const server = URL.canParse(url) ? new URL(url) : null;
  if (server === null || !/^https?:$/.test(server.protocol) || server.host === '')
    return err('must be an http or https URL, as in http://localhost:9092');

  const transport = retryingTransport(server, access);
  return ok(new ApiClient(withoutCredentials(server), transport, { audit: access.audit, remembersRoutes: true }));
}

export function withoutCredentials({ protocol, host, pathname }: URL): string {
  return `${protocol}//${host}${pathname.replace(/\/$/, '')}`;
}

export function httpTransport(server: URL, access: ApiAccess): Transport {
  return (request, options) => {
    const body = bodyOf(request);
    const timeoutMs = options.timeoutMs ?? request.timeoutMs;

    return httpCall(requestUrl(server, request.path), {
      ...access,
      method: request.method,
      ...(timeoutMs !== undefined && { timeoutMs }),
      ...(body !== undefined && { body }),
    });
  };
}

function bodyOf(request: ApiRequest): string | undefined {
  if (request.method === 'GET') return undefined;
  return request.json === undefined ? request.text : JSON.stringify(request.json);
}

/** The server's URL may have a path for a proxy, and a login in the parameters `u` and `p`. Both are kept. */
function requestUrl(server: URL, pathAndQuery: string): string {
  const [path, ...query] = pathAndQuery.split('?');

  const url = new URL(server);
  url.pathname = `${server.pathname.replace(/\/$/, '')}${basePath}${path}`;
  url.search = [server.search, query.join('?')].filter((part) => part !== '').join('&');
  return url.href;
}

const patientTimeoutMs = 15_000;
const retryPausesMs = [100, 500];
/** No retry begins later than this, so a request that times out is repeated only once. */
const retryLimitMs = 20_000;

/** Only reads are retried, because a change may have been made although its response was lost. */
function retryingTransport(server: URL, access: ApiAccess): Transport {
  const send = httpTransport(server, { timeoutMs: patientTimeoutMs, ...access });

  return async (request, options) => {
    const mayRetry = request.method === 'GET' && options.once !== true;
    const deadline = performance.now() + retryLimitMs;

    let response = await send(request, options);
    for (const pauseMs of retryPausesMs) {
      if (!mayRetry || !isTransientFailure(response) || performance.now() > deadline) break;

      await pause(pauseMs);
      response = await send(request, options);
    }

    return response.ok ? response : err(`cannot reach ${withoutCredentials(server)}: ${response.error}`);
  };
}

/** Repeats a read once after a transient error. It is for reads that don't go through a `retryingClient`. */
export async function readWithRetry<T>(read: () => Promise<ApiResult<T>>): Promise<ApiResult<T>> {
  const result = await read();
  if (result.ok || !isTransientError(result.error)) return result;

  await pause(retryPausesMs[0]);
  return read();
}

/** Whether the network, a proxy or an overload may have caused the error. It then says nothing about the route. */
export function isTransientError({ code, status }: ApiError): boolean {
  return code === 'unreachable' || (status !== null && isTransientStatus(status));
}

function isTransientFailure(response: Result<RawResponse, string>): boolean {
  return !response.ok || isTransientStatus(response.value.status);
}

function isTransientStatus(status: number): boolean {
  return status >= 500 || status === 408 || status === 429;
}
