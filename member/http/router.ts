/**
 * Finds the route for a request's method and path. An exact match wins. Otherwise the longest matching pattern that
 * ends in `/` is used (http-api.md#every-request).
 */
import type { Handler } from './exchange.ts';

export type Method = 'GET' | 'POST' | 'PATCH' | 'PUT' | 'DELETE' | 'HEAD' | 'OPTIONS';

export const methods: readonly Method[] = ['PATCH', 'PUT', 'DELETE', 'HEAD', 'OPTIONS', 'GET', 'POST'];

export interface Route {
  readonly method: Method;
  /** The full URL path. If it ends in `/`, it also matches every path below it. */
  readonly pattern: string;
  readonly handle: Handler;
  /** True if the route needs no credentials while `pprof-enabled` is on. */
  readonly isDebug?: boolean;
  /** True if the route never needs credentials. */
  readonly needsNoLogin?: boolean;
  /**
   * True if the route stays open where the API is restricted: to the user who runs the member, or to its own computer.
   */
  readonly isForEverybody?: boolean;
  /** True if the record of changes gets a line although the method is GET. */
  readonly isRecorded?: boolean;
  /** True if the route uses its own encoding, so its responses are never compressed. */
  readonly isPlain?: boolean;
}

export interface Router {
  find(method: string, path: string): Route | undefined;
  /** The HTTP methods that each path supports, as listed by the `/:routes` endpoint. */
  list(): ReadonlyMap<string, readonly string[]>;
}

export function createRouter(routes: readonly Route[]): Router {
  // An exact match is also the longest possible one, so the first match in this order is the best.
  const longestFirst = routes.toSorted((a, b) => b.pattern.length - a.pattern.length);
  return {
    find: (method, path) => longestFirst.find((route) => route.method === method && matches(route.pattern, path)),
    list() {
      const listed = new Map<string, string[]>();
      for (const { pattern, method } of routes) listed.set(pattern, [...(listed.get(pattern) ?? []), method]);
      return listed;
    },
  };
}

function matches(pattern: string, path: string): boolean {
  return pattern === path || (pattern.endsWith('/') && path.startsWith(pattern));
}
