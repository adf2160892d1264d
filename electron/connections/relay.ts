/**
 * Lets a command-line program reach a connection's members without learning the login, the certificates or the tunnel.
 * The relay listens on loopback, and has a password of its own. It streams what is read, and hands each change to its
 * owner, who decides whether to send it.
 *
 * This is what an attacker may try, and what stops it:
 *
 * - Use a terminal's relay as another user, or from a web page: it is on loopback, refuses browsers, and ends with its
 *   terminal. Its random password is in that shell's `KAPACITOR_URL`; `curl "$KAPACITOR_URL/…"` shows it in the process
 *   list. See `relay.test.ts`.
 * - Get around read-only, or reach another server, through the relay: each change takes the same call as the window's
 *   own. The relay knows only the connection's members. See `remote-terminal.spec.ts`.
 * - Read a password that `kapacitorctl user` sends to the other members: those calls take the relay too, and so the
 *   connection's TLS and tunnel. See `admin-week.spec.ts`.
 */
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createInterface } from 'node:readline';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { basePath, previewPath } from '../../member/api/paths.ts';
import { commandHeader, originalHeader, relayedPath } from '../../member/api/relay.ts';
import { errorText } from '../../member/base/errors/error-text.ts';
import type { Result } from '../../member/base/errors/result.ts';
import { sizeLimits } from '../../member/base/files/size-limits.ts';
import type { MemberEndpoint } from '../watch/member-endpoint.ts';

/** A request other than GET, which the relay's owner may send or refuse. */
export interface RelayedChange {
  readonly member: string;
  readonly method: string;
  /** Relative to `/kapacitor/v1`. */
  readonly path: string;
  readonly body: string | null;
  /** The command line that has sent it. Null unless the program is one of ours. */
  readonly command: { readonly id: string; readonly line: string } | null;
  /** Aborted when the program has stopped waiting. */
  readonly signal: AbortSignal;
}

export interface RelayAnswer {
  readonly status: number;
  readonly body: string;
}

/** What a relay needs from its owner. */
export interface RelayTargets {
  /** The member at `host:port`, or the relay's own if the request names none. */
  readonly memberAt: (
    address: string | null,
  ) => Result<{ name: string; endpoint: MemberEndpoint; isOurs: boolean }, string>;
  readonly change: (change: RelayedChange) => Promise<RelayAnswer>;
}

export interface Relay {
  /** The address to give to the program. It includes the relay's password. */
  readonly url: string;
  /** Ends all reads, because an original may hold a lock until its answer has been read. Changes go on. */
  readonly suspend: () => void;
  readonly close: () => void;
}

/** Well below the 20 s after which `kapacitorctl user` gives a silent member up. */
const stillWaitingMs = 5_000;
/** How much of a log may wait for a program that has stopped reading, as `less` does. */
const logBacklogBytes = 1 << 20;
const namedCommand = z.tuple([z.string(), z.string()]).transform(([id, line]) => ({ id, line }));

/** An error in the form of Kapacitor's API. */
export const refusal = (status: number, error: string): RelayAnswer => ({ status, body: JSON.stringify({ error }) });

/** Starts a relay on a free port. */
export async function openRelay(targets: RelayTargets): Promise<Relay> {
  const login = `lab:${randomBytes(24).toString('hex')}`;
  const reads = new Set<AbortController>();

  const server = createServer((request, response) => {
    if (!isAuthorized(request, login))
      return respond(response, refusal(401, 'this relay serves only its own terminal'));

    const stop = new AbortController();
    if (request.method === 'GET') reads.add(stop);
    response.once('close', () => {
      reads.delete(stop);
      stop.abort();
    });

    relay(request, response, targets, stop.signal).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else respond(response, refusal(502, errorText(error)));
    });
  });

  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://${login}@127.0.0.1:${port}`,
    suspend: () => reads.forEach((stop) => stop.abort(new Error('this computer went to sleep'))),
    close: () => server.close().closeAllConnections(),
  };
}

/**
 * Whether a request has the relay's password, and is not from a browser. A browser would remember the password after
 * one visit, and then send it for any page.
 */
function isAuthorized({ headers }: IncomingMessage, login: string): boolean {
  const digest = (text = ''): Buffer => createHash('sha256').update(text).digest();
  const isBrowser = 'origin' in headers || 'sec-fetch-site' in headers;
  return !isBrowser && timingSafeEqual(digest(headers.authorization), digest(`Basic ${btoa(login)}`));
}

async function relay(
  request: IncomingMessage,
  response: ServerResponse,
  targets: RelayTargets,
  signal: AbortSignal,
): Promise<void> {
  const { pathname, search, searchParams } = new URL(request.url ?? '', 'http://relay');
  const { address, path } = relayedPath(pathname);
  const member = targets.memberAt(address);
  if (!member.ok) return respond(response, refusal(502, member.error));
  if (searchParams.has('p')) return respond(response, refusal(400, "leave the password out: the connection's is used"));

  if (!member.value.isOurs) response.setHeader(originalHeader, 'true');
  if (request.method === 'GET') return relayRead(member.value.endpoint, `${path}${search}`, response, signal);
  if (!path.startsWith(`${basePath}/`)) return respond(response, refusal(403, `a change must be under ${basePath}`));

  const commandText = request.headers[commandHeader];
  const change = {
    member: member.value.name,
    method: request.method ?? '',
    path: `${path.slice(basePath.length)}${search}`,
    body: await readBody(request),
    command: typeof commandText === 'string' ? namedCommand.parse(JSON.parse(decodeURIComponent(commandText))) : null,
    signal,
  };

  // Other programs accept only a few interim answers.
  const waiting = setInterval(() => {
    if (change.command !== null) response.writeProcessing();
  }, stillWaitingMs);
  const answer = await targets.change(change).finally(() => clearInterval(waiting));
  respond(response, answer);
}

async function relayRead(
  endpoint: MemberEndpoint,
  path: string,
  response: ServerResponse,
  signal: AbortSignal,
): Promise<void> {
  const source = await new Promise<IncomingMessage>((resolve, reject) => {
    const outgoing = endpoint.open(path, resolve).on('error', reject).end();
    signal.addEventListener('abort', () => outgoing.destroy(signal.reason));
  });

  const isLog = source.statusCode === 200 && path.startsWith(`${previewPath}/logs`);
  const passed = isLog ? /^(content-type|x-kapacitor-)/ : /^(content-|x-kapacitor-)/;
  const headers = Object.entries(source.headers).filter(([name]) => passed.test(name));
  response.writeHead(source.statusCode ?? 502, Object.fromEntries(headers)).flushHeaders();

  if (isLog) await drainLog(source, response, signal);
  else await pipeline(source, response);
}

/** An original stops all its work while its log stream is full. So a slow program loses lines, and is told how many. */
async function drainLog(source: IncomingMessage, response: ServerResponse, signal: AbortSignal): Promise<void> {
  let skipped = 0;
  const reportSkipped = (): void => {
    if (skipped > 0)
      response.write(`lvl=warn msg="lines were skipped, because they were read too slowly" count=${skipped}\n`);
    skipped = 0;
  };
  response.on('drain', reportSkipped);

  try {
    for await (const line of createInterface({ input: source })) {
      if (skipped > 0 || response.writableLength > logBacklogBytes) skipped += 1;
      else response.write(`${line}\n`);
    }
  } catch (error) {
    if (!signal.aborted) throw error;
    response.write(`lvl=warn msg="the log has ended, because ${errorText(signal.reason)}"\n`);
  }

  reportSkipped();
  response.end();
}

/**
 * Reads a request's body, or returns null if it is empty. Throws unless it is text of a size that a change may have.
 */
async function readBody(request: IncomingMessage): Promise<string | null> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes <= sizeLimits.documentBytes) chunks.push(chunk);
  }

  if (bytes > sizeLimits.documentBytes) throw new Error(`a change may have at most ${sizeLimits.documentBytes} bytes`);
  return bytes === 0 ? null : new TextDecoder('utf-8', { fatal: true }).decode(Buffer.concat(chunks));
}

function respond(response: ServerResponse, { status, body }: RelayAnswer): void {
  response.writeHead(status, { 'content-type': 'application/json' }).end(body);
}
