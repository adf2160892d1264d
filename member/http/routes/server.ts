/** Routes for the server itself: ping, the list of routes, log level, profiles (http-api.md#server). */
import { parseLogLevel, type LogLevel } from '../../io/log/log-event.ts';
import { declined } from '../../base/rules/declined.ts';
import { isWireObject } from '../../base/values/wire-value.ts';
import { basePath, previewPath } from '../../api/paths.ts';
import { failure, json, noContent } from '../exchange.ts';
import { readJson } from '../json-body.ts';
import { methods, type Route } from '../router.ts';
import { pprofRoutes } from './pprof.ts';

export interface ServerApi {
  setLogLevel(level: LogLevel): void;
  /** Returns all of the member's routes, including those for the outputs of running tasks. */
  routes(): ReadonlyMap<string, readonly string[]>;
  readonly commandLine: readonly string[];
}

export function serverRoutes(api: ServerApi): readonly Route[] {
  return [
    { method: 'GET', pattern: `${basePath}/ping`, isForEverybody: true, handle: () => noContent },
    { method: 'HEAD', pattern: `${basePath}/ping`, isForEverybody: true, handle: () => noContent },
    // InfluxDB's clients ask here, and InfluxDB needs no login for it.
    ...(['GET', 'HEAD'] as const).map((method) => ({
      method,
      pattern: '/ping',
      isForEverybody: true,
      needsNoLogin: true,
      handle: () => noContent,
    })),
    { method: 'GET', pattern: `${basePath}/:routes`, handle: () => json(allRoutes(api)) },
    {
      method: 'POST',
      pattern: `${basePath}/loglevel`,
      handle: async (exchange) => {
        const body = await readJson(exchange);
        if (!body.ok) return failure(400, `invalid json: ${body.error}`);
        const given = isWireObject(body.value) ? body.value['level'] : undefined;
        const level = parseLogLevel(typeof given === 'string' ? given : '');
        if (level === undefined) return failure(400, 'invalid log level');
        api.setLogLevel(level);
        return noContent;
      },
    },
    // Chronograf reads the status 404 as "Flux tasks are switched off".
    ...(['GET', 'POST'] as const).map((method) => ({
      method,
      pattern: `${basePath}/api/v2/tasks`,
      handle: () => failure(404, declined.fluxTasks),
    })),
    ...pprofRoutes(api.commandLine),
  ];
}

/**
 * Lists the routes plus two catch-all patterns: `/` for unknown paths, which return 404, and `/kapacitor/v1preview/`,
 * which the server rewrites to `v1`. Both are listed with every HTTP method.
 */
function allRoutes(api: ServerApi): Record<string, readonly string[]> {
  const routes = [...api.routes(), ['/', methods] as const, [`${previewPath}/`, methods] as const];
  return Object.fromEntries(routes.sort(([a], [b]) => (a < b ? -1 : 1)));
}
