/** Makes the table of a rule's groups, and ranks it. */
import { levelRank } from '../../../member/alerts/model/level.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import {
  traceFinder,
  type ViewChange,
  type ViewGroup,
  type ViewQuestion,
  type Spell,
  type Standing,
  type Trace,
  type TracedAlert,
} from '../../../member/base/rules/rule-view.ts';
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import { expressionText } from '../../../member/pipeline/nodes/alert/definition/terms.ts';
import { pathTo } from '../alert-drill/alert-path.ts';
import type { Tags } from '../alert-drill/real-series.ts';
import { tickSeconds } from '../alert-drill/timing.ts';
import { curveOf, type GroupReadings, type Reading } from './readings.ts';
import type { Charted } from './rule-reading.ts';
import { changedSpells, type AlertSpells } from './spells.ts';
import { isMet, standingOf, thinned } from './standing.ts';
import { worstOf } from './traces.ts';

export interface GroupsInput {
  readonly question: ViewQuestion;
  readonly charted: Charted;
  readonly charts: readonly Charted[];
  readonly readings: readonly GroupReadings[];
  readonly traces: readonly Trace[];
  /** Those of all alert nodes. `saved` is null if there is nothing to compare. */
  readonly draft: readonly AlertSpells[];
  readonly saved: readonly AlertSpells[] | null;
  readonly fromMs: number;
  readonly toMs: number;
  /** False if the thresholds are not the real ones. */
  readonly hasStandings: boolean;
}

/** One of a group's values, and where it stands. */
interface Tested {
  readonly chart: Charted;
  readonly standing: Standing;
}

const mostNamedSpells = 3;
const resets = { CRITICAL: 'critReset', WARNING: 'warnReset', INFO: 'infoReset' } as const;
const drawnGroups = 12;
const mostGroups = 3_000;
const mostSpells = 200;
const changeOrder = ['lost', 'gained', 'moved', undefined];
const standingOrder = ['beyond', 'holding', 'state', 'brief', 'near', 'unknown'];

/** The tags that name a group. Of many tags, those are the host and the ones in which the groups differ. */
export function tellingTags(groups: readonly { readonly tags: Tags }[]): readonly string[] {
  const names = [...new Set(groups.flatMap(({ tags }) => Object.keys(tags)))];
  const telling = names.filter((name) => groups.some(({ tags }) => tags[name] !== groups[0]?.tags[name]));
  const isNaming = (name: string): boolean =>
    names.length <= 2 || telling.length === 0 || telling.includes(name) || name === 'host';
  return names.filter(isNaming).sort((a, b) => Number(b === 'host') - Number(a === 'host'));
}

export function groupName(tags: Tags, telling: readonly string[], otherwise: string): string {
  return telling.flatMap((name) => tags[name] || []).join(' ') || otherwise;
}

/** By the groups' keys. An edit renumbers the nodes, so all of a group's alerts count together. */
export function changesOf(
  { draft, saved }: GroupsInput,
  nameOf: (alert: AlertSpells) => string,
): ReadonlyMap<string, ViewChange> {
  const before = grouped(saved ?? draft, ({ group }) => group);
  const after = grouped(draft, ({ group }) => group);
  const spellsIn = (alerts: readonly AlertSpells[] = []): readonly Spell[] => alerts.flatMap(({ spells }) => spells);

  const changes = [...new Map([...before, ...after])].flatMap(([key, [alert]]) => {
    const [first, ...others] = changedSpells(spellsIn(before.get(key)), spellsIn(after.get(key)));
    if (first === undefined) return [];

    const rest = { others: others.slice(0, mostNamedSpells), otherCount: others.length };
    return [[key, { ...first, ...rest, key, name: nameOf(alert) }] as const];
  });

  return new Map(changes);
}

/** Sorts the changes like their groups, so that the headline names the group that the chart shows. */
export function rankChanges(changes: Iterable<ViewChange>, groups: readonly ViewGroup[]): readonly ViewChange[] {
  const inGroupOrder = groups.flatMap(({ change }) => change ?? []);
  return [...new Set([...inGroupOrder, ...changes])].sort(byWeight);
}

function byWeight(a: ViewChange | null, b: ViewChange | null): number {
  const byKind = changeOrder.indexOf(a?.kind) - changeOrder.indexOf(b?.kind);
  return a === null || b === null ? byKind : byKind || bySeverity(a.spell, b.spell);
}

function bySeverity(a: Spell, b: Spell): number {
  return levelRank(b.level) - levelRank(a.level) || Number(b.toMs === null) - Number(a.toMs === null);
}

export function rankGroups(input: GroupsInput, changes: ReadonlyMap<string, ViewChange>): readonly ViewGroup[] {
  const { question, charted, readings, fromMs, toMs } = input;
  const traces = new Map(input.traces.map((trace) => [trace.key, trace]));
  const draft = grouped(input.draft, ({ group }) => group);
  const saved = grouped(input.saved ?? [], ({ group }) => group);
  const usualGaps = new Map(input.charts.map((chart) => [chart, usualGapMs(chart, readings)]));
  const merged = (alerts: readonly AlertSpells[] = []): readonly Spell[] =>
    alerts
      .flatMap(({ spells }) => spells.slice(-mostSpells))
      .sort((a, b) => a.fromMs - b.fromMs || levelRank(a.level) - levelRank(b.level));

  const rows = readings.flatMap((group) => {
    const { key, tags } = group;
    const trace = traces.get(key);
    if (trace === undefined) return [];

    const worst = input.hasStandings ? worstOf(trace) : undefined;
    const { chart, standing } = decidingOf(input, group, draft.get(key) ?? [], worst);
    const curve = curveOf(chart, group);
    const last = curve.at(-1);

    const row: ViewGroup = {
      id: (worst ?? trace.alerts.find(({ node }) => node === chart.alert.name) ?? trace.alerts[0])?.id ?? key,
      key,
      tags,
      name: trace.name,
      value: last?.value ?? null,
      field: fieldName(chart, charted),
      atMs: last?.atMs ?? toMs,
      isOld: isOld(curve, usualGaps.get(chart) ?? 0, toMs),
      extreme: extremeOf(chart, curve, fromMs),
      standing: input.hasStandings ? standing : { kind: 'unknown' },
      spells: input.hasStandings ? merged(draft.get(key)) : [],
      savedSpells: merged(saved.get(key)),
      raised: worst?.level ? { level: worst.level, fromMs: worst.changedMs ?? toMs } : null,
      reset: worst?.level ? resetOf(chart, standing, worst.level) : null,
      series: trace.series,
      change: changes.get(key) ?? null,
      ...(chart.alert.watchedName !== '' && { deadman: deadmanOf(chart, curve, trace) }),
    };
    return { row, curve: curveOf(charted, group) };
  });
  rows.sort((a, b) => byRank(a.row, b.row));

  const find = traceFinder(input.traces);
  const wanted = new Set(
    question.wanted?.flatMap((alert) =>
      find(alert)
        .slice(0, drawnGroups)
        .map(({ key }) => key),
    ),
  );
  return rows.flatMap(({ row, curve }, index) => {
    if (index < drawnGroups || wanted.has(row.key)) return { ...row, ...curvesOf(charted, curve, fromMs) };
    return index < mostGroups ? row : [];
  });
}

/** The value that explains a group's level: the one that is met, in whichever node. Otherwise it is the charted one. */
function decidingOf(
  { charted, charts, fromMs }: GroupsInput,
  group: GroupReadings,
  spells: readonly AlertSpells[],
  worst: TracedAlert | undefined,
): Tested {
  const known = [...new Set([charted, ...charts])].filter((chart) => curveOf(chart, group).length > 0);
  const all = known.map((chart) => {
    const own = spells.find(({ node }) => node === chart.alert.name)?.spells ?? [];
    return { chart, standing: standingOf(chart, group, own, fromMs) };
  });
  const [first = { chart: charted, standing: { kind: 'unknown' } as const }] = all;
  if (worst === undefined) return all.find(({ standing }) => standing.kind === 'holding') ?? first;

  const own = all.filter(({ chart }) => chart.alert.name === worst.node);
  const met = own.filter(({ standing }) => isMet(standing));
  return met.find(({ standing }) => 'level' in standing && standing.level === worst.level) ?? met[0] ?? own[0] ?? first;
}

function deadmanOf({ alert }: Charted, counts: readonly Reading[], trace: Trace): NonNullable<ViewGroup['deadman']> {
  const filters = pathTo(alert).nodes.filter(({ kind }) => kind === 'from' || kind === 'where');
  const parts = filters.flatMap(lambdasOf).flatMap((lambda) => partsOf(lambda));

  // A filter on the group's own tags passes all of its points, or none.
  const isFiltered = parts.some((part) => part.kind === 'reference' && !Object.hasOwn(trace.tags, part.name));
  return { silentSinceMs: silentSince(counts, trace), isFiltered };
}

/** The time of a group's last point, if a deadman counts none, and none has arrived since that count fell to 0. */
function silentSince(counts: readonly Reading[], { lastMs }: Trace): number | null {
  const firstZero = counts[counts.findLastIndex(({ value }) => value !== 0) + 1];
  return firstZero !== undefined && lastMs > 0 && lastMs <= firstZero.atMs ? lastMs : null;
}

/** Null if both charts have the same value. */
function fieldName(chart: Charted, charted: Charted): string | null {
  if (chart.name !== charted.name) return chart.name;
  return chart.own[0]?.node.parents[0] === charted.own[0]?.node.parents[0] ? null : chart.caption;
}

function extremeOf({ own }: Charted, curve: readonly Reading[], fromMs: number): number | null {
  const isAbove = own[0]?.operator?.startsWith('<') !== true;
  const numbers = curve.flatMap(({ atMs, value }) => (atMs >= fromMs && typeof value === 'number' ? value : []));
  return numbers.length === 0 ? null : numbers.reduce((a, b) => (isAbove ? Math.max(a, b) : Math.min(a, b)));
}

function resetOf({ alert }: Charted, standing: Standing, level: Spell['level']): string | null {
  const condition = alert[resets[level]]?.expression;
  const isAtLevel = isMet(standing) && (!('level' in standing) || standing.level === level);
  return condition === undefined || isAtLevel ? null : `${resets[level]}(${expressionText(condition)})`;
}

/** How often a value comes: by the rule's own times, or else as in most groups. 0 if that is not known. */
function usualGapMs(chart: Charted, readings: readonly GroupReadings[]): number {
  const gaps = readings.flatMap((group) => {
    const [before, last] = curveOf(chart, group).slice(-2);
    return before === undefined || last === undefined ? [] : last.atMs - before.atMs;
  });

  const tickMs = 1_000 * Math.max(...pathTo(chart.alert).nodes.map(tickSeconds));
  return Math.max(tickMs, gaps.sort((a, b) => a - b)[gaps.length >> 1] ?? 0);
}

/** A minute allows for late points. One value alone doesn't say when the next is due. */
function isOld(curve: readonly Reading[], usualMs: number, toMs: number): boolean {
  const lastMs = curve.at(-1)?.atMs ?? toMs;
  const gapMs = Math.max(usualMs, lastMs - (curve.at(-2)?.atMs ?? lastMs));
  return gapMs > 0 && toMs - lastMs > 60_000 + 2 * gapMs;
}

function byRank(a: ViewGroup, b: ViewGroup): number {
  const level = ({ raised }: ViewGroup): number => levelRank(raised?.level ?? 'OK');
  const kind = ({ standing }: ViewGroup): number =>
    standingOrder.indexOf(standing.kind === 'brief' ? 'near' : standing.kind);
  const distance = ({ standing }: ViewGroup): number => {
    if (standing.kind === 'state') return Number(!standing.isMet);
    if (standing.kind === 'unknown') return 0;
    return standing.kind === 'beyond' || standing.kind === 'holding' ? -standing.distance : standing.distance;
  };

  return (
    byWeight(a.change, b.change) ||
    level(b) - level(a) ||
    Number(a.isOld) - Number(b.isOld) ||
    Number(a.field !== null) - Number(b.field !== null) ||
    kind(a) - kind(b) ||
    distance(a) - distance(b) ||
    (a.key < b.key ? -1 : 1)
  );
}

function curvesOf(
  { own: [term] }: Charted,
  all: readonly Reading[],
  fromMs: number,
): Pick<ViewGroup, 'curve' | 'bound'> {
  const readings = all.filter(({ atMs }) => atMs >= fromMs);
  const valueOf = (reading: Reading): number => Number(term?.kind === 'state' ? reading.isMet : reading.value);
  const points = readings.map((reading) => [reading.atMs, valueOf(reading)] as const);
  const curve = thinned(points.filter(([, value]) => Number.isFinite(value)));
  if (term?.kind !== 'moving') return { curve };

  const bound = readings.flatMap(({ atMs, threshold }) =>
    threshold === undefined ? [] : [[atMs, threshold] as const],
  );
  return { curve, bound: thinned(bound) };
}
