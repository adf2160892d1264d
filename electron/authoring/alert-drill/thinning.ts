/** Decides which points and queries a drill can leave out, because the alert would do the same without them. */
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import { callsAny, type AlertPath } from './alert-path.ts';
import type { Phases } from './made-up-points.ts';
import { keptPoints, tickSeconds } from './timing.ts';

const leastPerPhase = 40;
const leastPerPeriod = 4;
/** These nodes remember nothing from one moment to the next. */
const momentaryKinds = ['alert', 'eval', 'where', 'default', 'join'];

/** The time between the made-up points of a series. It is a multiple of the real interval. */
export function stepSeconds(path: AlertPath, everySeconds: number, phaseSeconds: number): number {
  if (path.nodes.some((node) => countsPoints(node) || remembersRawPoints(node))) return everySeconds;

  const periods = path.nodes.map((node) => ('periodNs' in node ? Number(node.periodNs) / 1e9 : 0)).filter(Boolean);
  const longest = Math.min(phaseSeconds / leastPerPhase, ...periods.map((period) => period / leastPerPeriod));

  // A shifted point must still meet its partner.
  let stride = Math.max(1, Math.floor(longest / everySeconds));
  const fitsShifts = (): boolean => path.nodes.every((node) => node.shiftSeconds % (stride * everySeconds) === 0);
  while (stride > 1 && !fitsShifts()) stride--;

  return stride * everySeconds;
}

/**
 * Returns a test for the time of a query, in seconds. If each answer is judged alone, a calm phase needs only its last
 * one. The incident also needs enough earlier ones for their periods to overlap.
 */
export function neededQueries(path: AlertPath, queries: readonly QueryNode[], phases: Phases): (at: number) => boolean {
  const [query, ...others] = queries;
  const remembers =
    callsAny(path, ['count', 'sigma', 'spread']) || path.alert.usesFlapping || path.nodes.some(followsAnswers);
  if (query === undefined || query.cron !== '' || others.length > 0 || remembers) return () => true;

  const tick = tickSeconds(query);
  const stride = Math.max(1, Math.floor(Number(query.periodNs) / 1e9 / tick / 2));

  return (at) => {
    const runsBefore = (end: number): number => Math.ceil((end - at) / tick) - 1;
    if (at < phases.bad) return runsBefore(phases.bad) === 0;
    if (at < phases.good) return runsBefore(phases.good) % stride === 0;
    return runsBefore(phases.end) === 0;
  };
}

/** Whether a node's result depends on how many points there are. */
function countsPoints(node: PipelineNode): boolean {
  if (node instanceof QueryNode) return /(count|sum|difference|elapsed|average)\s*\(/i.test(node.query);
  return /count|sum|stats|sample|difference|elapsed/i.test(node.kind) || keptPoints(node) > 2;
}

/** Whether a node calls `count()` or `sigma()` for each point. Behind a mean, they get one value however many there are. */
function remembersRawPoints(node: PipelineNode): boolean {
  const parts = lambdasOf(node).flatMap((lambda) => partsOf(lambda));
  const remembers = parts.some((part) => part.kind === 'call' && ['count', 'sigma'].includes(part.name));
  return remembers && getsRawPoints(node);
}

function getsRawPoints({ parents }: PipelineNode): boolean {
  return parents.length === 0 || parents.some((parent) => !isReducing(parent) && getsRawPoints(parent));
}

function isReducing(node: PipelineNode): boolean {
  if (node instanceof QueryNode) return /\b(mean|median|min|max|first|last|percentile)\s*\(/i.test(node.query);
  return node.wants === 'batch' && node.provides === 'stream';
}

/** Whether a node relates one answer to another. */
function followsAnswers({ kind, wants }: PipelineNode): boolean {
  return ['stats', 'shift', 'barrier'].includes(kind) || (wants === 'stream' && !momentaryKinds.includes(kind));
}
