/** Describes a compiled script as plain data. Whoever needs to know something about a script asks this outline. */
import { digests, hiddenText } from '../../api/hidden.ts';
import type { Millis } from '../../base/time/deadline.ts';
import type {
  KnownOutline,
  Outline,
  OutlinedAlert,
  OutlinedOutput,
  OutlinedSource,
} from '../../health/routes/outline.ts';
import { hasKnownGroups, inputShapes, type Shape } from '../check/shapes.ts';
import type { DefineOptions, PipelineDefinition } from '../definition.ts';
import { noNames } from '../editing/data-names.ts';
import type { PipelineNode } from '../graph/node.ts';
import { ancestorsOf } from '../graph/walk.ts';
import { AlertNode } from '../nodes/alert/alert.ts';
import { FromNode } from '../nodes/from.ts';
import { InfluxdbOutNode } from '../nodes/influxdb-out/influxdb-out.ts';
import { KapacitorLoopbackNode } from '../nodes/kapacitor-loopback.ts';
import { ScheduledQueryNode } from '../nodes/query/scheduled-query.ts';
import { UdfNode } from '../nodes/udf/udf.ts';
import { WindowNode } from '../nodes/window.ts';
import { alertFeeders } from '../graph/alert-feeders.ts';
import { idParts } from './id-parts.ts';
import { defineWithStandIns } from './stand-ins.ts';

export function outlineOf(task: string, script: string, options: DefineOptions = {}): Outline {
  const { defined, standIns } = defineWithStandIns(script, options);
  if (defined.ok) return outlineOfDefinition(task, defined.value, standIns);
  const isHidden = script.includes(hiddenText) || script.search(digests) >= 0;
  return { known: 'nothing', why: isHidden ? 'hidden' : 'not-compiled' };
}

export function outlineOfDefinition(
  task: string,
  { type, dbrps, nodes, declaredVars, expectedMs }: PipelineDefinition,
  standIns: readonly string[] = [],
): KnownOutline {
  const [feeding, inputOf] = [alertFeeders(nodes), inputShapes(nodes, noNames)];
  const unknown = new Set<PipelineNode>();
  for (const node of nodes)
    if ((node instanceof UdfNode && standIns.includes(node.kind)) || node.parents.some((one) => unknown.has(one)))
      unknown.add(node);
  return {
    known: standIns.length === 0 ? 'all' : 'partly',
    hasUdf: nodes.some((node) => node instanceof UdfNode),
    task,
    type,
    dbrps,
    sources: nodes.flatMap(sourcesOf),
    nodes: nodes.map((node) => ({
      name: node.name,
      kind: node.kind,
      parents: node.parents.map(({ name }) => name),
      unit: node.parents.some((one) => unknown.has(one)) ? 'unknown' : unitOf(node),
      feedsAlert: feeding.has(node),
      isQuiet: node.isQuiet,
      ...((node instanceof ScheduledQueryNode || node instanceof InfluxdbOutNode) && { influxdb: node.cluster }),
    })),
    alerts: nodes.filter((node) => node instanceof AlertNode).map((node) => alertOf(task, node, inputOf(node))),
    outputs: nodes.flatMap((node) => outputOf(node) ?? []),
    varNames: [...declaredVars.keys()],
    expectedMs,
  };
}

function unitOf({ parents: [parent], provides }: PipelineNode): 'points' | 'batches' {
  return (parent?.provides ?? provides) === 'batch' ? 'batches' : 'points';
}

function sourcesOf(node: PipelineNode): readonly OutlinedSource[] {
  if (node instanceof FromNode)
    return [
      { node: node.name, db: node.database, rp: node.retentionPolicy, measurement: node.measurement, everyMs: 0 },
    ];
  if (!(node instanceof ScheduledQueryNode)) return [];
  const [settings, own] = [node.settings(), { node: node.name, everyMs: periodOf(node) }];
  const sources = settings.ok ? settings.value.sources : [];
  return sources.length === 0
    ? [{ ...own, db: null, rp: null, measurement: null }]
    : sources.map(({ database, retentionPolicy, name }) => ({
        ...own,
        db: database,
        rp: retentionPolicy,
        measurement: name || null,
      }));
}

/** A cron schedule counts with the longest of its first few intervals, so that a weekend is no outage. */
const cronIntervals = 10;

function periodOf(node: PipelineNode): Millis {
  if (node instanceof WindowNode) return Math.max(Number(node.periodNs), Number(node.everyNs)) / 1e6;
  if (!(node instanceof ScheduledQueryNode)) return 0;
  const schedule = node.schedule();
  if (node.cron === '' || !schedule.ok) return Math.max(0, Number(node.everyNs) / 1e6);
  let [longestMs, last] = [0, schedule.value.next(0n)];
  for (let count = 0; count < cronIntervals && last !== undefined; count++) {
    const next = schedule.value.next(last);
    longestMs = Math.max(longestMs, Number((next ?? last) - last) / 1e6);
    last = next;
  }
  return longestMs;
}

function alertOf(task: string, node: AlertNode, { isClosed, groups, fields }: Shape): OutlinedAlert {
  const isKnown = isClosed && !groups.includes('*') && hasKnownGroups(node);
  const raised = { OK: !node.hasNoRecoveries, INFO: node.info, WARNING: node.warn, CRITICAL: node.crit };
  const above = [...ancestorsOf([node])];
  return {
    from: `the task ${task}`,
    task,
    name: measurementOf(node),
    levels: (['OK', 'INFO', 'WARNING', 'CRITICAL'] as const).filter((level) => Boolean(raised[level])),
    tags: isKnown ? groups : undefined,
    fields: isKnown ? [...fields.keys()] : undefined,
    ...(node.hasNoRecoveries && {
      noRecovery: { cause: 'script' as const, remedy: `Remove noRecoveries() from the task ${task}` },
    }),
    isSentOnce: node.isStateChangesOnly && node.stateChangesIntervalNs === 0n && !node.usesFlapping,
    node: node.name,
    topic: node.topic,
    id: idParts(task, node, groups),
    handlers: node.handlers.map(({ kind, options }) => ({ kind, options })),
    isDeadman: above.some(({ kind }) => kind === 'stats'),
    periodMs: above.reduce((most, one) => Math.max(most, periodOf(one)), 0),
    category: node.category,
    inhibits: node.inhibits,
  };
}

/** Undefined unless the points come straight from one measurement. */
export function measurementOf(node: PipelineNode): string | undefined {
  if (node instanceof FromNode) return node.measurement === '' ? undefined : node.measurement;
  const [parent, ...others] = node.parents;
  return parent === undefined || others.length > 0 || !hasKnownGroups(node) ? undefined : measurementOf(parent);
}

function outputOf(node: PipelineNode): OutlinedOutput | undefined {
  if (node instanceof InfluxdbOutNode || node instanceof KapacitorLoopbackNode) {
    const into = { db: node.database, rp: node.retentionPolicy, measurement: node.measurement };
    return { node: node.name, kind: node instanceof InfluxdbOutNode ? 'influxDBOut' : 'loopback', into };
  }
  if (node instanceof UdfNode) return undefined;
  if (node.kind === 'http_out') return { node: node.name, kind: 'httpOut' };
  if (node.kind === 'http_post') return { node: node.name, kind: 'httpPost' };
  return node.kind.endsWith('_autoscale') ? { node: node.name, kind: 'autoscale' } : undefined;
}
