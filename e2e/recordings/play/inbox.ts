/** An HTTP server that records what is posted to it and responds as configured. */
import { createServer, type IncomingHttpHeaders } from 'node:http';
import { parsed } from './exchange.ts';
import { listening, type Listening } from './listening.ts';

export interface Post {
  readonly method: string;
  /** The path, including the query string. */
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
  /** Undefined if the text is not JSON. */
  readonly json: unknown;
}

export interface Reply {
  readonly status?: number;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly delayMs?: number;
}

export function openInbox(receive: (post: Post) => Reply): Promise<Listening> {
  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      const text = Buffer.concat(chunks).toString('utf8');
      const { method = '', url: path = '', headers } = request;
      const reply = receive({ method, path, headers, text, json: parsed(text) });
      setTimeout(() => {
        response.writeHead(reply.status ?? 200, { 'content-type': 'application/json', ...reply.headers });
        response.end(reply.body ?? '{}');
      }, reply.delayMs ?? 0);
    });
  });
  return listening(server);
}
