/** What a member tells monitoring tools: through `/debug/vars`, `/health`, `/metrics` and `[stats]`. */
import { version } from '../base/version.ts';
import type { debugVarsRoutes } from '../shell/http/routes/debug-vars.ts';
import type { HealthApi } from '../shell/http/routes/health.ts';
import { handlerErrors } from '../shell/statistics/cluster-statistics.ts';
import { memberStatistics, type MemberFigures, type Statistic } from '../shell/statistics/statistics.ts';
import { LaterWarnings } from './later-warnings.ts';
import type { Parts } from './services.ts';
import { healthProblems, lastingWarnings, publicLacks, publicWarnings, warningsOf } from './warnings.ts';

export function debugVars(parts: Parts): Parameters<typeof debugVarsRoutes>[0] {
  const { options, member } = parts;
  return {
    version: version.compatible,
    host: options.config.hostname,
    clusterId: () => member.clusterId(),
    serverId: () => member.memberId,
    figures: () => figuresOf(parts),
    statistics: () => runningStatistics(parts),
    commandLine: options.commandLine,
  };
}

export function healthApi(parts: Parts): HealthApi {
  return {
    clusterId: () => parts.member.clusterId(),
    problems: () => healthProblems(parts),
    lacks: () => publicLacks(parts.member.lacks(), parts.live.current()),
    warnings: () => publicWarnings(warningsOf(parts), parts.live.current()),
    statistics: () => [...allStatistics(parts), ...handlerErrors(parts.member.topics.handlerBacklogs())],
  };
}

/** Returns a reader for what `[stats]` writes. It remembers which warnings it has seen. */
export function writtenStatistics(parts: Parts): () => readonly Statistic[] {
  const later = new LaterWarnings();
  return () => [...allStatistics(parts), ...later.statistics(lastingWarnings(parts))];
}

function allStatistics(parts: Parts): readonly Statistic[] {
  return [...memberStatistics(figuresOf(parts)), ...runningStatistics(parts)];
}

function runningStatistics(parts: Parts): readonly Statistic[] {
  const expiresMs = parts.options.api.certificateExpiresMs();
  return [
    { name: 'health', tags: {}, values: { warnings: lastingWarnings(parts).length } },
    ...(expiresMs === undefined ? [] : [{ name: 'https_certificate', tags: {}, values: { expires_ms: expiresMs } }]),
    ...parts.statistics(),
  ];
}

function figuresOf({ tasks, keepers }: Parts): MemberFigures {
  const all = [...tasks.catalog().tasks.values()];
  return {
    enabledTasks: all.filter((task) => task.status === 'enabled').length,
    tasks: all.length,
    subscriptions: keepers.count(),
    uptimeSeconds: process.uptime(),
    memory: process.memoryUsage(),
  };
}
