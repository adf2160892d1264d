/** Replays a rule, and its saved version, on the same points, and says what it sees. Nothing is sent. */
import { present } from '../../../member/base/errors/assert.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { inlineTopicName } from '../../../member/base/rules/script-topic.ts';
import {
  traceFinder,
  type RuleVersion,
  type RuleView,
  type ViewChange,
  type ViewEvent,
  type ViewQuestion,
  type Trace,
} from '../../../member/base/rules/rule-view.ts';
import type { WireValue } from '../../../member/base/values/wire-value.ts';
import { joinsWithItself, selfJoinText } from '../../../member/pipeline/check/change-traps.ts';
import { definePipeline } from '../../../member/pipeline/define.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import type { Dbrp } from '../../../member/pipeline/task-types.ts';
import { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import { jsonVars } from '../../../member/tasks/json-vars.ts';
import { pathTo } from '../alert-drill/alert-path.ts';
import type { Tags } from '../alert-drill/real-series.ts';
import { failingNode } from '../preview/failing-node.ts';
import type { PreviewAlert, PreviewNode } from '../preview/outcome.ts';
import type { Observer } from '../preview/world.ts';
import { changesOf, groupName, rankChanges, rankGroups, tellingTags } from './groups.ts';
import { curveOf, Readings } from './readings.ts';
import { chartsOf, describeNode, isolatingTags, startBoundOf, type Charted } from './rule-reading.ts';
import { SeriesWatch } from './series-watch.ts';
import { msOf, spellsOf } from './spells.ts';
import { fixedThresholds, recoveryThreshold } from './standing.ts';
import { receiversOf, stepsOf } from './steps.ts';
import { explainStop, failureText, findStop, type KnownNames } from './stop.ts';
import { runningReplayOf, tracesOf, type Watched } from './traces.ts';
import { Traffic } from './traffic.ts';

/** What one run has done. */
export interface Replayed {
  readonly definition: PipelineDefinition;
  readonly dbrps: readonly Dbrp[];
  readonly nodes: readonly PreviewNode[];
  readonly events: readonly PreviewAlert[];
  /** Why it has ended early, as a sentence. */
  readonly failure: string | null;
  /** True if a `sideload` node has lacked its files. */
  readonly usesDefaults: boolean;
}

export interface ReplayData {
  /** Runs a version from the start. `observe` is called once, before the first point. */
  replay(
    version: RuleVersion,
    observe: (definition: PipelineDefinition) => readonly Observer[],
  ): Result<Replayed, string>;
  /** What is shown. Without it, that is all the values. */
  readonly range?: { readonly fromMs: number; readonly toMs: number };
  readonly hasPoints: boolean;
  readonly lacksLeadIn: boolean;
  readonly known: KnownNames;
}

const mostEvents = 200;
const mostChanges = 3_000;

interface WatchedVersion extends Watched {
  readonly replayed: Replayed;
  readonly traffic: Traffic;
}

/** Fails if the draft can't run. */
export function seeRule(question: ViewQuestion, data: ReplayData): Result<RuleView, string> {
  const watched = watchVersion(question.draft, data, question.step);
  if (!watched.ok) return watched;

  const draft = watched.value;
  const { replayed, definition, alerts, charts, traffic } = draft;
  const compared = question.saved && watchVersion(question.saved, data);
  const saved = compared?.ok === true ? compared.value : null;

  const range = data.range ?? rangeOf(draft);
  const hasVerdict = saved !== null && !data.lacksLeadIn && [replayed, saved.replayed].every(isReliable);

  const fired = new Set(draft.events.map(({ group }) => group));
  const readings = draft.groups.filter(({ key, curves }) => curves.size > 0 || fired.has(key));
  const telling = tellingTags(readings.length > 0 ? readings : draft.groups);
  const nameBy = (tags: Tags, otherwise: string): string => groupName(tags, telling, otherwise);
  const nameOf = ({ tags, id }: Pick<PreviewAlert, 'tags' | 'id'>): string => nameBy(tags, id);

  const traces = tracesOf(draft, range, nameBy);
  const runningTraces = saved === null ? traces : tracesOf(saved, range, nameBy);
  const spells = spellsOf(draft.events, range.fromMs, traces);
  const savedSpells = saved && spellsOf(saved.events, range.fromMs, runningTraces);

  const charted = chooseChart(question, draft, traces);
  const savedChart = saved?.charts.find(({ caption }) => caption === charted?.caption);
  const versions = { draft: spells, saved: hasVerdict ? savedSpells : null, hasStandings: !replayed.usesDefaults };
  const input = charted && { question, charted, charts, readings, traces, ...range, ...versions };
  const changes = input === undefined ? new Map<string, ViewChange>() : changesOf(input, nameOf);
  const groups = input === undefined ? [] : rankGroups(input, changes);

  const running = saved ?? draft;
  const hasLevels = compared?.ok !== false && isReliable(running.replayed);
  const events = replayed.usesDefaults ? [] : draft.events.filter(({ timeNs }) => msOf(timeNs) >= range.fromMs);
  const hasValues = charted !== undefined && readings.some((group) => curveOf(charted, group).length > 0);

  return ok({
    ...range,
    hasPoints: data.hasPoints,
    measurements: definition.measurements.filter(Boolean),
    ...chartOf(charted, draft),
    savedThresholds: saved && savedChart ? fixedThresholds(savedChart, saved.groups) : [],
    groups,
    groupCount: readings.length,
    running: runningReplayOf(running, runningTraces, hasLevels),
    groupTags: telling,
    topics: alerts.flatMap((alert) => topicsOf(alert, question.draft.task)),
    events: events
      .slice(-mostEvents)
      .reverse()
      .map((event) => shownEvent(event, nameOf(event), alerts)),
    eventCount: events.length,
    changes: hasVerdict ? rankChanges(changes.values(), groups).slice(0, mostChanges) : null,
    fires: spells.length + (savedSpells?.length ?? 0) > 0,
    steps: stepsOf(replayed, traffic, question.step),
    ...troubleOf(question.draft, data, replayed, charted, hasValues),
    remarks: [...remarksOn(replayed, alerts, compared?.ok === false), ...mixingRemark(draft, traces)],
    lacksLeadIn: data.lacksLeadIn,
    canIsolate: Object.keys(isolatingTags(definition, groups[0]?.tags ?? {})).length > 0,
  });
}

const isReliable = ({ failure, usesDefaults }: Replayed): boolean => failure === null && !usesDefaults;

function watchVersion(version: RuleVersion, data: ReplayData, step?: string): Result<WatchedVersion, string> {
  const traffic = new Traffic(step);
  const watchers: { readonly charts: readonly Charted[]; readonly readings: Readings; readonly series: SeriesWatch }[] =
    [];

  const replayed = data.replay(version, (definition) => {
    const charts = chartsOf(definition);
    const readings = new Readings(charts, definition.type);
    const series = new SeriesWatch(definition);
    watchers.push({ charts, readings, series });
    return [traffic, readings, series];
  });
  if (!replayed.ok) return replayed;

  const { charts, readings, series } = present(watchers[0], 'the watchers of a run');
  const { definition, events } = replayed.value;
  const alerts = alertsAsWritten(version, definition);
  const groups = [...readings.groups.values()];
  return ok({ replayed: replayed.value, definition, alerts, charts, groups, series, events, traffic });
}

/** The one that was asked for, or else the one whose term was met when the wanted alert fired. */
function chooseChart(
  { chart, wanted: [alert] = [], firedMs }: ViewQuestion,
  { charts, groups }: Watched,
  traces: readonly Trace[],
): Charted | undefined {
  if (chart !== undefined || alert === undefined || firedMs === undefined)
    return charts[Math.min(chart ?? 0, charts.length - 1)];

  const [trace] = traceFinder(traces)(alert);
  const group = groups.find(({ key }) => key === trace?.key);
  const nodes = trace?.alerts.filter(({ id }) => id === alert.id).map(({ node }) => node) ?? [];
  const own = charts.filter((one) => nodes.includes(one.alert.name));
  const wasMet = (one: Charted): boolean =>
    group !== undefined && curveOf(one, group).findLast(({ atMs }) => atMs <= firedMs + 1_000)?.isMet === true;
  return own.find(wasMet) ?? own[0] ?? charts[0];
}

function chartOf(
  charted: Charted | undefined,
  { charts, groups }: Watched,
): Pick<RuleView, 'captions' | 'chart' | 'field' | 'kind' | 'thresholds' | 'recovery'> {
  const term = charted?.own[0];
  const kind = term?.kind === 'state' ? 'state' : 'value';

  return {
    captions: charts.map(({ caption }) => caption),
    chart: charted === undefined ? 0 : charts.indexOf(charted),
    field: term?.value.kind === 'reference' ? term.value.name : null,
    kind: term === undefined ? 'none' : kind,
    thresholds: charted === undefined ? [] : fixedThresholds(charted, groups),
    recovery: charted && recoveryThreshold(charted),
  };
}

function rangeOf({ groups, events }: Watched) {
  const curves = groups.flatMap((group) => [...group.curves.values()]);
  const ends = curves.flatMap((curve) => [...curve.slice(0, 1), ...curve.slice(-1)]).map(({ atMs }) => atMs);
  const times = [...ends, ...events.map(({ timeNs }) => msOf(timeNs))].sort((a, b) => a - b);
  return { fromMs: times[0] ?? 0, toMs: times.at(-1) ?? 0 };
}

/** A replay may give a topic to a node that has no receiver. */
function alertsAsWritten({ script, vars }: RuleVersion, replayed: PipelineDefinition): readonly AlertNode[] {
  const values = jsonVars(vars as WireValue);
  const defined = values.ok ? definePipeline(script, { vars: values.value }) : values;
  return (defined.ok ? defined.value : replayed).nodes.filter((node) => node instanceof AlertNode);
}

function topicsOf({ name, topic, handlers }: AlertNode, task: string): readonly string[] {
  return [...(topic === '' ? [] : [topic]), ...(handlers.length > 0 ? [inlineTopicName(task, name)] : [])];
}

function shownEvent(
  { timeNs, level, id, message, node }: PreviewAlert,
  name: string,
  alerts: readonly AlertNode[],
): ViewEvent {
  const alert = alerts.find((one) => one.name === node);
  return { atMs: msOf(timeNs), level, id, name, message, goesTo: (alert && receiversOf(alert)) || 'nobody' };
}

/** A reason takes every value that reaches its step, so the script runs once more. */
function troubleOf(
  version: RuleVersion,
  data: ReplayData,
  replayed: Replayed,
  charted: Charted | undefined,
  hasValues: boolean,
): Pick<RuleView, 'stop' | 'error'> {
  const { definition, nodes, dbrps, failure } = replayed;
  // A run that has ended early says nothing about the data that it has not seen.
  if (failure !== null) return { stop: null, error: failure };

  const end =
    charted?.alert ?? definition.nodes.findLast(({ children, kind }) => children.length === 0 && kind !== 'noop');
  const found = end && findStop(end, nodes);
  // A filter that does the alert's test is meant to stop normal values.
  const stop = hasValues && found === charted?.own[0]?.node ? undefined : found;
  const failing = failingNode({ nodes })?.node;
  const node = stop ?? definition.nodes.find(({ name }) => name === failing?.name);
  if (node === undefined) return { stop: null, error: null };

  const parents = node.parents.map(({ name }) => name);
  const traffic = new Traffic(undefined, parents);
  data.replay(version, () => [traffic]);

  const counted = nodes.find(({ name }) => name === node.name);
  const scene = { node, counted, dbrps, known: data.known, inputs: parents.map((name) => traffic.of(name)) };
  if (stop !== undefined) return { stop: explainStop(scene), error: null };

  const { title, line } = describeNode(node, definition);
  return {
    stop: null,
    error: `The ${title} in line ${line} fails for every point. ${failureText(scene) ?? ''}`.trim(),
  };
}

function remarksOn(
  { definition, nodes, usesDefaults }: Replayed,
  alerts: readonly AlertNode[],
  isSavedBroken: boolean,
): readonly string[] {
  const remarks: string[] = [];
  if (alerts.some((alert) => receiversOf(alert) === ''))
    remarks.push('Nobody would be notified: its alert has neither a topic nor a handler.');
  if (alerts.some((alert) => pathTo(alert).topLevel === 0))
    remarks.push('Its alert has no condition. Add .crit(), .warn() or .info().');

  const erring = nodes.find(({ errors }) => errors > 0);
  if (erring !== undefined)
    remarks.push(`${erring.name} failed for ${erring.errors} of its points: ${erring.cause ?? 'reason unknown'}.`);

  if (definition.nodes.some(joinsWithItself)) remarks.push(selfJoinText);

  if (usesDefaults) remarks.push('Uses default values, because the files of its sideload are not here.');
  if (startBoundOf(definition) !== null) remarks.push('Approximate: this depends on when the task started.');
  if (isSavedBroken) remarks.push('The saved version can’t be replayed, so nothing is compared.');
  return remarks;
}

function mixingRemark({ series }: Watched, traces: readonly Trace[]): readonly string[] {
  const [widest] = traces.filter((trace) => trace.series > 1).sort((a, b) => b.series - a.series);
  if (widest === undefined) return [];

  const { count, differing } = series.of(widest.key, widest.lastMs);
  return [`A group mixes ${count} series by ${differing.map((tag) => `"${tag}"`).join(' and ')}.`];
}
