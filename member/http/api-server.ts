/**
 * The member's HTTP API on `node:http`. Every request goes through these steps (http-api.md#every-request): clean the
 * path, check the caller's computer (rule D27), check Host and Origin (rule D26), handle CORS and OPTIONS, check
 * credentials, find the route, read the body, respond, write the record of changes and the access log.
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerOptions, type ServerResponse } from 'node:http';
import { createServer as createSecureServer, type Server as SecureServer } from 'node:https';
import { Socket, type AddressInfo } from 'node:net';
import { errorText } from '../base/errors/error-text.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import type { Warning } from '../health/warnings/warning.ts';
import type { AuditLog } from '../io/log/audit-log.ts';
import { localTime } from '../io/log/log-text.ts';
import type { Logger } from '../io/log/log.ts';
import { cleanPath, decodePath } from '../io/network/clean-path.ts';
import { ClientLimits, endUnread } from './client-limits.ts';
import { FailedHandshakes } from './failed-handshakes.ts';
import type { HttpsCertificate } from './https-certificate.ts';
import { nameForLog } from '../io/logins/credentials.ts';
import { compact, failure, type Exchange, type PlainReply } from './exchange.ts';
import { refusal, type OriginSettings } from './origin-check.ts';
import { listenFailure, type ListenAddress } from '../io/network/listen-address.ts';
import { splitConnections, type LaneSplitter } from './lane-splitter.ts';
import { isLocalCaller } from './local-caller.ts';
import { ownerChallenge, ownerRefusal, type OwnerGate } from './owner-gate.ts';
import type { OnCallPage } from './page/page.ts';
import { parseQuery, withoutPassword } from '../io/network/query.ts';
import { writePaths } from '../io/network/write-target.ts';
import type { Statistic } from '../io/metrics/statistics.ts';
import { BodyError, readBody } from './read-body.ts';
import { RefusedWriters } from './refused-writers.ts';
import { isRecorded, RequestRecord } from './request-record.ts';
import type { Route, Router } from './router.ts';
import { laterWriteError } from './routes/later-writes.ts';
import { jsonType, send } from './send-reply.ts';
import { isCleanTopicPath } from './topic-paths.ts';
import type { FastWrite } from './write-lane.ts';
import type { Admission } from '../services/users/admission.ts';
import {
  areaOf,
  maySeeSecrets,
  refusalOf,
  seesDigests,
  type Refusal,
  type User,
} from '../services/users/permissions.ts';
import { withoutSecrets } from '../services/users/without-secrets.ts';
import { basePath, previewPath } from '../api/paths.ts';

export interface ApiServerOptions {
  /**
   * Returns the router. It is looked up for each request, because the routes are created after the port has been bound.
   */
  readonly router: () => Router;
  /** Returns undefined if the on-call page is off. */
  readonly page?: () => OnCallPage | undefined;
  /** Resolves when the member is ready. The port is bound before that, so earlier requests must wait. */
  readonly ready: Promise<void>;
  readonly version: string;
  readonly logger: Logger;
  readonly audit?: AuditLog;
  readonly now: () => number;
  readonly isAccessLogged: boolean;
  /**
   * Whether the member is in a cluster. If so, successful writes and monitoring calls are not logged, because InfluxDB
   * and monitoring tools constantly send them to every member.
   */
  readonly isInCluster?: () => boolean;
  /** Authorizes requests. If omitted, no credentials are required. */
  readonly admit?: Admission;
  /** If set, the member is in protected mode: other computers get this error, except on the routes for everybody. */
  readonly refusalForOthers?: string;
  readonly isPprofEnabled: boolean;
  /** Returns undefined while the member is starting. If this option is omitted, the fast path is disabled. */
  readonly fastWrite?: () => FastWrite | undefined;
  readonly origins: OriginSettings;
  /**
   * If set, only the OS user who runs the member can use the whole API. Other users can call only the public routes.
   */
  readonly ownerGate?: OwnerGate;
  /** How long a request or response may go without progress. Default: 30 s. */
  readonly patienceMs?: number;
  /** If omitted, the server speaks plain HTTP. */
  readonly certificate?: HttpsCertificate;
}

export interface ApiServer {
  readonly address: { readonly host: string; readonly port: number };
  /**
   * Stops accepting connections and waits up to the limit for in-flight requests. Then closes whatever is still open,
   * such as log sessions and streams.
   */
  close(limitMs: number): Promise<void>;
  warnings(): readonly Warning[];
  statistic(): Statistic;
  /** When the certificate in use expires. Undefined without HTTPS. */
  certificateExpiresMs(): number | undefined;
}

const corsHeaders = [
  'Access-Control-Allow-Methods',
  'DELETE, GET, OPTIONS, POST, PATCH',
  'Access-Control-Allow-Headers',
  'Accept, Accept-Encoding, Authorization, Content-Length, Content-Type, X-CSRF-Token, X-HTTP-Method-Override',
];
/** Node's 16 kB are too few for a long ID in the path, and for the cookies of a single sign-on. */
const maxHeaderSize = 128 * 1024;
/** A whole fleet connects after a restart, and Node's 511 are too few. The system lowers this to its own limit. */
const backlog = 65_535;

export async function openApiServer(
  address: ListenAddress,
  options: ApiServerOptions,
): Promise<Result<ApiServer, string>> {
  let isReady = false;
  const streams = new Set<ServerResponse>();
  const limits = new ClientLimits(options.patienceMs);
  const refusedWriters = new RefusedWriters(options.logger);
  void options.ready.then(() => {
    isReady = true;
  });
  const listener = (request: IncomingMessage, response: ServerResponse): void => {
    const record = new RequestRecord(options.audit, request.socket.remoteAddress ?? '', (name) =>
      headerOf(request, name),
    );
    const served = (): Promise<void> => serve(request, response, record, { streams, limits, refusedWriters, options });
    (isReady ? served() : options.ready.then(served)).then(
      () => record.finish(response.statusCode),
      (error: unknown) => {
        record.finish(error instanceof BodyError ? error.status : 500);
        return answerFailure(error, request, response, options);
      },
    );
  };
  const { patienceMs } = limits;
  // As in 1.5.4, idle connections stay open, and long uploads and log sessions are not interrupted.
  const timeouts = { keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: patienceMs };
  const serverOptions: ServerOptions = { ...timeouts, connectionsCheckingInterval: patienceMs, maxHeaderSize };
  const { certificate } = options;
  const server =
    certificate === undefined
      ? createServer(serverOptions, listener)
      : withRenewals(
          createSecureServer({ ...serverOptions, ...certificate.tlsOptions }, listener),
          certificate,
          options.now,
        );
  const handshakes = new FailedHandshakes();
  server.on('tlsClientError', (error: Error) => handshakes.note(error, options.now()));
  server.timeout = patienceMs;
  server.on('timeout', endUnread);
  server.on('clientError', (_error, socket) => {
    if (socket.writable)
      socket.write(
        'HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n400 Bad Request',
      );
    // Destroy the socket, so that a client can't keep the connection alive by leaving its end open.
    if (socket instanceof Socket) socket.destroySoon();
    else socket.destroy();
  });

  const lane = openLane(server, options, limits, () => isReady);
  try {
    await once(server.listen(address.port, address.host === '' ? undefined : address.host, backlog), 'listening');
  } catch (error) {
    return err(listenFailure(error as NodeJS.ErrnoException, 'tcp', address));
  }
  const bound = server.address() as AddressInfo;
  return ok({
    address: { host: bound.address, port: bound.port },
    warnings: () => [certificate, handshakes, refusedWriters].flatMap((part) => part?.warnings(options.now()) ?? []),
    statistic: () => refusedWriters.statistic(),
    certificateExpiresMs: () => certificate?.expiresMs,
    close(limitMs) {
      lane?.close();
      return closeServer(server, streams, limitMs);
    },
  });
}

/** Watching the files would miss the links that certbot and Kubernetes swap, so they are polled. */
const renewalPollMs = 5_000;

/** Connections that are open keep the old certificate. */
function withRenewals(server: SecureServer, certificate: HttpsCertificate, now: () => number): SecureServer {
  return server.once('listening', () => {
    const poll = setInterval(() => {
      if (certificate.renew(now())) server.setSecureContext(certificate.tlsOptions);
    }, renewalPollMs);
    server.once('close', () => clearInterval(poll));
  });
}

/**
 * Sets up the fast path for writes. It stays disabled if the server uses TLS, writes an access log or requires
 * credentials.
 */
function openLane(
  server: Server,
  options: ApiServerOptions,
  limits: ClientLimits,
  isReady: () => boolean,
): LaneSplitter | undefined {
  const { fastWrite, certificate } = options;
  if (fastWrite === undefined || options.isAccessLogged || options.admit !== undefined || certificate !== undefined)
    return undefined;
  return splitConnections(server, {
    limits,
    // The fast path can skip the Host and Origin checks. Writes are allowed for any Host, and a request with an Origin
    // header never takes the fast path.
    take: (queryText, body) => {
      const write = isReady() ? fastWrite() : undefined;
      return write === undefined ? 'declined' : write(parseQuery(queryText), body);
    },
    answer: createLaneAnswer(options),
  });
}

/** The first number with nine digits. */
const firstAnswerNumber = 100_000_000;

/**
 * Returns a function that builds a fast-path response. Most of the text is rebuilt only once a second, when its `Date`
 * header changes. A counter supplies the last nine digits of the request ID, because a new UUID costs much more.
 */
function createLaneAnswer({ version, now }: ApiServerOptions): () => string {
  let second = -1;
  let number = firstAnswerNumber;
  let start = '';
  let end = '';
  return () => {
    const current = Math.floor(now() / 1000);
    if (current !== second) {
      second = current;
      number = firstAnswerNumber;
      const date = new Date(current * 1000).toUTCString();
      start = `HTTP/1.1 204 No Content\r\nRequest-Id: ${randomUUID().slice(0, -9)}`;
      end =
        `\r\nX-Kapacitor-Version: ${version}\r\nContent-Type: ${jsonType}\r\nDate: ${date}\r\n` +
        'Connection: keep-alive\r\n\r\n';
    }
    return `${start}${number++}${end}`;
  };
}

/**
 * Responds to a request that threw an exception. An unreadable body is a client error. Any other exception is a server
 * error and is logged.
 */
async function answerFailure(
  error: unknown,
  request: IncomingMessage,
  response: ServerResponse,
  options: ApiServerOptions,
): Promise<void> {
  const isClients = error instanceof BodyError;
  if (!isClients)
    options.logger.error('request failed', ['uri', withoutPassword(request.url ?? '')], ['err', errorText(error)]);
  if (response.headersSent || response.destroyed) response.destroy();
  else {
    // Close the connection instead of waiting for the rest of a body that is not needed.
    if (!request.complete) response.shouldKeepAlive = false;
    await send(response, [], failure(isClients ? error.status : 500, errorText(error)));
  }
}

/** How often to check for idle connections while the server closes. */
const idlePollMs = 10;

function closeServer(server: Server, streams: ReadonlySet<ServerResponse>, limitMs: number): Promise<void> {
  return new Promise((resolve) => {
    const cut = setTimeout(() => server.closeAllConnections(), limitMs);
    const poll = setInterval(() => server.closeIdleConnections(), idlePollMs);
    server.close(() => {
      clearTimeout(cut);
      clearInterval(poll);
      resolve();
    });
    // Log sessions and observation streams never end on their own.
    for (const response of streams) response.end();
    server.closeIdleConnections();
  });
}

/** State shared by all requests to one server. */
interface Serving {
  /** Streaming responses, which must be ended when the server closes. */
  readonly streams: Set<ServerResponse>;
  readonly limits: ClientLimits;
  readonly refusedWriters: RefusedWriters;
  readonly options: ApiServerOptions;
}

/** A request's parsed first line, and the response headers that have been collected so far. */
interface Call extends Pick<Exchange, 'method' | 'path' | 'uri' | 'query'> {
  readonly requestId: string;
  readonly headers: string[];
  readonly record: RequestRecord;
}

async function serve(
  request: IncomingMessage,
  response: ServerResponse,
  record: RequestRecord,
  serving: Serving,
): Promise<void> {
  const { options } = serving;
  const { url: uri = '/', method = 'GET' } = request;
  const mark = uri.indexOf('?');
  const sent = mark < 0 ? uri : uri.slice(0, mark);
  const rawPath = decodePath(sent);
  const queryText = mark < 0 ? '' : uri.slice(mark + 1);
  const path = isCleanTopicPath(sent) ? rawPath : cleanPath(rawPath);
  if (path !== rawPath) return redirect(request, response, encodeURI(path) + (mark < 0 ? '' : `?${queryText}`));
  const requestId = randomUUID();
  const headers = ['Request-Id', requestId];
  const call: Call = { method, path, uri, query: parseQuery(queryText), requestId, headers, record };
  if (options.isAccessLogged) logWhenDone(request, response, call, options);
  const page = options.page?.();
  const inPage = page?.pathOf(path);
  if (page && inPage !== undefined) return answerPage(page, request, response, { ...call, path: inPage }, serving);

  const found = findRoute(options.router(), method, path);
  if (found.route !== undefined && isRecorded(found.route)) record.setAction(`${method} ${found.path}`);
  const { host, origin, 'sec-fetch-site': site } = request.headers;
  const isOutsider = options.refusalForOthers !== undefined && (await isOutside(request, options.ownerGate));
  const isShutOut = isOutsider && found.route?.isForEverybody !== true;
  const arrival = { path, host, origin, site: typeof site === 'string' ? site : undefined };
  const refused = isShutOut ? options.refusalForOthers : refusal(options.origins, arrival);
  if (refused !== undefined) {
    request.resume();
    return send(response, [...headers, 'X-Kapacitor-Version', options.version], failure(403, refused));
  }
  if (origin !== undefined) headers.push('Access-Control-Allow-Origin', origin, ...corsHeaders);
  if (method === 'OPTIONS') {
    request.resume();
    response.writeHead(200, [...headers, 'Content-Length', '0']).end();
    return;
  }
  // 1.5.4 handles a fallback from `/v1preview` as a second request, and so sends the version header twice.
  if (found.path !== path) headers.push('X-Kapacitor-Version', options.version);
  await answer(request, response, { ...call, ...found, isOutsider }, serving);
}

/** The owner's secret counts as a login, and the gate has its own answer for all who are not the owner. */
async function isOutside(request: IncomingMessage, gate: OwnerGate | undefined): Promise<boolean> {
  if (isLocalCaller(request)) return false;
  return gate === undefined || (!gate.hasSecret(request) && (await gate.isOwner(request)));
}

interface Found {
  readonly path: string;
  readonly route: Route | undefined;
}

/** A `/v1preview` path without a route of its own falls back to its `/v1` route. */
function findRoute(router: Router, method: string, path: string): Found {
  const route = router.find(method, path);
  if (route !== undefined || !path.startsWith(`${previewPath}/`)) return { path, route };
  return findRoute(router, method, basePath + path.slice(previewPath.length));
}

/** The page has its own checks of logins and origins (rule D44), and shares none of them with the API. */
async function answerPage(
  page: OnCallPage,
  request: IncomingMessage,
  response: ServerResponse,
  call: Call,
  { options: { ownerGate, origins }, limits }: Serving,
): Promise<void> {
  const isOwner = await ownerGate?.isOwner(request);
  const owner = ownerGate?.hasSecret(request) === true ? 'knows-secret' : 'owner';
  const { status, headers, html } = await page.answer({
    ...call,
    remoteAddress: request.socket.remoteAddress ?? '',
    hosts: origins.hosts,
    caller: isOwner === undefined ? 'unchecked' : isOwner ? owner : 'stranger',
    header: (name) => headerOf(request, name),
    body: (limitBytes) => readBody(request, limits, limitBytes),
  });
  request.resume();
  const reply = { kind: 'text', status, text: html, contentType: 'text/html; charset=utf-8' } as const;
  await send(response, [...call.headers, ...headers], reply, { limits });
}

function hostOf({ socket }: IncomingMessage): string {
  return (socket.remoteAddress ?? '').replace(/^::ffff:/, '');
}

function headerOf({ headers }: IncomingMessage, name: string): string | undefined {
  const value = headers[name];
  return Array.isArray(value) ? value.join(', ') : value;
}

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  call: Call & Found & { readonly isOutsider: boolean },
  serving: Serving,
): Promise<void> {
  const { method, path, route, uri, query, headers, record } = call;
  const { options } = serving;
  headers.push('X-Kapacitor-Version', options.version);
  if (route?.isForEverybody !== true && (await options.ownerGate?.isOwner(request)) === false) {
    request.resume();
    return send(response, [...headers, ...ownerChallenge], failure(401, ownerRefusal));
  }
  const isGzipped = route?.isPlain !== true && request.headers['accept-encoding']?.includes('gzip') === true;
  const isOpen = route?.needsNoLogin === true || (route?.isDebug === true && options.isPprofEnabled);
  let user: User | undefined;
  // A request that carries the secret from `[http] owner-secret` needs no login and has every permission. Otherwise, a
  // lab's own calls would fail on members that have user accounts.
  if (options.admit !== undefined && !isOpen && options.ownerGate?.hasSecret(request) !== true) {
    const admitted = await options.admit({ method, path, query, authorization: request.headers.authorization });
    if (!admitted.ok) {
      if (admitted.error.login !== undefined) record.setUser(admitted.error.login);
      if (method === 'POST' && writePaths.has(path))
        serving.refusedWriters.note(admitted.error, hostOf(request), options.now());
      request.resume();
      return send(response, headers, refusedReply(admitted.error, path), { isGzipped });
    }
    user = admitted.value;
    record.setUser(user.name);
  }
  const hidesSecrets = call.isOutsider || (user !== undefined && !maySeeSecrets(user));
  const showsDigests = user !== undefined && seesDigests(user);
  if (route === undefined) {
    request.resume();
    return send(response, headers, failure(404, 'Not Found'), { isGzipped });
  }
  record.admitted(query);
  const handled = route.handle({
    method,
    path,
    uri,
    query,
    hidesSecrets,
    showsDigests,
    login: user?.name,
    mayPost: (place) => user === undefined || refusalOf(user, 'POST', basePath + place, '') === null,
    hasLeft: () => request.socket.destroyed || request.socket.readableEnded,
    connection: request.socket,
    header: (name) => headerOf(request, name),
    body: (limitBytes) => readBody(request, serving.limits, limitBytes).then((body) => record.noteBody(body)),
  });
  const reply = handled instanceof Promise ? await handled : handled;
  if (!request.complete) request.resume();
  record.noteReply(reply);
  if (reply.kind === 'stream') {
    // A download that is broken off may still have given away most of its content.
    record.finish(200);
    for (let i = 0; i < headers.length; i += 2) response.setHeader(headers[i] ?? '', headers[i + 1] ?? '');
    serving.streams.add(response);
    return reply.write(response).finally(() => serving.streams.delete(response));
  }
  const isCleaned = hidesSecrets && reply.kind === 'json' && reply.status === 200 && areaOf(path) === 'api';
  const shown = isCleaned ? { ...reply, value: withoutSecrets(reply.value, showsDigests) } : reply;
  await send(response, headers, shown, { isGzipped, limits: serving.limits });
}

function refusedReply({ status, message, isPlainText }: Refusal, path: string): PlainReply {
  const later = laterWriteError(path, status, message);
  if (later !== undefined) return later;
  if (isPlainText === true) return { kind: 'text', status, text: `${message}\n` };
  return compact({ error: message }, status);
}

async function redirect(request: IncomingMessage, response: ServerResponse, location: string): Promise<void> {
  request.resume();
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    response.writeHead(301, ['Location', location, 'Content-Length', '0']).end();
    return;
  }
  const text = `<a href="${location.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&#34;')}">Moved Permanently</a>.\n\n`;
  await send(response, ['Location', location], {
    kind: 'text',
    status: 301,
    text,
    contentType: 'text/html; charset=utf-8',
  });
}

/** Logs one info line per request after the response has been sent. Passwords in the query are masked. */
function logWhenDone(request: IncomingMessage, response: ServerResponse, call: Call, options: ApiServerOptions): void {
  const { logger, isInCluster } = options;
  const [startedAt, monotonicStart] = [options.now(), performance.now()];
  const isRoutine = (): boolean => options.router().find(call.method, call.path)?.isForEverybody === true;
  const host = hostOf(request);
  response.once('close', () => {
    if (!logger.isHeard('info')) return;
    if (response.statusCode < 300 && isInCluster?.() === true && isRoutine()) return;
    logger.info(
      'http request',
      ['host', host],
      ['username', nameForLog(request.headers.authorization, call.query)],
      ['start', localTime(startedAt)],
      ['method', call.method],
      ['uri', withoutPassword(call.uri)],
      ['protocol', `HTTP/${request.httpVersion}`],
      ['status', response.statusCode],
      ['referer', withoutPassword(request.headers.referer ?? '-')],
      ['user-agent', request.headers['user-agent'] ?? '-'],
      ['request-id', call.requestId],
      ['duration', { durationNs: BigInt(Math.round((performance.now() - monotonicStart) * 1_000_000)) }],
    );
  });
}
