/** The way to a member through the environment's proxy. It is loaded only if a proxy is set. */
import { Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { BlockList, isIP } from 'node:net';
import { proxyProblem, proxySetting } from '../../base/network/proxy-rule.ts';
import { Unreachable } from './failure.ts';

export interface ProxyRoute {
  /** The proxy's `host:port`. */
  readonly name: string;
  readonly agent: HttpAgent;
}

/**
 * Null means a direct connection.
 * @throws Failure if the proxy is of a kind that can't be used.
 */
export function proxyRoute(target: URL): ProxyRoute | null {
  const proxy = URL.parse(proxySetting(target, process.env, { BlockList, isIP }) ?? '');
  if (proxy === null) return null;

  const problem = proxyProblem(proxy.protocol);
  if (problem !== undefined) throw new Unreachable(target.origin, problem);

  const Agent = target.protocol === 'https:' ? HttpsAgent : HttpAgent;
  return { name: proxy.host, agent: new Agent({ proxyEnv: { HTTP_PROXY: proxy.href, HTTPS_PROXY: proxy.href } }) };
}
