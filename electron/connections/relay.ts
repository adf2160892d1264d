/**
 * Lets a command-line program reach a connection's members without learning the login, the certificates or the tunnel.
 * The relay listens on loopback, and has a password of its own. It streams what is read, and hands each change to its
 * owner, who decides whether to send it.
 */
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { basePath } from '../../member/api/paths.ts';
import { commandHeader, relayedPath } from '../../member/api/relay.ts';
import { errorText } from '../../member/base/error-text.ts';
import type { Result } from '../../member/base/result.ts';
import { sizeLimits } from '../../member/base/size-limits.ts';
import type { MemberClient } from '../watch/member-client.ts';

export interface RelayedChange {
  readonly member: string;
  readonly method: string;
  /** Relative to `/kapacitor/v1`. */
  readonly path: string;
  readonly body: string | null;
  /** Null unless the program is one of ours. */
  readonly command: { readonly id: string; readonly line: string } | null;
  /** Aborted when the program has stopped waiting. */
  readonly signal: AbortSignal;
}

export interface RelayAnswer {
  readonly status: number;
  readonly body: string;
}

export interface RelayTargets {
  /** The member at `host:port`, or the relay's own if the request names none. */
  readonly memberAt: (address: string | null) => Result<{ name: string; client: MemberClient }, string>;
  readonly change: (change: RelayedChange) => Promise<RelayAnswer>;
}

export interface Relay {
  /** It includes the relay's password. */
  readonly url: string;
  readonly close: () => void;
}

/** Well below the 20 s after which `kapacitorctl user` gives a silent member up. */
const stillWaitingMs = 5_000;
const namedCommand = z.tuple([z.string(), z.string()]).transform(([id, line]) => ({ id, line }));

export const refusal = (status: number, error: string): RelayAnswer => ({ status, body: JSON.stringify({ error }) });

export async function openRelay(targets: RelayTargets): Promise<Relay> {
  const login = `lab:${randomBytes(24).toString('hex')}`;
  const server = createServer((request, response) => {
    if (!isLetIn(request, login)) return answer(response, refusal(401, 'this relay serves only its own terminal'));
    relay(request, response, targets).catch((error: unknown) =>
      response.headersSent ? response.destroy() : answer(response, refusal(502, errorText(error))),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://${login}@127.0.0.1:${(server.address() as AddressInfo).port}`,
    close: () => server.close().closeAllConnections(),
  };
}

/** A browser would remember the password after one visit, and then send it for any page. */
function isLetIn({ headers }: IncomingMessage, login: string): boolean {
  const digest = (text = ''): Buffer => createHash('sha256').update(text).digest();
  const isBrowser = 'origin' in headers || 'sec-fetch-site' in headers;
  return !isBrowser && timingSafeEqual(digest(headers.authorization), digest(`Basic ${btoa(login)}`));
}

async function relay(request: IncomingMessage, response: ServerResponse, targets: RelayTargets): Promise<void> {
  const { pathname, search, searchParams } = new URL(request.url ?? '', 'http://relay');
  const { address, path } = relayedPath(pathname);
  const member = targets.memberAt(address);
  if (!member.ok) return answer(response, refusal(502, member.error));
  if (searchParams.has('p')) return answer(response, refusal(400, "leave the password out: the connection's is used"));
  if (request.method === 'GET') return read(member.value.client, `${path}${search}`, response);
  if (!path.startsWith(`${basePath}/`)) return answer(response, refusal(403, `a change must be under ${basePath}`));
  const gone = new AbortController();
  response.once('close', () => gone.abort());
  const named = request.headers[commandHeader];
  const change = {
    member: member.value.name,
    method: request.method ?? '',
    path: `${path.slice(basePath.length)}${search}`,
    body: await bodyOf(request),
    command: typeof named === 'string' ? namedCommand.parse(JSON.parse(decodeURIComponent(named))) : null,
    signal: gone.signal,
  };
  // Other programs accept only a few interim answers.
  const waiting = setInterval(() => change.command && response.writeProcessing(), stillWaitingMs);
  answer(response, await targets.change(change).finally(() => clearInterval(waiting)));
}

async function read(client: MemberClient, path: string, response: ServerResponse): Promise<void> {
  const source = await new Promise<IncomingMessage>((resolve, reject) => {
    const asked = client.open(path, resolve).on('error', reject).end();
    response.once('close', () => asked.destroy());
  });
  const headers = Object.entries(source.headers).filter(([name]) => /^(content-|x-kapacitor-)/.test(name));
  response.writeHead(source.statusCode ?? 502, Object.fromEntries(headers)).flushHeaders();
  await pipeline(source, response);
}

/** @throws unless the body is text of a size that a change may have. */
async function bodyOf(request: IncomingMessage): Promise<string | null> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes <= sizeLimits.documentBytes) chunks.push(chunk);
  }
  if (bytes > sizeLimits.documentBytes) throw new Error(`a change may have at most ${sizeLimits.documentBytes} bytes`);
  return bytes === 0 ? null : new TextDecoder('utf-8', { fatal: true }).decode(Buffer.concat(chunks));
}

function answer(response: ServerResponse, { status, body }: RelayAnswer): void {
  response.writeHead(status, { 'content-type': 'application/json' }).end(body);
}
