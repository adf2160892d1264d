/** Says how each group's replayed events end, in a form that can be compared with the members' record. */
import { levelRank } from '../../../member/alerts/model/level.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import type { RunningReplay, Trace, TracedAlert } from '../../../member/base/rules/rule-view.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import type { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import type { Tags } from '../alert-drill/real-series.ts';
import type { PreviewAlert } from '../preview/outcome.ts';
import type { GroupReadings } from './readings.ts';
import { leadInMs, startBoundOf, type Charted } from './rule-reading.ts';
import type { SeriesWatch } from './series-watch.ts';
import { msOf } from './spells.ts';
import { isMet, standingOf } from './standing.ts';

/** What was seen of one version's run. */
export interface Watched {
  readonly definition: PipelineDefinition;
  /** Its alert nodes as they are written. */
  readonly alerts: readonly AlertNode[];
  readonly charts: readonly Charted[];
  readonly groups: readonly GroupReadings[];
  readonly series: SeriesWatch;
  readonly events: readonly PreviewAlert[];
}

interface Range {
  readonly fromMs: number;
  readonly toMs: number;
}

export function tracesOf(
  watched: Watched,
  { fromMs, toMs }: Range,
  nameOf: (tags: Tags, otherwise: string) => string,
): readonly Trace[] {
  const eventsByGroup = grouped(watched.events, ({ group }) => group);

  return watched.groups.map((group) => {
    const { key, tags, measurement, queryLagMs } = group;
    const events = eventsByGroup.get(key) ?? [];
    const alerts = watched.alerts.flatMap((node) => alertsOf(watched, group, node, events));
    const { count: series, lastMs, lateMs } = watched.series.of(key, toMs);

    // A recovery in the range shows that it was raised when the range began.
    const hasFired = alerts.some(({ level }) => level !== null) || events.some(({ timeNs }) => msOf(timeNs) >= fromMs);
    const name = nameOf(tags, measurement);
    return { key, name, tags, series, alerts, hasFired, lastMs: lastMs || toMs, lateMs, queryLagMs };
  });
}

function alertsOf(
  { charts }: Watched,
  group: GroupReadings,
  node: AlertNode,
  events: readonly PreviewAlert[],
): readonly TracedAlert[] {
  const byId = grouped(
    events.filter((event) => event.node === node.name),
    ({ id }) => id,
  );
  const tested = charts.filter(({ alert, own }) => alert.name === node.name && own.length > 0);
  const isMetNow = (): boolean => tested.length === 0 || tested.some((chart) => isMet(standingOf(chart, group, [], 0)));

  return Array.from(new Set([...(group.ids.get(node.name) ?? []), ...byId.keys()]), (id) => {
    const own = byId.get(id) ?? [];
    const { level = 'OK', recoverable = true } = own.at(-1) ?? {};
    const change = own[own.findLastIndex((event) => event.level !== level) + 1];
    const named = { node: node.name, topic: node.topic, id, changedMs: change ? msOf(change.timeNs) : null };
    if (level === 'OK') return { ...named, level: null, isKept: false };

    // Without recoveries, only the values say whether it lasts.
    const isKept = !isMetNow();
    return isKept && !recoverable ? { ...named, level: null, isKept: false } : { ...named, level, isKept };
  });
}

/** The alert with the highest level. Undefined if all are OK. */
export function worstOf({ alerts }: Pick<Trace, 'alerts'>): TracedAlert | undefined {
  const raised = alerts.filter(({ level }) => level !== null);
  return raised.sort((a, b) => levelRank(b.level ?? 'OK') - levelRank(a.level ?? 'OK'))[0];
}

export function runningReplayOf(
  { definition, alerts, charts, series }: Watched,
  traces: readonly Trace[],
  hasLevels: boolean,
): RunningReplay {
  const steps = traces.slice(0, 100).map(({ key, lastMs }) => series.of(key, lastMs).stepMs);
  const usualStepMs = steps.sort((a, b) => a - b)[steps.length >> 1] || 10_000;
  const hasReset = alerts.some(({ critReset, warnReset, infoReset }) => critReset ?? warnReset ?? infoReset);
  const isFiltered = charts.some(({ own }) => own.some(({ node }) => ['where', 'from'].includes(node.kind)));

  return {
    traces,
    hasLevels,
    leadInMs: leadInMs(definition, usualStepMs / 1_000),
    startBound: startBoundOf(definition),
    isQueried: definition.type === 'batch',
    canKeep: hasReset || isFiltered,
    canBeInhibited: alerts.some(({ category }) => category !== ''),
    lacksRecoveries: alerts.some(({ hasNoRecoveries }) => hasNoRecoveries),
  };
}
