/**
 * Finds the incidents in a tally, and sums them up by rule. An incident begins when an alert leaves OK, and ends when it
 * returns. It counts once, although it may be noted in several topics, by several members, and before and after a silence.
 */
import { flappingIncidents } from '../../base/history-words.ts';
import { traits } from './steps.ts';
import type { Rule, RuleTally, Step, Tally } from './tally.ts';

export interface RuleFigures extends Rule {
  readonly incidents: number;
  /** The incidents whose end is not in the tally. They have no duration. */
  readonly open: number;
  readonly pages: number;
  readonly sent: number;
  readonly medianMs: number | null;
  readonly longestMs: number | null;
  readonly acknowledged: number;
  readonly medianAcknowledgeMs: number | null;
  /** Those with the most incidents first. */
  readonly flapping: readonly { readonly id: string; readonly incidents: number }[];
}

interface Incident {
  readonly beganMs: number;
  /** When it recovered, or when the next one began without a recovery. */
  untilMs: number;
  lastedMs: number | null;
}

const hourMs = 3_600_000;
/** About this many steps are looked at between two pauses. */
const sliceSteps = 5_000;

/** Yields whenever it is time to let other work run. */
export function* figuresByRule(tally: Tally): Generator<void, readonly RuleFigures[]> {
  const all: RuleFigures[] = [];
  const pace = { steps: 0 };
  for (const rule of tally.rules()) all.push(yield* figuresOf(tally, rule, pace));
  return all;
}

function* figuresOf(tally: Tally, rule: RuleTally, pace: { steps: number }): Generator<void, RuleFigures> {
  const counts = { incidents: 0, pages: 0, sent: 0 };
  const [lengths, waits]: [number[], number[]] = [[], []];
  const flapping: { id: string; incidents: number }[] = [];
  for (const [id, last] of rule.lastSteps) {
    const noted = tally.stepsUpTo(last);
    const steps = inOrder(noted);
    for (const step of steps) {
      if (has(step, traits.isSent)) counts.sent++;
      if (has(step, traits.isSent | traits.isCritical)) counts.pages++;
    }
    const incidents = incidentsOf(steps);
    counts.incidents += incidents.length;
    for (const { lastedMs } of incidents) if (lastedMs !== null) lengths.push(lastedMs);
    for (const waitMs of waitsOf(incidents, rule.acknowledgedMs.get(id) ?? [])) waits.push(waitMs);
    if (isFlapping(incidents)) flapping.push({ id, incidents: incidents.length });
    pace.steps += noted.length;
    if (pace.steps < sliceSteps) continue;
    pace.steps = 0;
    yield;
  }
  const sorted = Float64Array.from(lengths).sort();
  return {
    task: rule.task,
    topic: rule.topic,
    ...counts,
    open: counts.incidents - lengths.length,
    medianMs: median(sorted),
    longestMs: sorted.at(-1) ?? null,
    acknowledged: waits.length,
    medianAcknowledgeMs: median(Float64Array.from(waits).sort()),
    flapping: flapping.sort((a, b) => b.incidents - a.incidents || (a.id < b.id ? -1 : 1)),
  };
}

const has = (step: Step, wanted: number): boolean => (step.traits & wanted) === wanted;
const byPlace = (a: Step, b: Step): number => a.placeMs - b.placeMs || a.placeRestNs - b.placeRestNs;

/**
 * Sorts the steps, and makes one of those that are about the same change. Members date a change differently, and agree
 * on its place. But a member that judges alone may get the same point again, so its own clock decides.
 */
function inOrder(steps: Step[]): readonly Step[] {
  const isAlone = steps.every(({ lane }) => lane < 0 && lane === steps[0]?.lane);
  const compare = isAlone ? (a: Step, b: Step): number => a.ms - b.ms || byPlace(a, b) : byPlace;
  const changes: Step[] = [];
  let firstAlike = 0;
  for (const step of steps.sort((a, b) => compare(a, b) || a.ms - b.ms)) {
    if (compare(changes[firstAlike] ?? step, step) !== 0) firstAlike = changes.length;
    let at = firstAlike;
    while (at < changes.length && !isSameChange(changes[at] ?? step, step)) at++;
    const known = changes[at];
    changes[at] = known
      ? { ...known, traits: known.traits | step.traits, lastedMs: Math.max(known.lastedMs, step.lastedMs) }
      : step;
  }
  return changes;
}

function isSameChange(a: Step, b: Step): boolean {
  return a.lane === b.lane && ((a.traits ^ b.traits) & (traits.ends | traits.isCritical | traits.isHeld)) === 0;
}

function incidentsOf(steps: readonly Step[]): readonly Incident[] {
  const incidents: Incident[] = [];
  let open: Incident | null = null;
  // If a lane leaves OK a second time, its recovery is missing from the history.
  let lanes: number[] = [];
  for (const step of steps) {
    if (open !== null && has(step, traits.ends)) {
      open.untilMs = step.ms;
      open.lastedMs = step.lastedMs >= 0 ? step.lastedMs : Math.max(0, step.ms - open.beganMs);
      open = null;
    }
    if (!has(step, traits.opens)) continue;
    if (open === null || lanes.includes(step.lane)) {
      if (open !== null) open.untilMs = step.ms;
      open = { beganMs: step.ms, untilMs: Infinity, lastedMs: null };
      incidents.push(open);
      lanes = [];
    }
    // A level that is held back leaves OK once more when it is sent.
    if (!has(step, traits.isHeld)) lanes.push(step.lane);
  }
  return incidents;
}

/** For each incident that was acknowledged, how long that took. */
function waitsOf(incidents: readonly Incident[], acknowledgedMs: readonly number[]): readonly number[] {
  if (acknowledgedMs.length === 0) return [];
  const times = acknowledgedMs.toSorted((a, b) => a - b);
  return incidents.flatMap(({ beganMs, untilMs }) => {
    const first = times.find((ms) => ms >= beganMs);
    return first !== undefined && first <= untilMs ? first - beganMs : [];
  });
}

function isFlapping(incidents: readonly Incident[]): boolean {
  return incidents.some(
    ({ beganMs }, index) => (incidents[index + flappingIncidents - 1]?.beganMs ?? Infinity) - beganMs <= hourMs,
  );
}

function median(sorted: Float64Array): number | null {
  const [low, high] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return low === undefined || high === undefined ? null : Math.round((low + high) / 2);
}
