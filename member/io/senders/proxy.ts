/** Reaches a server through the proxy that the environment names for it. */
import { request as httpRequest } from 'node:http';
import { Agent as HttpsAgent, request as httpsRequest, type AgentOptions } from 'node:https';
import { BlockList, isIP } from 'node:net';
import { unescape } from 'node:querystring';
import type { Duplex } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import { portOf, proxySetting, withoutBrackets, type Environment } from '../../base/network/proxy-rule.ts';

export interface Proxy {
  /** `https:` if the connection to the proxy itself is encrypted. */
  readonly protocol: string;
  readonly hostname: string;
  readonly port: number;
  /** The value of `Proxy-Authorization`. Null if there are no credentials. */
  readonly authorization: string | null;
}

/** Returns the proxy for a URL, or null for a direct connection. */
export function proxyFor(target: URL, environment: Environment): Proxy | null {
  const text = proxySetting(target, environment, { BlockList, isIP });
  if (text === null || !URL.canParse(text)) return null;
  const url = new URL(text);
  const login = `${unescape(url.username)}:${unescape(url.password)}`;
  return {
    protocol: url.protocol,
    hostname: withoutBrackets(url.hostname),
    port: portOf(url),
    authorization: url.username === '' ? null : `Basic ${Buffer.from(login).toString('base64')}`,
  };
}

/** The name in a proxy's certificate. Node would take it from the `Host` header, which names the target. */
export function serverNameOf({ hostname }: Proxy): string {
  return isIP(hostname) === 0 ? hostname : '';
}

export function proxyHeaders({ authorization }: Proxy): Record<string, string> {
  return authorization === null ? {} : { 'Proxy-Authorization': authorization };
}

/** Tunnels TLS connections through a proxy. The proxy sees only the target's host and port, not the traffic. */
export class TunnelAgent extends HttpsAgent {
  readonly #proxy: Proxy;
  readonly #proxyTls: AgentOptions;

  /** `options` apply to the target, and `proxyTls` to an encrypted connection to the proxy. */
  constructor(proxy: Proxy, options: AgentOptions, proxyTls: AgentOptions) {
    super(options);
    this.#proxyTls = proxyTls;
    this.#proxy = proxy;
  }

  override createConnection(
    options: AgentOptions & { readonly host?: string; readonly servername?: string },
    done?: (error: Error | null, stream: Duplex) => void,
  ): undefined {
    const { protocol, hostname, port } = this.#proxy;
    const { host = '' } = options;
    const path = `${isIP(host) === 6 ? `[${host}]` : host}:${options.port ?? 443}`;
    const headers = { Host: path, ...proxyHeaders(this.#proxy) };
    const request = { method: 'CONNECT', hostname, port, path, headers, agent: false };
    const asked =
      protocol === 'https:'
        ? httpsRequest({ ...this.#proxyTls, ...request, servername: serverNameOf(this.#proxy) })
        : httpRequest(request);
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
