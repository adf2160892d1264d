/**
 * Serves the page to a local browser, and connects it to the lab over a WebSocket. The page's files contain no secrets,
 * so they are served to any caller. The WebSocket requires a secret that only the page holds. The secret is not a
 * cookie, because cookies are sent to every port on this computer. The page gets the secret in exchange for the
 * one-time token in a link. On Linux, no token is needed if the kernel confirms that the caller is the user who runs
 * the lab. Every request's Host header must match this host exactly. Requests for the secret and the WebSocket must
 * also come from this origin.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join, normalize } from 'node:path';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { portOffset } from '../../lab/provisioning/port-offset.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { isOwnCall } from '../../lab/access/own-call.ts';
import { freshSecret, isSameSecret } from '../../lab/access/secret.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { contentSecurityPolicy, contentType, fileInside } from './page-files.ts';
import type { WireServer } from './wire-server.ts';

const firstPort = 19_070;
const portsTried = 10;
/**
 * A page is disconnected if its backlog stays above `bytes` for `forMs`, or ever exceeds `maxBytes`. It gets a new
 * snapshot when it reconnects. A large backlog is allowed for a while, because the host reads a busy lab's film from
 * disk faster than a page can process it.
 */
const backlogLimit = { bytes: 16 * 1024 * 1024, forMs: 60_000, maxBytes: 512 * 1024 * 1024 };

/** How many browser sessions are saved, so that their pages can reconnect after the host restarts. */
const keptSessions = 10;

export interface BrowserServerOptions {
  /** The folder with the built page. */
  readonly folder: string;
  readonly wire: WireServer;
  /** Where sessions are stored, so that an open page can reconnect after its host restarts. */
  readonly home: string;
  /** The port to listen on, or 0 for any free port. If omitted, the lab's usual ports are tried first. */
  readonly port?: number | undefined;
}

export class BrowserServer {
  readonly origin: string;
  private readonly server: Server;
  private readonly sockets = new WebSocketServer({ noServer: true, maxPayload: 4 * 1024 * 1024 });
  private readonly folder: string;
  private readonly wire: WireServer;
  private readonly host: string;
  private readonly links = new Set<string>();
  private readonly sessionFile: string;
  private sessions: readonly string[];

  private constructor(server: Server, port: number, { folder, wire, home }: BrowserServerOptions, kept: string) {
    this.server = server;
    this.folder = normalize(folder);
    this.wire = wire;
    this.host = `127.0.0.1:${port}`;
    this.origin = `http://${this.host}`;
    this.sessionFile = sessionFile(home, port);
    this.sessions = kept.split('\n').filter((session) => session !== '');
    server.on('request', (request: IncomingMessage, response: ServerResponse) => void this.serve(request, response));
    server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) =>
      this.upgrade(request, socket, head),
    );
  }

  static async open(options: BrowserServerOptions): Promise<Result<BrowserServer, string>> {
    const { port, home } = options;
    const ports =
      port === undefined ? [...Array.from({ length: portsTried }, (_, i) => firstPort + portOffset() + i), 0] : [port];
    let reason = '';
    for (const wanted of ports) {
      const server = createServer();
      const listening = await listen(server, wanted);
      if (listening.ok) {
        const kept = await readFile(sessionFile(home, listening.value), 'utf8').catch(() => '');
        return ok(new BrowserServer(server, listening.value, options, kept));
      }
      reason = listening.error;
    }
    return err(`the browser host cannot listen on 127.0.0.1: ${reason}`);
  }

  /** Returns a one-time link to the page. Browsers never send the part after the # to a server. */
  newLink(): string {
    const token = freshSecret();
    this.links.add(token);
    return `${this.origin}/#${token}`;
  }

  /** The number of open pages. */
  get pages(): number {
    return this.sockets.clients.size;
  }

  close(): Promise<void> {
    for (const socket of this.sockets.clients) socket.terminate();
    return new Promise((resolve) => {
      this.server.close(() => resolve());
      this.server.closeAllConnections();
    });
  }

  private async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    response.setHeader('Content-Security-Policy', contentSecurityPolicy);
    response.setHeader('X-Content-Type-Options', 'nosniff');
    response.setHeader('Referrer-Policy', 'no-referrer');
    response.setHeader('Cross-Origin-Opener-Policy', 'same-origin');
    response.setHeader('Cross-Origin-Resource-Policy', 'same-origin');
    response.setHeader('Cache-Control', 'no-cache');
    if (request.headers.host !== this.host) return say(response, 421, `This is ${this.host}.`);
    const path = (request.url ?? '/').split('?')[0] ?? '/';
    if (request.method === 'POST' && path === '/session') return this.openSession(request, response);
    if (request.method !== 'GET' && request.method !== 'HEAD') return say(response, 405, 'Only GET is allowed.');
    const file = fileInside(this.folder, path);
    const content = file === null ? null : await readFile(file).catch(() => null);
    if (file === null || content === null) return say(response, 404, 'There is no such file.');
    response.writeHead(200, { 'Content-Type': contentType(file), 'Content-Length': content.length });
    response.end(request.method === 'HEAD' ? undefined : content);
  }

  /** The request body holds the page's credential, if any: the token from a link, or the secret from its last visit. */
  private async openSession(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (request.headers.origin !== this.origin) return say(response, 403, "Only the lab's own page may ask for this.");
    const given = await readShort(request);
    if (this.isSession(given)) return say(response, 200, given);
    const link = [...this.links].find((known) => isSameSecret(given, known));
    if (link === undefined && !(await isOwnCall(request)))
      return say(response, 403, 'Open the link that the lab has printed; "kapacitor-lab status" prints a new one.');
    if (link !== undefined) this.links.delete(link);
    const session = freshSecret();
    this.sessions = [...this.sessions, session].slice(-keptSessions);
    await this.keepSessions();
    say(response, 200, session);
  }

  /** Saves the sessions. If saving fails, open pages keep working, but they need a new link after a restart. */
  private async keepSessions(): Promise<void> {
    try {
      await mkdir(dirname(this.sessionFile), { recursive: true, mode: 0o700 });
      await writeWhole(this.sessionFile, this.sessions.join('\n'));
    } catch (error) {
      process.stderr.write(`kapacitor-lab: the browser session cannot be saved: ${String(error)}\n`);
    }
  }

  private isSession(given: string): boolean {
    return this.sessions.some((session) => isSameSecret(given, session));
  }

  private upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    // Handles a browser that disconnects during the upgrade.
    socket.on('error', () => socket.destroy());
    const refuse = (status: string): void =>
      void socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
    if (request.headers.host !== this.host) return refuse('421 Misdirected Request');
    const [path, secret = ''] = (request.url ?? '').split('?');
    if (path !== '/wire') return refuse('404 Not Found');
    if (request.headers.origin !== this.origin || !this.isSession(secret)) return refuse('403 Forbidden');
    this.sockets.handleUpgrade(request, socket, head, (webSocket) => this.connected(webSocket));
  }

  private connected(socket: WebSocket): void {
    let behindSince: number | null = null;
    const send = (text: string): void => {
      const [now, unsent] = [performance.now(), socket.bufferedAmount];
      behindSince = unsent > backlogLimit.bytes ? (behindSince ?? now) : null;
      if (unsent > backlogLimit.maxBytes || now - (behindSince ?? now) > backlogLimit.forMs) socket.terminate();
      else socket.send(text);
    };
    const connection = this.wire.connect(send, () => socket.close(1001, 'the lab has ended'));
    socket.on('message', (data, isBinary) => {
      const text = isBinary || !Buffer.isBuffer(data) ? null : data.toString();
      if (text === null || !connection.receive(text)) socket.close(1008, 'this is not a message for the lab');
    });
    socket.on('close', () => connection.close());
    // The close event follows and cleans up.
    socket.on('error', () => socket.terminate());
  }
}

function sessionFile(home: string, port: number): string {
  return join(home, `browser-${port}`);
}

function listen(server: Server, port: number): Promise<Result<number, string>> {
  return new Promise((resolve) => {
    server.once('error', (error) => resolve(err(error.message)));
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => {
      const address = server.address();
      resolve(ok(typeof address === 'object' && address !== null ? address.port : port));
    });
  });
}

/** Reads the request body. Returns an empty string if the body is too long to be a secret. */
async function readShort(request: IncomingMessage): Promise<string> {
  let text = '';
  for await (const chunk of request) {
    text += String(chunk);
    if (text.length > 100) return '';
  }
  return text;
}

function say(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8' }).end(`${text}\n`);
}
