import { BlockList, isIP } from 'node:net';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { proxyProblem, proxySetting } from '../../member/base/network/proxy-rule.ts';
import type { Detour } from '../contract/connections.ts';

/** The way to a server that a command line names: through the environment's proxy, as `kapacitor` goes. */
export function proxyDetour(url: string): Result<Detour, string> {
  const proxy = URL.parse(proxySetting(new URL(url), process.env, { BlockList, isIP }) ?? '');
  if (proxy === null) return ok(null);

  const problem = proxyProblem(proxy.protocol);
  return problem === undefined ? ok({ proxyEnv: { HTTP_PROXY: proxy.href, HTTPS_PROXY: proxy.href } }) : err(problem);
}
