/** `GET /debug/vars`: this member's identity, its workload, and statistics for its tasks and topics. */
import { formatGoDuration } from '../../../base/duration.ts';
import { basePath } from '../../../api/paths.ts';
import { compactJson, type GoJson } from '../../json/go-json.ts';
import type { Route } from '../router.ts';
import type { MemberFigures, Statistic } from '../../statistics/statistics.ts';

export interface DebugVarsApi {
  readonly version: string;
  readonly host: string;
  clusterId(): string;
  serverId(): string;
  figures(): MemberFigures;
  statistics(): readonly Statistic[];
  readonly commandLine: readonly string[];
}

export function debugVarsRoutes(api: DebugVarsApi): readonly Route[] {
  return [
    {
      method: 'GET',
      pattern: `${basePath}/debug/vars`,
      isDebug: true,
      isForEverybody: true,
      handle: () => ({ kind: 'text', status: 200, text: lines(view(api)) }),
    },
  ];
}

/**
 * Formats an object with one property per line, as in Kapacitor 1.5.4, because people search the output with `grep`.
 */
function lines(members: Readonly<Record<string, GoJson>>): string {
  const texts = Object.entries(members).map(([name, value]) => `${JSON.stringify(name)}: ${compactJson(value)}`);
  return `{\n${texts.join(',\n')}\n}\n`;
}

/** Formats the average execution time as text, as 1.5.4 does. Telegraf's plugin crashes if it finds a number. */
function durationText({ avg_exec_time_ns: average }: Statistic['values']): { readonly avg_exec_time_ns?: string } {
  return typeof average === 'number' ? { avg_exec_time_ns: formatGoDuration(BigInt(Math.round(average))) } : {};
}

function view(api: DebugVarsApi): Readonly<Record<string, GoJson>> {
  const identity = { cluster_id: api.clusterId(), host: api.host, server_id: api.serverId() };
  const kapacitor: Record<string, GoJson> = {};
  api.statistics().forEach((statistic, index) => {
    // Any unique key will do. Kapacitor 1.5.4 uses random keys, so clients identify a statistic by its name and tags.
    kapacitor[`${statistic.name}-${index}`] = {
      name: statistic.name,
      tags: { ...statistic.tags, ...identity },
      values: { ...statistic.values, ...durationText(statistic.values) },
    };
  });
  const { enabledTasks, subscriptions, tasks, memory } = api.figures();
  return {
    cluster_id: identity.cluster_id,
    cmdline: api.commandLine,
    host: api.host,
    kapacitor,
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
