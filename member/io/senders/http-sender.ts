/**
 * The member's outgoing HTTP requests: posts from handlers and `httpPost` nodes, and InfluxDB writes and queries.
 * Connections are kept alive and reused. Every request gets exactly one result. The request's login is masked in a
 * refusal's body and in a failure's reason.
 */
import { Agent as HttpAgent, request as httpRequest, type ClientRequest, type IncomingMessage } from 'node:http';
import { Agent as HttpsAgent, request as httpsRequest, type RequestOptions } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { urlToHttpOptions } from 'node:url';
import { errorText } from '../../base/errors/error-text.ts';
import { authoritiesOf, systemAuthorities } from './authorities.ts';
import { BlacklistError, type Blacklist } from './blacklist.ts';
import { followingRedirects } from './redirects.ts';
import { proxyFor, proxyHeaders, serverNameOf, TunnelAgent, type Proxy } from './proxy.ts';
import { proxyProblem, type Environment } from '../../base/network/proxy-rule.ts';
import { maskedLogins } from '../../base/secrets/find-secrets.ts';
import { hideSent } from '../../base/secrets/hide-sent.ts';

export interface OutgoingRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array;
  /** True if the body holds a key. It then follows no redirect to another server. */
  readonly isBodySecret?: boolean | undefined;
  /** Milliseconds. Null means no limit. */
  readonly timeoutMs: number | null;
  readonly tls?: ClientTls | undefined;
  /**
   * Receives the response body in chunks if the status is 200. The result's body is then empty. The next chunk is read
   * only after the returned promise has resolved.
   */
  readonly onBody?: (piece: string) => Promise<void> | undefined;
  /** How much of the response body is kept. The rest is read and dropped. Default: 16 MiB. */
  readonly keptBodyBytes?: number;
  /** Cancels the request, which then fails. */
  readonly signal?: AbortSignal;
}

/** The contents of certificate files, not their paths. */
export interface ClientTls {
  readonly isInsecure: boolean;
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

export type OutgoingOutcome =
  | {
      readonly kind: 'answer';
      readonly status: number;
      readonly body: string;
      readonly headers: Readonly<Record<string, string>>;
    }
  | {
      readonly kind: 'failed';
      readonly reason: string;
      /** `invalid`: the request could not be made. `timeout`: it was sent, and no response came in time. */
      readonly cause?: 'invalid' | 'timeout';
    };

export interface HttpSender {
  send(request: OutgoingRequest, done: (outcome: OutgoingOutcome) => void): void;
  /** Like `send`, but returns a promise. For callers that are not performance-critical. */
  exchange(request: OutgoingRequest): Promise<OutgoingOutcome>;
  /**
   * Resolves when no requests are in flight, including follow-up requests triggered by a response. Waits at most
   * `limitMs`.
   */
  drained(limitMs: number): Promise<void>;
  close(): void;
}

const keptTargets = 64;
const drainPollMs = 5;

/** Where a request is sent: to the server itself or to a proxy. */
interface Target extends RequestOptions {
  /** Headers for the proxy. Used for unencrypted requests, which the proxy forwards itself, without a tunnel. */
  readonly proxyHeaders: Readonly<Record<string, string>>;
  /** The proxy to tunnel through. Used for encrypted requests, which a proxy can't forward itself. */
  readonly tunnel: Proxy | null;
  /** True if the request goes to a proxy that forwards it. The request's TLS settings are not meant for the proxy. */
  readonly isForwarded: boolean;
}

/**
 * Creates a lookup from URL to `Target`. Recent results are cached, because handlers post to the same URLs repeatedly.
 * For an invalid URL, it returns an error message instead.
 */
function createTargets(environment: Environment, blacklist: Blacklist | null): (url: string) => Target | string {
  let kept = new Map<string, Target>();
  return (url) => {
    const known = kept.get(url);
    if (known !== undefined) return known;
    if (!URL.canParse(url)) return `parse ${maskedLogins(url)}: invalid URL`;
    const parsed = new URL(url);
    if (parsed.protocol !== 'http:' && parsed.protocol !== 'https:')
      return `unsupported protocol scheme ${JSON.stringify(parsed.protocol.slice(0, -1))}`;
    const { protocol, hostname, port, path, auth } = urlToHttpOptions(parsed);
    if (blacklist?.blocks(hostname ?? '') === true) return new BlacklistError(hostname ?? '').message;
    const proxy = proxyFor(parsed, environment);
    const problem = proxy === null ? undefined : proxyProblem(proxy.protocol);
    if (problem !== undefined) return problem;
    const target: Target =
      proxy !== null && protocol === 'http:'
        ? {
            protocol: proxy.protocol,
            hostname: proxy.hostname,
            servername: serverNameOf(proxy),
            port: proxy.port,
            auth,
            tunnel: null,
            isForwarded: true,
            path: `http://${parsed.host}${path ?? '/'}`,
            proxyHeaders: { Host: parsed.host, ...proxyHeaders(proxy) },
          }
        : {
            protocol,
            hostname,
            port,
            path,
            auth,
            proxyHeaders: {},
            tunnel: proxy,
            isForwarded: false,
            lookup: blacklist?.lookup,
          };
    if (kept.size === keptTargets) kept = new Map();
    kept.set(url, target);
    return target;
  };
}

/**
 * Builds the request options. Each property is listed explicitly to save memory: objects created with spread syntax
 * would linger in V8's old space (the rarely collected part of the heap) after the request has finished.
 */
function optionsOf(request: OutgoingRequest, target: Target, agent: HttpAgent): RequestOptions {
  const { body } = request;
  const headers: Record<string, string | number> = Object.fromEntries([
    ['User-Agent', 'Kapacitor'],
    ...Object.entries(target.proxyHeaders),
    ...Object.entries(request.headers).map(([name, value]) => [name, asUtf8(value)]),
    ['Content-Length', typeof body === 'string' ? Buffer.byteLength(body) : body.length],
  ]);
  const { protocol, hostname, port, path, auth, servername, lookup } = target;
  return { protocol, hostname, servername, port, path, auth, lookup, method: request.method, headers, agent };
}

const beyondAscii = /[^\0-\x7f]/;

/** Node takes a header's characters for bytes, and refuses those above 255. Kapacitor sends UTF-8. */
function asUtf8(value: string): string {
  return beyondAscii.test(value) ? Buffer.from(value).toString('latin1') : value;
}

/** Node would encode the headers once more, together with a body that is a string. */
function bodyOf({ headers, body }: OutgoingRequest): string | Uint8Array {
  return typeof body === 'string' && Object.values(headers).some((value) => beyondAscii.test(value))
    ? Buffer.from(body)
    : body;
}

const usualKeptBytes = 16 * 1024 * 1024;

/** Keeps one pool of connections for each combination of TLS settings and proxy. */
function createAgents(environment: Environment) {
  const plain = new HttpAgent({ keepAlive: true });
  const authorities = environment === process.env ? systemAuthorities : authoritiesOf(environment);
  const secure = new Map<string, HttpsAgent>();
  const newAgent = (tls: ClientTls | undefined, tunnel: Proxy | null, keepAlive: boolean): HttpsAgent => {
    const options = authorities.addedTo({
      keepAlive,
      rejectUnauthorized: tls?.isInsecure !== true,
      ca: tls?.ca,
      cert: tls?.cert,
      key: tls?.key,
    });
    if (tunnel === null) return new HttpsAgent(options);
    return new TunnelAgent(tunnel, options, authorities.addedTo({ rejectUnauthorized: true }));
  };
  const agentOf = (tls: ClientTls | undefined, { protocol, tunnel }: Target, isRetry: boolean): HttpAgent => {
    if (protocol === 'http:') return isRetry ? new HttpAgent() : plain;
    if (isRetry) return newAgent(tls, tunnel, false);
    const key = tls === undefined && tunnel === null ? '' : JSON.stringify([tls, tunnel]);
    let agent = secure.get(key);
    if (agent === undefined) {
      agent = newAgent(tls, tunnel, true);
      secure.set(key, agent);
    }
    return agent;
  };
  const close = (): void => {
    plain.destroy();
    for (const agent of secure.values()) agent.destroy();
  };
  return { agentOf, close };
}

/** Creates an HTTP sender that takes its proxy settings and the system's certificate authorities from `environment`. */
export function createHttpSender(
  environment: Environment = process.env,
  blacklist: Blacklist | null = null,
): HttpSender {
  const targetOf = createTargets(environment, blacklist);
  const { agentOf, close } = createAgents(environment);
  const send = (request: OutgoingRequest, done: (outcome: OutgoingOutcome) => void, isRetry = false): void => {
    const target = targetOf(request.url);
    if (typeof target === 'string') {
      queueMicrotask(() => done({ kind: 'failed', reason: target, cause: 'invalid' }));
      return;
    }
    let outgoing: ClientRequest;
    try {
      const options = optionsOf(
        request,
        target,
        agentOf(target.isForwarded ? undefined : request.tls, target, isRetry),
      );
      outgoing = target.protocol === 'http:' ? httpRequest(options) : httpsRequest(options);
    } catch (error) {
      // The runtime rejected a header, so the request was never sent.
      queueMicrotask(() => done({ kind: 'failed', reason: errorText(error), cause: 'invalid' }));
      return;
    }
    settle(outgoing, request, isRetry, done, () => send(request, done, true));
    outgoing.end(bodyOf(request));
  };

  const follow = followingRedirects(send);
  let openCount = 0;
  const isBusy = (): boolean => openCount > 0;
  const counted: HttpSender['send'] = (request, done) => {
    openCount++;
    follow(request, (outcome) => {
      openCount--;
      done(outcome);
    });
  };
  return {
    send: counted,
    exchange: (request) => new Promise((resolve) => counted(request, resolve)),
    async drained(limitMs) {
      const end = performance.now() + limitMs;
      // Wait one turn of the event loop, because a caller may react to a response by sending another request.
      await new Promise((resolve) => setImmediate(resolve));
      while (isBusy() && performance.now() < end) await sleep(drainPollMs);
    },
    close,
  };
}

function settle(
  outgoing: ClientRequest,
  request: OutgoingRequest,
  isRetry: boolean,
  done: (outcome: OutgoingOutcome) => void,
  retry: () => void,
): void {
  let isOver = false;
  let timer: NodeJS.Timeout | undefined;
  const finish = (outcome: OutgoingOutcome): void => {
    if (isOver) return;
    isOver = true;
    clearTimeout(timer);
    request.signal?.removeEventListener('abort', onAbort);
    done(withoutLogin(outcome, request, outgoing));
  };
  const giveUp = (why: string, mayHaveArrived = false): void => {
    const reason = `${shownRequest(request)}: ${why}`;
    finish(mayHaveArrived ? { kind: 'failed', reason, cause: 'timeout' } : { kind: 'failed', reason });
    // Don't pass an error to `destroy`. If the response is already complete, Node would emit the error on the socket,
    // which has no error listener.
    outgoing.destroy();
  };
  const onAbort = (): void => giveUp('the request was cancelled');
  request.signal?.addEventListener('abort', onAbort);
  if (request.timeoutMs !== null)
    timer = setTimeout(
      () => giveUp(`timeout of ${request.timeoutMs} ms exceeded`, outgoing.socket?.connecting === false),
      request.timeoutMs,
    );
  outgoing.on('error', (error: NodeJS.ErrnoException) => {
    // The server had already closed this reused connection, so it never saw the request. Retry on a new connection.
    // Another reused one could fail too, because servers close all idle connections at the same time.
    if (!isOver && !isRetry && outgoing.reusedSocket && (error.code === 'ECONNRESET' || error.code === 'EPIPE')) {
      isOver = true;
      clearTimeout(timer);
      retry();
      return;
    }
    const reason = `${shownRequest(request)}: ${error.message}`;
    finish(error instanceof BlacklistError ? { kind: 'failed', reason, cause: 'invalid' } : { kind: 'failed', reason });
  });
  outgoing.on('response', (response) => collect(response, request, finish));
}

/** `outgoing` also has the login for a proxy. */
function withoutLogin(outcome: OutgoingOutcome, request: OutgoingRequest, outgoing: ClientRequest): OutgoingOutcome {
  if (outcome.kind === 'answer' && outcome.status < 300) return outcome;

  const sent = { url: request.url, headers: [request.headers, outgoing.getHeaders()].flatMap(Object.entries) };
  if (outcome.kind === 'failed') return { ...outcome, reason: hideSent(outcome.reason, sent) };
  return { ...outcome, body: hideSent(outcome.body, sent) };
}

function collect(
  response: IncomingMessage,
  request: OutgoingRequest,
  finish: (outcome: OutgoingOutcome) => void,
): void {
  const chunks: Buffer[] = [];
  let size = 0;
  const { onBody, keptBodyBytes = usualKeptBytes } = request;
  if (onBody !== undefined && response.statusCode === 200) {
    response.setEncoding('utf8');
    response.on('data', (piece: string) => {
      const room = onBody(piece);
      if (room === undefined) return;
      response.pause();
      void room.then(() => response.resume());
    });
  } else
    response.on('data', (chunk: Buffer) => {
      if (size < keptBodyBytes) chunks.push(chunk.subarray(0, keptBodyBytes - size));
      size += chunk.length;
    });
  response.on('end', () => {
    const headers: Record<string, string> = {};
    for (const [name, value] of Object.entries(response.headers)) if (typeof value === 'string') headers[name] = value;
    finish({ kind: 'answer', status: response.statusCode ?? 0, body: Buffer.concat(chunks).toString('utf8'), headers });
  });
  response.on('error', (error) => finish({ kind: 'failed', reason: `${shownRequest(request)}: ${error.message}` }));
  response.on('aborted', () => finish({ kind: 'failed', reason: `${shownRequest(request)}: unexpected EOF` }));
}

/** Describes the request for error messages, which appear in logs and responses. */
function shownRequest({ method, url }: OutgoingRequest): string {
  return `${method} ${maskedLogins(url)}`;
}
