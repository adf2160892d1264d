/**
 * A drill continues a few real series, and searches for an incident that makes one alert node fire. It then sees
 * whether other series end that alert, and whether normal values do (plan-and-apply.md#shown-and-not-shown).
 */
import { errorText } from '../../../member/base/errors/error-text.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import type { PreparedScript } from '../backtest/script-run.ts';
import { PreviewEnded, type Bounds } from '../preview/bounds.ts';
import { callsAny, type AlertPath } from './alert-path.ts';
import { proposeIncidents, type Incident } from './incidents.ts';
import { findMixedGroup, type MixedGroup } from './mixed-group.ts';
import { nearestIncident } from './nearest-incident.ts';
import { Player, type Played } from './player.ts';
import type { RealSeries } from './real-series.ts';
import { nodeDelaySeconds } from './timing.ts';

export interface FiredDrill {
  readonly kind: 'fired';
  readonly incident: Incident;
  /** The rank of the level that it has reached. */
  readonly level: number;
  /** True if one series is not enough, as behind the mean of a fleet. */
  readonly needsAll: boolean;
  /** Set if the group that has fired has several series. */
  readonly mixed: MixedGroup | undefined;
  /** True if it has fired only because the values before were perfectly steady. */
  readonly isOutlier: boolean;
  /** True if the old version's incident no longer reaches its level. */
  readonly hasMoved: boolean;
  /** `undone` means that other series have ended the alert during the incident. */
  readonly ending: 'recovers' | 'stuck' | 'undone';
  /** The node that stops normal points, if one does. */
  readonly endsAt: PipelineNode | undefined;
}

export type DrillResult =
  | FiredDrill
  | { readonly kind: 'silent'; readonly endsAt: PipelineNode | undefined }
  | { readonly kind: 'failing' | 'unplayable'; readonly error: string }
  | {
      readonly kind:
        | 'no-condition'
        | 'no-data'
        | 'no-interval'
        | 'always-firing'
        | 'flapping'
        | 'clock'
        | 'over-budget';
    };

export interface DrillOrder {
  readonly script: PreparedScript;
  readonly path: AlertPath;
  /** The series of each `from` or `query` node on the path, the likeliest first. */
  readonly sources: readonly (readonly RealSeries[])[];
  readonly budget: Bounds;
  /** The drill of the old version, whose incident is tried first. */
  readonly earlier?: FiredDrill | undefined;
}

export interface FoundIncident {
  readonly incident: Incident;
  readonly played: Played;
}

/** A series with its join partners, and what their normal values do. */
interface Candidate {
  readonly lead: RealSeries;
  readonly series: readonly RealSeries[];
  readonly calm: Played;
}

const clockFunctions = ['minute', 'hour', 'weekday', 'day', 'month', 'year', 'now'];
const mostCandidates = 8;
const mostSearches = 2;
const mostNeighbours = 4;
/** After n steady points, `sigma` can reach about the root of n. */
export const ticksForSigma = 50;

export function runDrill(order: DrillOrder): DrillResult {
  const { path, sources } = order;
  if (path.topLevel === 0) return { kind: 'no-condition' };
  if (sources.length === 0 || sources.some(({ length }) => length === 0)) return { kind: 'no-data' };

  // What a deadman, a window or a query sees depends on how often points come.
  const needsInterval = path.nodes.some((node) => nodeDelaySeconds(node) > 0);
  const usable = needsInterval
    ? sources.map((all) => all.filter(({ isIntervalGuessed }) => isIntervalGuessed !== true))
    : sources;
  if (usable.some(({ length }) => length === 0)) return { kind: 'no-interval' };

  return drillSources({ ...order, sources: usable });
}

function drillSources(order: DrillOrder): DrillResult {
  const { script, path, budget } = order;

  try {
    const result = drillWith(new Player(script, path, budget), order);
    if (result.kind !== 'silent' && result.kind !== 'fired') return result;

    const level = result.kind === 'fired' ? result.level : 0;
    if (level === 0 && callsAny(path, clockFunctions)) return { kind: 'clock' };
    if (level === path.topLevel || !callsAny(path, ['sigma'])) return result;

    const longer = drillWith(new Player(script, path, budget, ticksForSigma), order);
    if (longer.kind !== 'fired' || longer.level <= level) return result;
    return { ...longer, isOutlier: true, hasMoved: longer.hasMoved || order.earlier?.isOutlier === false };
  } catch (error) {
    return error instanceof PreviewEnded ? { kind: 'over-budget' } : { kind: 'unplayable', error: errorText(error) };
  }
}

/** Finds the first incident that reaches the highest level. With `prefersLasting`, an alert that ends by itself counts less. */
export function findIncident(
  player: Player,
  series: readonly RealSeries[],
  incidents: readonly Incident[],
  prefersLasting = false,
): FoundIncident | undefined {
  let best: FoundIncident | undefined;
  let bestScore = 0;

  for (const incident of incidents) {
    const played = player.play(series, incident);
    const score = prefersLasting && !played.isOpen ? played.level - 0.5 : played.level;
    if (score <= bestScore) continue;

    best = { incident, played };
    bestScore = score;
    if (score === player.path.topLevel) break;
  }

  return best;
}

function drillWith(player: Player, order: DrillOrder): DrillResult {
  const { path, sources, earlier } = order;
  let result: DrillResult | undefined;
  let searches = 0;

  for (const candidate of candidatesToTry(player, sources)) {
    const { series, calm } = candidate;
    if (calm.failure !== undefined) return result ?? { kind: 'failing', error: calm.failure };
    if (calm.wasFiring) return result ?? { kind: 'always-firing' };

    // The search leaves the neighbours out. That is cheaper, and is the control for what they change.
    const repeated = earlier === undefined ? [] : [retarget(earlier.incident, series)];
    const found = findIncident(player, series, [...repeated, ...proposeIncidents(path, series, 'narrow')]);
    if (found !== undefined) {
      // The calm phase can't tell this, because a correct rule may fire once while its first window fills.
      const control = player.play(series, { targets: [], changes: [] });
      if (control.level > 0) return { kind: 'flapping' };

      const hasMoved = repeated.some((incident) => {
        const { level } = incident === found.incident ? found.played : player.play(series, incident);
        return level < (earlier?.level ?? 0);
      });

      const whole = playWithNeighbours(player, sources, candidate, nearestIncident(player, series, found));
      return whole.kind === 'fired' ? { ...whole, hasMoved } : whole;
    }

    result ??= { kind: 'silent', endsAt: calm.flow.endsAt };
    if (++searches === mostSearches) break;
  }

  return result ?? { kind: 'no-data' };
}

/** Those whose normal points reach the alert at the level OK come first. Those that a filter stops count only if no other fires or fails. */
function* candidatesToTry(player: Player, sources: DrillOrder['sources']): Generator<Candidate> {
  const [candidates = []] = sources;
  const stride = Math.ceil(candidates.length / mostCandidates);
  const filteredOut: Candidate[] = [];
  const unfit: Candidate[] = [];

  for (const lead of candidates.filter((_, index) => index % stride === 0)) {
    const series = withPartners(lead, sources);
    const calm = player.play(series);
    const candidate = { lead, series, calm };

    if (calm.wasFiring || calm.failure !== undefined) unfit.push(candidate);
    else if (calm.flow.points === 0) filteredOut.push(candidate);
    else yield candidate;
  }

  yield* unfit.length > 0 ? unfit : filteredOut;
}

function playWithNeighbours(
  player: Player,
  sources: DrillOrder['sources'],
  candidate: Candidate,
  found: FoundIncident,
): DrillResult {
  const { incident, played: alone } = found;
  const neighbours = findNeighbours(candidate.lead, sources[0] ?? []).flatMap((series) =>
    withPartners(series, sources),
  );
  const playedSeries = [...new Set([...candidate.series, ...neighbours])];
  const withRecovery = { after: 2 };

  // A neighbour may have a real incident.
  let together = player.play(playedSeries, incident, withRecovery);
  if (together.wasFiring) together = player.play(candidate.series, incident, withRecovery);

  const needsAll = together.level < alone.level;
  if (needsAll) {
    const targets = playedSeries.filter(({ name }) => incident.targets.some((target) => target.name === name));
    together = player.play(playedSeries, { ...incident, targets }, withRecovery);
  }
  if (together.level === 0) return { kind: 'silent', endsAt: together.flow.endsAt };

  let ending: FiredDrill['ending'] = together.isOpen ? 'stuck' : 'recovers';
  if (together.oks >= 3 && alone.oks <= 1) ending = 'undone';

  const { endsAt } = candidate.calm.flow;
  const mixed = findMixedGroup(player, {
    lead: candidate.lead,
    candidates: sources[0] ?? [],
    found,
    needsAll,
    withPartners: (series) => withPartners(series, sources),
  });
  return {
    kind: 'fired',
    incident,
    level: together.level,
    needsAll,
    mixed,
    ending,
    endsAt,
    isOutlier: false,
    hasMoved: false,
  };
}

/** The same incident, for the series of another drill. */
function retarget({ targets, changes }: Incident, series: readonly RealSeries[]): Incident {
  const counterparts = targets.flatMap((target) => {
    const sameMeasurement = series.filter(({ name }) => name === target.name);
    return mostAlike(sameMeasurement, target) ?? [];
  });
  return { targets: counterparts, changes };
}

function withPartners(lead: RealSeries, sources: DrillOrder['sources']): readonly RealSeries[] {
  const partners = sources.slice(1).flatMap((candidates) => mostAlike(candidates, lead) ?? []);
  return [...new Set([lead, ...partners])];
}

/** For each tag, a series that differs in it, and that reports at the same time. */
function findNeighbours(lead: RealSeries, candidates: readonly RealSeries[]): readonly RealSeries[] {
  const current = candidates.filter(({ last }) => Math.abs(last.seconds - lead.last.seconds) <= lead.everySeconds);
  const neighbours = Object.entries(lead.tags).flatMap(([tag, value]) => {
    const differing = current.filter(({ tags }) => tags[tag] !== value);
    return mostAlike(differing, lead) ?? [];
  });
  return [...new Set(neighbours)].slice(0, mostNeighbours);
}

/** The first of the candidates that shares the most tags with the model. */
function mostAlike(candidates: readonly RealSeries[], model: RealSeries): RealSeries | undefined {
  const tags = Object.entries(model.tags);
  let best: RealSeries | undefined;
  let mostShared = -1;

  for (const candidate of candidates) {
    const shared = tags.filter(([tag, value]) => candidate.tags[tag] === value).length;
    if (shared <= mostShared) continue;

    best = candidate;
    mostShared = shared;
  }

  return best;
}
