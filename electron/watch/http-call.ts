/**
 * The host's HTTP client. It sends one request with a timeout. Failures are returned, not thrown. The request's login is
 * masked in the body of a refusal.
 */
import { type Agent, type ClientRequest, type IncomingHttpHeaders, type IncomingMessage, request } from 'node:http';
import { request as secureRequest } from 'node:https';
import type { Socket } from 'node:net';
import { gunzip } from 'node:zlib';
import { labAgent } from '../../member/base/rules/kept-versions.ts';
import { errorText } from '../../member/base/errors/error-text.ts';
import { hideSent, type SentRequest } from '../../member/base/secrets/hide-sent.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { systemAuthorities } from './authorities.ts';

export interface HttpAnswer {
  readonly status: number;
  readonly body: string;
  readonly headers: IncomingHttpHeaders;
  /** The size of the body as it was sent, which is less if it was compressed. */
  readonly sentBytes: number;
}

/** Connection and authentication options that a URL can't express. */
export interface Access {
  readonly agent?: Agent;
  readonly headers?: Readonly<Record<string, string>>;
  /** Whether to ask for compressed responses. Long lists shrink to a twentieth. */
  readonly isCompressed?: boolean;
}

/** The options of one request. It is a GET with a timeout of 5 s, unless they say otherwise. */
export interface HttpCall extends Access {
  readonly method?: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly body?: string;
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
  /** If true, the server's TLS certificate is not verified. */
  readonly skipVerify?: boolean;
  /** Gets the request's socket, to watch how far it gets. */
  readonly onSocket?: (socket: Socket) => void;
}

const largestBodyBytes = 256 << 20;

/** Resolves with the response, whatever its status. Returns an error only if there was no response. */
export async function httpCall(url: string, call: HttpCall = {}): Promise<Result<HttpAnswer, string>> {
  const answer = await httpExchange(url, call);
  return answer.ok ? answer : err(describeError(answer.error));
}

/** Like `httpCall`, with the system's own error. */
export function httpExchange(url: string, call: HttpCall): Promise<Result<HttpAnswer, Error>> {
  const timeoutMs = call.timeoutMs ?? 5_000;

  const exchange = new Promise<Result<HttpAnswer, Error>>((resolve) => {
    const outgoing = openRequest(url, call, (response) => {
      const chunks: Buffer[] = [];
      response.on('data', (chunk: Buffer) => chunks.push(chunk));
      response.on('end', () => {
        clearTimeout(timer);
        resolve(decodeAnswer(response, Buffer.concat(chunks), { url, headers: Object.entries(outgoing.getHeaders()) }));
      });
      response.on('error', (error) => resolve(err(error)));
    });

    const timer = setTimeout(() => outgoing.destroy(new Error(`no response within ${timeoutMs / 1_000} s`)), timeoutMs);
    outgoing.on('error', (error) => {
      clearTimeout(timer);
      resolve(err(error));
    });
    if (call.onSocket !== undefined) outgoing.once('socket', call.onSocket);
    outgoing.end(call.body);
  });

  // Node throws at once if it can't use a client key or a header.
  return exchange.catch((error: unknown) => err(error instanceof Error ? error : new Error(errorText(error))));
}

/** Starts a request whose response is read as it comes. The caller must end the request, and handle its errors. */
export function openRequest(url: string, call: HttpCall, answer: (response: IncomingMessage) => void): ClientRequest {
  const { agent } = call;
  const isSecure = url.startsWith('https:');
  const tls = { rejectUnauthorized: call.skipVerify !== true };

  const options = {
    method: call.method ?? 'GET',
    agent,
    signal: call.signal,
    // An agent has its own certificates.
    ...(isSecure && agent === undefined ? systemAuthorities.addedTo(tls) : tls),
    headers: {
      // A member notes it in the versions of a task.
      ...(call.body === undefined ? {} : { 'User-Agent': labAgent }),
      ...call.headers,
      ...(call.isCompressed === true ? { 'Accept-Encoding': 'gzip' } : {}),
      ...(call.body === undefined ? {} : { 'Content-Length': Buffer.byteLength(call.body) }),
    },
  };

  const send = isSecure ? secureRequest : request;
  return send(url, options, answer);
}

function decodeAnswer(
  { statusCode = 0, headers }: IncomingMessage,
  sent: Buffer,
  asked: SentRequest,
): Promise<Result<HttpAnswer, Error>> {
  const answer = (bytes: Buffer) => {
    const body = statusCode < 300 ? bytes.toString() : hideSent(bytes.toString(), asked);
    return ok({ status: statusCode, body, headers, sentBytes: sent.length });
  };

  if (headers['content-encoding'] !== 'gzip' || sent.length === 0) return Promise.resolve(answer(sent));
  return new Promise((resolve) =>
    gunzip(sent, { maxOutputLength: largestBodyBytes }, (error, body) => {
      if (error === null) resolve(answer(body));
      else resolve(err(new Error(`the response can't be decompressed: ${error.message}`)));
    }),
  );
}

/** If a host name resolves to several addresses, the failure is an AggregateError, which has no message of its own. */
export function describeError(error: Error): string {
  if (!(error instanceof AggregateError)) return error.message;
  return error.errors.map(errorText).join('; ');
}

/** Returns the JSON response, or the server's own error message if it sent one. */
export async function jsonCall(
  url: string,
  call: HttpCall & { readonly json?: unknown } = {},
): Promise<Result<unknown, string>> {
  const answer = await httpCall(url, call.json === undefined ? call : { ...call, body: JSON.stringify(call.json) });
  return answer.ok ? jsonOf(answer.value) : answer;
}

/** The JSON from a successful response, or the server's error message. */
export function jsonOf({ status, body }: HttpAnswer): Result<unknown, string> {
  const parsed = parseBody(body);
  if (status >= 200 && status < 300) return ok(parsed);

  const fallback = body.trim().slice(0, 500) || `HTTP status ${status}`;
  return err(statedError(parsed) ?? fallback);
}

function parseBody(text: string): unknown {
  try {
    return text === '' ? null : JSON.parse(text);
  } catch {
    return null;
  }
}

function statedError(body: unknown): string | null {
  if (typeof body !== 'object' || body === null || !('error' in body)) return null;
  return typeof body.error === 'string' ? body.error : null;
}
