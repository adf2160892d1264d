/** `GET /debug/vars`: this member's identity, its workload, and statistics for its tasks and topics. */
import { debugVarsPath, basePath } from '../../api/paths.ts';
import type { Sent, SentFields } from '../../api/routes/route.ts';
import type { debugVars } from '../../api/routes/server.ts';
import { formatGoDuration } from '../../base/time/duration.ts';
import { compactJson, type GoJson } from '../../io/documents/go-json.ts';
import type { MemberFigures, Statistic } from '../../io/metrics/statistics.ts';
import type { Route } from '../router.ts';

export interface DebugVarsApi {
  readonly version: string;
  readonly host: string;
  clusterId(): string;
  serverId(): string;
  figures(): MemberFigures;
  statistics(): Iterable<Statistic>;
  readonly commandLine: readonly string[];
}

export function debugVarsRoutes(api: DebugVarsApi): readonly Route[] {
  return [
    {
      method: 'GET',
      pattern: basePath + debugVarsPath,
      isDebug: true,
      isForEverybody: true,
      handle: () => ({ kind: 'pieces', status: 200, pieces: lines(api), heldItems: 0 }),
    },
  ];
}

/**
 * Formats an object with one property per line, as in Kapacitor 1.5.4, because people search the output with `grep`.
 */
function* lines(api: DebugVarsApi): Generator<string> {
  const members: Readonly<Record<string, GoJson>> = view(api);
  let before = '{';
  for (const [name, value] of Object.entries(members)) {
    yield `${before}\n${JSON.stringify(name)}: `;
    if (name === 'kapacitor') yield* statisticsPieces(api);
    else yield compactJson(value);
    before = ',';
  }
  yield '\n}\n';
}

/** Formats the average execution time as text, as 1.5.4 does. Telegraf's plugin crashes if it finds a number. */
function durationText({ avg_exec_time_ns: average }: Statistic['values']): { readonly avg_exec_time_ns?: string } {
  return typeof average === 'number' ? { avg_exec_time_ns: formatGoDuration(BigInt(Math.round(average))) } : {};
}

const identityOf = (api: DebugVarsApi) => ({ cluster_id: api.clusterId(), host: api.host, server_id: api.serverId() });

/** Thousands of tasks give megabytes. */
function* statisticsPieces(api: DebugVarsApi): Generator<string> {
  const identity = identityOf(api);
  let index = 0;
  yield '{';
  for (const { name, tags, values } of api.statistics()) {
    const shown = {
      name,
      tags: { ...tags, ...identity },
      values: { ...values, ...durationText(values) },
    } satisfies Record<keyof Sent<typeof debugVars>['kapacitor'][string], GoJson>;
    // Any unique key will do. Kapacitor 1.5.4 uses random keys, so clients identify a statistic by its name and tags.
    yield `${index === 0 ? '' : ','}${compactJson(`${name}-${index++}`)}:${compactJson(shown)}`;
  }
  yield '}';
}

/** `lines` fills in `kapacitor`. */
function view(api: DebugVarsApi): SentFields<typeof debugVars> & Readonly<Record<string, GoJson>> {
  const identity = identityOf(api);
  const { enabledTasks, subscriptions, tasks, memory } = api.figures();
  return {
    cluster_id: identity.cluster_id,
    cmdline: api.commandLine,
    host: api.host,
    kapacitor: null,
    memstats: {
      Alloc: memory.heapUsed,
      HeapAlloc: memory.heapUsed,
      HeapInuse: memory.heapUsed,
      HeapSys: memory.heapTotal,
      Sys: memory.rss,
      External: memory.external,
    },
    num_enabled_tasks: enabledTasks,
    num_subscriptions: subscriptions,
    num_tasks: tasks,
    platform: 'OSS',
    product: 'kapacitor',
    server_id: identity.server_id,
    version: api.version,
  };
}
