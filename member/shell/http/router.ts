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
   * True if other users on this computer may call this route. All other routes are restricted to the user who runs the
   * member.
   */
  readonly isForEverybody?: boolean;
  /** True if the route uses its own encoding, so its responses are never compressed. */
  readonly isPlain?: boolean;
}

export interface Router {
  find(method: string, path: string): Route | undefined;
  /** The HTTP methods that each path supports, as listed by the `/:routes` endpoint. */
  list(): ReadonlyMap<string, readonly string[]>;
}

export function createRouter(routes: readonly Route[]): Router {
  const tables = new Map<string, { exact: Map<string, Route>; prefixes: Route[] }>();
  for (const route of routes) {
    let table = tables.get(route.method);
    if (table === undefined) {
      table = { exact: new Map(), prefixes: [] };
      tables.set(route.method, table);
    }
    table.exact.set(route.pattern, route);
    if (route.pattern.endsWith('/')) table.prefixes.push(route);
  }
  for (const { prefixes } of tables.values()) prefixes.sort((a, b) => b.pattern.length - a.pattern.length);

  return {
    find(method, path) {
      const table = tables.get(method);
      if (table === undefined) return undefined;
      return table.exact.get(path) ?? table.prefixes.find((route) => path.startsWith(route.pattern));
    },
    list() {
      const listed = new Map<string, string[]>();
      for (const route of routes) {
        const known = listed.get(route.pattern);
        if (known === undefined) listed.set(route.pattern, [route.method]);
        else known.push(route.method);
      }
      return listed;
    },
  };
}
