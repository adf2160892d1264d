/** Sends one HTTP request exactly as given, and returns the response without following redirects. */
import { request, type ClientRequest, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import { gunzipSync, gzipSync } from 'node:zlib';

/** Specify the request body with `json`, `body` or `form`. */
export interface Call {
  readonly method?: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly json?: unknown;
  readonly body?: string;
  readonly form?: Readonly<Record<string, string>>;
  readonly gzip?: boolean;
}

export interface Answer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** The body as received, but decompressed. */
  readonly raw: Buffer;
  readonly text: string;
  /** Undefined if the text is not JSON. */
  readonly json: unknown;
}

const limitMs = 15_000;

export async function exchange(base: string, call: Call): Promise<Answer> {
  const { response } = await open(base, call);
  const received = Buffer.concat(await response.toArray());
  const raw = response.headers['content-encoding'] === 'gzip' && received.length > 0 ? gunzipSync(received) : received;
  const text = raw.toString('utf8');
  return { status: response.statusCode ?? 0, headers: response.headers, raw, text, json: parsed(text) };
}

/** For streaming responses that never end: resolves once the headers have arrived. */
export function open(base: string, call: Call): Promise<{ response: IncomingMessage; request: ClientRequest }> {
  const { hostname, port } = new URL(base);
  const method = call.method ?? 'GET';
  const body = bodyOf(call);
  const headers = Object.fromEntries(
    Object.entries(call.headers ?? {}).map(([name, value]) => [name.toLowerCase(), value]),
  );
  if (call.form !== undefined) headers['content-type'] = 'application/x-www-form-urlencoded';
  if (call.json !== undefined) headers['content-type'] ??= 'application/json';
  if (call.gzip === true) headers['content-encoding'] ??= 'gzip';
  if (body.length > 0 || !['GET', 'HEAD', 'OPTIONS'].includes(method)) headers['content-length'] ??= `${body.length}`;
  return new Promise((resolve, reject) => {
    // Don't encode the recorded path's `%` escapes a second time. Send brackets unescaped, as browsers and command-line
    // tools do.
    const path = encodeURI(call.path).replaceAll('%5B', '[').replaceAll('%5D', ']').replaceAll('%25', '%');
    const sent = request({ hostname, port, method, path, headers, agent: false }, (response) =>
      resolve({ response, request: sent }),
    );
    sent.setTimeout(limitMs, () => sent.destroy(new Error(`${method} ${path} got no answer within ${limitMs} ms`)));
    sent.on('error', reject);
    sent.end(body);
  });
}

function bodyOf({ json, body, form, gzip }: Call): Buffer {
  const text = json === undefined ? (body ?? new URLSearchParams(form).toString()) : JSON.stringify(json);
  return gzip === true ? gzipSync(text) : Buffer.from(text);
}

export function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
