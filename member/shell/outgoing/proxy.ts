/** Reads proxy settings as 1.5.4 does: from HTTP_PROXY, HTTPS_PROXY and NO_PROXY, following Go's rules. */
import { request as httpRequest } from 'node:http';
import { Agent as HttpsAgent, type AgentOptions } from 'node:https';
import type { Duplex } from 'node:stream';
import { connect as connectTls } from 'node:tls';

export interface Proxy {
  readonly hostname: string;
  readonly port: number;
  /** The value of `Proxy-Authorization`. Null if there are no credentials. */
  readonly authorization: string | null;
}

export type Environment = Readonly<Record<string, string | undefined>>;

/** Returns the proxy for a URL, or null for a direct connection. Requests to this machine are never proxied. */
export function proxyFor(target: URL, environment: Environment): Proxy | null {
  const read = (name: string): string => environment[name] || environment[name.toLowerCase()] || '';
  const setting = read(target.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY');
  if (setting === '' || isExcepted(target, read('NO_PROXY'))) return null;
  const url = setting.includes('://') ? setting : `http://${setting}`;
  if (!URL.canParse(url)) return null;
  const { hostname, port, username, password } = new URL(url);
  const login = `${decodeURIComponent(username)}:${decodeURIComponent(password)}`;
  return {
    hostname,
    port: port === '' ? 80 : Number(port),
    authorization: username === '' ? null : `Basic ${Buffer.from(login).toString('base64')}`,
  };
}

/**
 * Whether NO_PROXY covers the URL. `example.org` matches the domain and its subdomains, `.example.org` matches only the
 * subdomains, and `*` matches everything.
 */
function isExcepted({ hostname, port }: URL, exceptions: string): boolean {
  const host = hostname.replace(/^\[|\]$/g, '').toLowerCase();
  if (host === 'localhost' || host === '::1' || host.startsWith('127.')) return true;
  return exceptions.split(',').some((entry) => {
    const [, name = '', wantedPort] = /^\s*(.*?)(?::(\d+))?\s*$/.exec(entry.toLowerCase()) ?? [];
    if (name === '' || (wantedPort !== undefined && wantedPort !== port)) return false;
    if (name === '*' || name === host) return true;
    return host.endsWith(name.startsWith('.') ? name : `.${name}`);
  });
}

export function proxyHeaders({ authorization }: Proxy): Record<string, string> {
  return authorization === null ? {} : { 'Proxy-Authorization': authorization };
}

/** Tunnels TLS connections through a proxy. The proxy sees only the target's host and port, not the traffic. */
export class TunnelAgent extends HttpsAgent {
  readonly #proxy: Proxy;

  constructor(proxy: Proxy, options: AgentOptions) {
    super(options);
    this.#proxy = proxy;
  }

  override createConnection(
    options: AgentOptions & { readonly host?: string; readonly servername?: string },
    done?: (error: Error | null, stream: Duplex) => void,
  ): undefined {
    const { hostname, port } = this.#proxy;
    const path = `${options.host}:${options.port ?? 443}`;
    const headers = { Host: path, ...proxyHeaders(this.#proxy) };
    const asked = httpRequest({ method: 'CONNECT', hostname, port, path, headers, agent: false });
    // The signature of `done` requires a stream even on failure. There is none, so pass the request in its place. This
    // is safe, because Node ignores that argument when there is an error.
    const fail = (reason: string): void => done?.(new Error(`proxy ${hostname}:${port}: ${reason}`), asked as never);
    asked.once('error', (error) => fail(error.message));
    asked.once('connect', ({ statusCode }, socket) => {
      if (statusCode === 200) return done?.(null, connectTls({ ...options, socket }));
      socket.destroy();
      fail(`answered with status ${statusCode} to CONNECT`);
    });
    asked.end();
    return undefined;
  }
}
