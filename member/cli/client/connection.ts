/**
 * The HTTP client that the command-line programs use for a member's API. It handles the address, authentication and
 * requests. Errors include the server's own message. Table formatting and file handling are left to the commands.
 */
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { basePath, pingPath } from '../../api/paths.ts';
import { commandHeader, isRelay, originalHeader, relayedUrl } from '../../api/relay.ts';
import { errorText } from '../../base/errors/error-text.ts';
import { hideSent } from '../../base/secrets/hide-sent.ts';
import { systemAuthorities } from '../../io/senders/authorities.ts';
import { exit, failed, Failure, Unreachable } from './failure.ts';
import { objectOf, objectsOf, type JsonObject } from './shape.ts';

export interface ConnectionOptions {
  /**
   * The member's URL, in any form allowed in `KAPACITOR_URL`. Credentials may come before the host, or in the `u` and
   * `p` parameters.
   */
  readonly url: string;
  readonly skipVerify: boolean;
  readonly userAgent: string;
  /** This run's ID and its command line. Only the app's relay gets them, to show them to the user. */
  readonly command?: () => readonly [id: string, line: string];
}

/** Parameters that are undefined are not sent. */
type Query = Readonly<Record<string, string | readonly string[] | undefined>>;

export interface Call {
  readonly method: 'GET' | 'POST' | 'PATCH' | 'PUT' | 'DELETE';
  /** Relative to the base URL, such as `/kapacitor/v1/tasks`. */
  readonly path: string;
  readonly query?: Query;
  /** The request body. Properties that are undefined are not sent. */
  readonly json?: unknown;
  /** The call fails if the server is silent for this long. Without it, the call waits for ever. */
  readonly timeoutMs?: number | undefined;
}

export interface Reply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  readonly body: Buffer;
}

export class Connection {
  readonly #options: ConnectionOptions;
  readonly #url: URL;

  /** @throws Failure with exit code 4 if the URL is invalid. */
  constructor(options: ConnectionOptions) {
    this.#options = options;
    this.#url = parseUrl(options.url);
  }

  /** The member's `host:port`. */
  get address(): string {
    return this.#url.host;
  }

  /**
   * Calls a path under `/kapacitor/v1` and returns the JSON object in the response, or an empty object if it has none.
   * @throws Failure with the server's message, or the reason the server could not be reached.
   */
  async json(method: Call['method'], path: string, more: Pick<Call, 'query' | 'json'> = {}): Promise<JsonObject> {
    return this.objectIn(await this.call({ method, path: basePath + path, ...more }), `${method} ${path}`);
  }

  /** Reads a reply as `json` does. `request` names the call in errors. */
  objectIn(reply: Reply, request: string): JsonObject {
    refuse(reply);
    if (reply.body.length === 0) return {};
    try {
      return objectOf(JSON.parse(reply.body.toString('utf8')));
    } catch {
      throw failed(
        `the answer from ${this.#url.host} to ${request} is not JSON: is this the API of a Kapacitor member?`,
      );
    }
  }

  /** A connection to another member's `host:port`, with the same scheme and login, or through the same relay. */
  at(address: string): Connection {
    if (isRelay(this.#url)) return new Connection({ ...this.#options, url: relayedUrl(this.#url.href, address) });
    const { protocol, username, password, search } = this.#url;
    const login = username === '' ? '' : `${username}:${password}@`;
    return new Connection({ ...this.#options, url: `${protocol}//${login}${address}${search}` });
  }

  /** Whether it leads through the app's relay to an original Kapacitor. */
  async isRelayedToOriginal(): Promise<boolean> {
    return (
      isRelay(this.#url) && originalHeader in (await this.call({ method: 'GET', path: basePath + pingPath })).headers
    );
  }

  /** Fetches the list that the response contains under `key`. */
  async list(path: string, key: string, query: Query): Promise<readonly JsonObject[]> {
    return objectsOf((await this.json('GET', path, { query }))[key]);
  }

  async call(call: Call): Promise<Reply> {
    return this.replyOf(await this.open(call));
  }

  /** Reads the whole response. The login is masked in a refusal. */
  async replyOf(response: IncomingMessage): Promise<Reply> {
    const chunks: Buffer[] = [];
    try {
      for await (const chunk of response) chunks.push(Buffer.from(chunk));
    } catch (error) {
      throw failed(`the answer from ${this.#url.host} was interrupted: ${errorText(error)}`);
    }

    const status = response.statusCode ?? 0;
    const body = Buffer.concat(chunks);
    if (status < 300) return { status, headers: response.headers, body };

    const refusal = hideSent(body.toString(), { url: this.#url.href, headers: [] });
    return { status, headers: response.headers, body: Buffer.from(refusal) };
  }

  /** Sends a request and resolves once the response headers have arrived. The caller reads the body. */
  async open(call: Call, signal?: AbortSignal): Promise<IncomingMessage> {
    const url = this.#target(call);
    const proxy = hasProxy() ? (await import('./proxy-route.ts')).proxyRoute(url) : null;
    const body = call.json === undefined ? null : Buffer.from(JSON.stringify(call.json));
    const headers: Record<string, string> = { 'user-agent': this.#options.userAgent };
    const { command } = this.#options;
    if (command && isRelay(this.#url)) headers[commandHeader] = encodeURIComponent(JSON.stringify(command()));
    if (body !== null)
      Object.assign(headers, { 'content-type': 'application/json', 'content-length': String(body.length) });
    const { username, password } = this.#url;
    const auth = username === '' ? undefined : `${decodeURIComponent(username)}:${decodeURIComponent(password)}`;
    const isSecure = url.protocol === 'https:';
    const tls = isSecure ? systemAuthorities.addedTo({ rejectUnauthorized: !this.#options.skipVerify }) : {};
    const options = {
      method: call.method,
      headers,
      auth,
      signal,
      timeout: call.timeoutMs,
      agent: proxy?.agent,
      ...tls,
    };
    const send = isSecure ? httpsRequest : httpRequest;
    return new Promise((resolve, reject) => {
      const fail = (cause: string): void =>
        reject(new Unreachable(this.#url.origin, proxy === null ? cause : throughProxy(proxy.name, cause)));
      const request = send(url, options, (response) => {
        const refusal = refusalOnTheWay(response, proxy !== null);
        if (refusal === undefined) return resolve(response);
        fail(refusal);
        request.destroy();
      });
      if (call.timeoutMs) request.on('timeout', () => request.destroy(new Error('it has not answered in time')));
      request.on('error', (error) => {
        if (signal?.aborted !== true) fail(reason(error, isSecure));
      });
      request.end(body ?? undefined);
    });
  }

  #target(call: Call): URL {
    const url = new URL(this.#url);
    url.username = '';
    url.password = '';
    url.pathname = `${this.#url.pathname.replace(/\/$/, '')}${call.path}`;
    for (const [name, values] of Object.entries(call.query ?? {})) {
      for (const value of [values ?? []].flat()) url.searchParams.append(name, value);
    }
    return url;
  }
}

const hasProxy = (): boolean =>
  ['HTTP_PROXY', 'HTTPS_PROXY', 'http_proxy', 'https_proxy'].some((name) => Boolean(process.env[name]));

/** Node quotes the proxy's URL, which may have a login. */
function throughProxy(proxy: string, cause: string): string {
  const masked = cause.replace(/ via \S+/, '');
  return `through the proxy ${proxy}: ${masked}. To connect directly, add the member to NO_PROXY`;
}

/** Describes a redirect, or a proxy's own error. Their pages would not say what has happened. */
function refusalOnTheWay({ statusCode = 0, headers }: IncomingMessage, isProxied: boolean): string | undefined {
  if (statusCode < 300 || 'x-kapacitor-version' in headers) return undefined;
  if (headers.location !== undefined && statusCode < 400) return `it redirects to ${headers.location.split('?')[0]}`;

  const isMembers = statusCode === 401 || headers['content-type']?.startsWith('application/json') === true;
  return isProxied && !isMembers ? `the answer has status ${statusCode}` : undefined;
}

/** @throws Failure if the server refused the request. */
export function refuse(reply: Reply): void {
  if (reply.status >= 200 && reply.status < 300) return;
  throw failed(statedError(reply));
}

function statedError(reply: Reply): string {
  const text = reply.body.toString('utf8').trim();
  const fallback = text === '' ? `the server answered with status ${reply.status}` : text;
  try {
    const { error } = objectOf(JSON.parse(text));
    return typeof error === 'string' ? error : fallback;
  } catch {
    // Errors from /write and from proxies are plain text and are shown unchanged.
    return fallback;
  }
}

function parseUrl(text: string): URL {
  if (!URL.canParse(text))
    throw new Failure(exit.badUrl, `malformed URL ${JSON.stringify(text)}: it must look like http://host:9092`);
  const url = new URL(text);
  if (url.protocol !== 'http:' && url.protocol !== 'https:') {
    throw new Failure(
      exit.badUrl,
      `unsupported URL scheme ${JSON.stringify(url.protocol.slice(0, -1))}: it must be http or https`,
    );
  }
  return url;
}

/** If connecting to several addresses fails, Node puts the causes into an AggregateError without a message. */
function reason(error: Error, isSecure: boolean): string {
  if (error instanceof AggregateError) {
    return [...new Set(error.errors.map(errorText))].join('; ');
  }
  // That is how a server with HTTPS answers plain HTTP.
  return error.message === 'socket hang up' && !isSecure
    ? `${error.message}; if the member uses HTTPS, set KAPACITOR_URL to its https:// address`
    : error.message;
}
