/** Code shared by the Kubernetes, Swarm and EC2 clients. */
import { type Result } from '../../base/errors/result.ts';
import { isObject } from '../../base/values/shape.ts';
import type { ScaledResource } from '../../pipeline/ports/node-ports.ts';
import type { ClientTls, HttpSender, OutgoingOutcome } from '../senders/http-sender.ts';

export interface ScalingClient {
  replicas(resource: ScaledResource): Promise<Result<number, string>>;
  setReplicas(resource: ScaledResource, replicas: number): Promise<Result<void, string>>;
  /** Checks whether Kubernetes, Swarm or EC2 can be reached. Used by the API's `/service-tests` routes. */
  test(): Promise<Result<void, string>>;
}

export interface Exchange {
  readonly method: 'GET' | 'POST' | 'PATCH';
  /** The request path, including the leading slash and the query string. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

export interface ServersOptions {
  /** Only the scheme, host and port of these URLs are used, as in 1.5.4. */
  readonly servers: readonly string[];
  readonly headers: Readonly<Record<string, string>>;
  readonly tls: ClientTls | undefined;
  readonly sender: HttpSender;
}

/** The request timeout, so that an unresponsive server can't block a task forever. Kapacitor 1.5.4 has none. */
export const timeoutMs = 30_000;

/** Returns a function that sends requests to the servers in round-robin order. */
export function askInTurn({
  servers,
  headers,
  tls,
  sender,
}: ServersOptions): (exchange: Exchange) => Promise<OutgoingOutcome> {
  let turn = 0;
  return (exchange) => {
    turn = (turn + 1) % Math.max(1, servers.length);
    return sender.exchange({
      method: exchange.method,
      url: originOf(servers[turn] ?? '') + exchange.path,
      headers: { ...headers, ...exchange.headers },
      body: exchange.body ?? '',
      timeoutMs,
      tls,
    });
  };
}

function originOf(server: string): string {
  return /^[A-Za-z][A-Za-z0-9+.-]*:\/\/[^/?#]*/.exec(server)?.[0] ?? server;
}

/** Returns the nested value at this path of keys. Undefined if a key is missing. */
export function below(value: unknown, ...keys: readonly string[]): unknown {
  let found: unknown = value;
  for (const key of keys) found = isObject(found) ? found[key] : undefined;
  return found;
}

export function textBelow(value: unknown, ...keys: readonly string[]): string {
  const found = below(value, ...keys);
  return typeof found === 'string' ? found : '';
}
