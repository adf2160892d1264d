/**
 * The lab's own alert receiver. Handlers post to `/t/<topic>`, or to any path with `?topic=<topic>`, and
 * `GET /deliveries` lists the deliveries, grouped by event.
 * Members also redirect alerts here that handlers would otherwise send to external services
 * (`member/handlers/inbox.ts`). The inbox listens only on loopback. It rejects requests from web pages, which it
 * recognizes by an `Origin` header or an unexpected `Host` header. Any local user may post to it, just as any user may
 * write to members. Only the lab's owner may read from it.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { isHandlerTest } from '../../../member/api/handler-test.ts';
import { ok, err, type Result } from '../../../member/base/errors/result.ts';
import { decodeText } from '../../../member/base/files/text-decoding.ts';
import type { InboxDelivery as EventDelivery } from '../../watch/alert-log.ts';
import type { InboxFault } from '../../contract/inbox-faults.ts';
import { isOwnCall } from '../access/own-call.ts';
import { isSameSecret } from '../access/secret.ts';
import { isInfluxPath, type WriteAddress } from '../data/write-address.ts';
import type { DeliveryStore } from './delivery-store.ts';
import { readAlert, shownDelivery } from './read-delivery.ts';

const bodyLimit = 4 * 1024 * 1024;
const keptEvents = 10_000;
/** Old events are forgotten in bulk, once there are this many. */
const trimAboveEvents = keptEvents * 1.2;
/** How long the inbox asks members to wait when it answers 429. */
const retryAfterSeconds = 3;

/** One event with all its deliveries, as `GET /deliveries` lists it. */
interface Received {
  readonly topic: string;
  readonly id: string;
  readonly time: string;
  readonly level: string;
  /**
   * One entry per delivery. If the alert was redirected to the inbox, `handler` is the kind of handler that would have
   * sent it. If the alert was posted directly to the inbox, `handler` is missing.
   */
  readonly by: { member: string | null; at: number; path: string; handler?: string }[];
}

export interface InboxOptions {
  readonly port: number;
  /** Answers InfluxDB's routes, which share this port. */
  readonly writes: WriteAddress;
  readonly onDelivery: (delivery: EventDelivery) => void;
  /** The fault that a request from this member ID meets. The ID is null if the sender does not give one. */
  readonly faultOf: (member: string | null) => InboxFault | null;
  /** Stores each request as it arrived. If null, requests are not stored. */
  readonly store: DeliveryStore | null;
  /**
   * The lab's secret. To read the inbox, a client must send this secret as its password, unless the operating system
   * confirms that the client runs as the lab's owner.
   */
  readonly secret: string;
}

export class Inbox {
  readonly url: string;
  private readonly server: Server;
  private readonly received = new Map<string, Received>();
  private readonly options: InboxOptions;
  private readonly host: string;
  private readonly credentials: string;
  private total = 0;

  private constructor(server: Server, options: InboxOptions) {
    this.server = server;
    this.options = options;
    const login = Buffer.from(`lab:${options.secret}`).toString('base64');
    this.credentials = `Basic ${login}`;
    this.host = `127.0.0.1:${options.port}`;
    this.url = `http://${this.host}`;
    server.on('request', (request: IncomingMessage, response: ServerResponse) => void this.serve(request, response));
  }

  static open(options: InboxOptions): Promise<Result<Inbox, string>> {
    const { port } = options;
    return new Promise((resolve) => {
      const server = createServer();
      server.once('error', (error) => resolve(err(`the inbox cannot listen on 127.0.0.1:${port}: ${error.message}`)));
      server.listen(port, '127.0.0.1', () => resolve(ok(new Inbox(server, options))));
    });
  }

  get count(): number {
    return this.total;
  }

  close(): Promise<void> {
    return new Promise((resolve) => {
      this.options.store?.close();
      this.server.close(() => resolve());
      this.server.closeAllConnections();
    });
  }

  private async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const at = Date.now();
    const [path = '', query] = (request.url ?? '').split('?');
    const namedTopic = request.method === 'POST' ? new URLSearchParams(query).get('topic') : null;
    if (namedTopic === null && isInfluxPath(path)) return this.options.writes.serve(request, response);

    const isOwnHost = [this.host, `localhost:${this.options.port}`].includes(request.headers.host ?? '');
    if (!isOwnHost || request.headers.origin !== undefined) {
      return answer(response, 403, { error: 'this inbox accepts no requests from web pages' });
    }

    if (namedTopic !== null) return this.receive(request, response, { at, path, topic: namedTopic });
    if (request.method === 'GET' && path === '/deliveries') return this.listDeliveries(request, response);

    // Accept and discard points redirected from httpPost nodes, so that their tasks keep running.
    if (request.method === 'POST' && path === '/posts') {
      request.resume();
      return answer(response, 200, {});
    }

    const topic = /^\/t\/(.+)$/.exec(path)?.[1];
    if (request.method !== 'POST' || topic === undefined)
      return answer(response, 404, { error: 'post alerts to /t/TOPIC; read them from /deliveries' });
    return this.receive(request, response, { at, path, topic: decoded(topic) });
  }

  private async listDeliveries(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const hasSecret = isSameSecret(request.headers.authorization ?? '', this.credentials);
    const isOwner = hasSecret || (await isOwnCall(request));
    if (!isOwner)
      return answer(response, 403, {
        error: "only the lab's owner may read its alerts; use the address that the lab shows",
      });

    return answer(response, 200, { deliveries: Array.from(this.received.values(), listed) });
  }

  private async receive(
    request: IncomingMessage,
    response: ServerResponse,
    arrival: Pick<EventDelivery, 'at' | 'path' | 'topic'>,
  ): Promise<void> {
    const sender = request.headers['x-kapacitor-member'];
    const member = typeof sender === 'string' ? sender : null;
    const fault = this.options.faultOf(member);
    if (fault !== null && fault.kind !== 'inbox-slow') return refuse(request, response, fault);

    const bytes = await readBody(request);
    if (bytes === null) return answer(response, 413, { error: `an alert may have at most ${bodyLimit} bytes` });

    const body = decodeText(bytes).text;
    const alert = readAlert(body);
    if (alert === null)
      return answer(response, 400, { error: 'an alert must be a JSON object with id, time and level' });

    const { event, time, level } = alert;
    const delivery = { event, time, level, member, ...arrival };
    const delayMs = fault?.delayMs ?? 0;
    const tookMs = Date.now() - arrival.at + delayMs;

    this.options.store?.add({
      ...shownDelivery(request, { body, alert, url: `${this.url}${arrival.path}` }, delivery),
      tookMs,
    });

    const handler = request.headers['x-kapacitor-handler'];
    const redirected = typeof handler === 'string' ? { handler } : {};
    // An alert that only tests a handler does not count as an event.
    if (!isHandlerTest(event)) this.keep(delivery, redirected);

    if (delayMs === 0) return answer(response, 200, {});

    // A slow inbox has the alert at once, but the member learns this only from the answer.
    const timer = setTimeout(() => answer(response, 200, {}), delayMs);
    response.once('close', () => clearTimeout(timer));
  }

  private keep(delivery: EventDelivery, redirected: { readonly handler?: string }): void {
    const { topic, event, time, level, member, at, path } = delivery;
    const key = JSON.stringify([topic, event, time, level]);
    const received = this.received.get(key) ?? { topic, id: event, time, level, by: [] };
    received.by.push({ member, at, path, ...redirected });
    this.received.set(key, received);
    this.total++;
    if (this.received.size > trimAboveEvents) this.forgetOldest();
    this.options.onDelivery(delivery);
  }

  /**
   * Deletes the oldest entries in bulk. Deleting one per delivery would be slow, because each new loop over a Map first
   * has to skip the entries already deleted from its front.
   */
  private forgetOldest(): void {
    for (const key of this.received.keys()) {
      if (this.received.size <= keptEvents) return;
      this.received.delete(key);
    }
  }
}

/** An inbox that is down keeps listening and resets the connection, because it may be down for only one member. */
function refuse(request: IncomingMessage, response: ServerResponse, { kind }: InboxFault): void {
  if (kind === 'inbox-down') return void request.socket.resetAndDestroy();
  if (kind === 'inbox-503') return answer(response, 503, { error: 'the inbox is unavailable' });
  answer(response.setHeader('Retry-After', retryAfterSeconds), 429, { error: 'too many requests' });
}

function listed(event: Received): object {
  const by = event.by.map((delivery) => ({ ...delivery, at: new Date(delivery.at).toISOString() }));
  return { ...event, by, count: by.length };
}

function answer(response: ServerResponse, status: number, body: unknown): void {
  // Without a call to `writeHead`, Node sends a Content-Length header. That is cheaper for both sides than chunked
  // encoding.
  response.statusCode = status;
  response.setHeader('Content-Type', 'application/json; charset=utf-8').end(`${JSON.stringify(body)}\n`);
}

/** Null if the body is too long. */
function readBody(request: IncomingMessage): Promise<Buffer | null> {
  const chunks: Buffer[] = [];
  let size = 0;
  return new Promise((resolve) => {
    request.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size > bodyLimit) resolve(null);
      else chunks.push(chunk);
    });
    request.on('end', () => resolve(Buffer.concat(chunks)));
  });
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
