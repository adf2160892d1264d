/**
 * Finds the incidents in a `Tally`, and sums them up by rule or by a tag, for the history's summary. An *incident*
 * begins when an alert leaves OK, and ends when it returns.
 *
 * It counts once, although it may be noted in several topics, by several members, and before and after a silence. It
 * counts in each period that it reaches into, with its whole duration. Times are in milliseconds since 1970.
 */
import { grouped } from '../../base/values/grouped.ts';
import { flappingIncidents } from '../../base/alerts/history-words.ts';
import { traits } from './steps.ts';
import type { Rule, Step, Tally } from './tally.ts';

/** One row of a summary. */
export interface RuleFigures extends Rule {
  /** If the summary is by a tag, its value. The task and the topic are then empty. */
  readonly value: string;
  readonly incidents: number;
  /** The incidents that had not ended by the end of the period. */
  readonly open: number;
  /** The changes to CRITICAL that a handler has sent. */
  readonly pages: number;
  /** All changes that a handler has sent. */
  readonly sent: number;
  /** Of the incidents whose duration is known. Null if there is none, like `longestMs`. */
  readonly medianMs: number | null;
  readonly longestMs: number | null;
  /** How many incidents somebody has acknowledged. */
  readonly acknowledged: number;
  readonly medianAcknowledgeMs: number | null;
  /** Those with the most incidents first. */
  readonly flapping: readonly { readonly id: string; readonly incidents: number }[];
}

interface Incident {
  /** -Infinity if it began before the tally, and nothing says when. */
  beganMs: number;
  /** When it recovered, or when the next one began without a recovery. */
  untilMs: number;
  /** True only if it has recovered. */
  hasEnded: boolean;
  /** Null while it is open, or if its beginning is unknown. */
  lastedMs: number | null;
  readonly value: string;
}

/** What has been counted for one row so far. */
class Row {
  readonly counts = { incidents: 0, open: 0, pages: 0, sent: 0 };
  /** The duration of each incident. */
  readonly lengths: number[] = [];
  /** The time until each acknowledgement. */
  readonly waits: number[] = [];
  readonly flapping: { id: string; incidents: number }[] = [];
}

const hourMs = 3_600_000;
/** About this many steps are looked at between two pauses. */
const sliceSteps = 5_000;

/** Yields whenever it is time to let other work run. */
export function* figuresOf(tally: Tally, rowsAre: 'rules' | 'values'): Generator<void, readonly RuleFigures[]> {
  const all: RuleFigures[] = [];
  const byValue = new Map<string, Row>();
  const rowOfValue = (value: string): Row => {
    const row = byValue.get(value) ?? new Row();
    byValue.set(value, row);
    return row;
  };

  let stepCount = 0;
  for (const { task, topic, lastSteps, acknowledgedMs } of tally.rules()) {
    const own = new Row();
    for (const [id, last] of lastSteps) {
      const noted = tally.stepsUpTo(last);
      const alert = { id, steps: sentOnce(inOrder(noted), tally), acknowledgedMs: acknowledgedMs.get(id) ?? [] };
      count(alert, tally.choice.untilMs, rowsAre === 'rules' ? () => own : rowOfValue);
      stepCount += noted.length;
      if (stepCount < sliceSteps) continue;

      stepCount = 0;
      yield;
    }

    all.push({ task, topic, value: '', ...summed(own) });
  }

  for (const [value, row] of byValue) all.push({ task: '', topic: '', value, ...summed(row) });
  return all.filter(({ incidents, sent }) => incidents + sent > 0);
}

interface Alert {
  readonly id: string;
  readonly steps: readonly Step[];
  readonly acknowledgedMs: readonly number[];
}

/** Adds one alert's steps and incidents to its row. */
function count({ id, steps, acknowledgedMs }: Alert, untilMs: number, rowOf: (value: string) => Row): void {
  for (const step of steps) {
    if (step.ms >= untilMs || !has(step, traits.isSent)) continue;
    const { counts } = rowOf(step.value);
    counts.sent++;
    if (has(step, traits.isCritical)) counts.pages++;
  }

  const inPeriod = incidentsOf(steps).filter(({ beganMs }) => beganMs < untilMs);
  for (const [value, incidents] of grouped(inPeriod, (incident) => incident.value)) {
    const { counts, lengths, waits, flapping } = rowOf(value);
    counts.incidents += incidents.length;

    for (const incident of incidents) {
      if (!incident.hasEnded || incident.untilMs >= untilMs) counts.open++;
      if (incident.lastedMs !== null) lengths.push(incident.lastedMs);
    }

    for (const waitMs of waitsOf(incidents, acknowledgedMs)) waits.push(waitMs);
    if (isFlapping(incidents)) flapping.push({ id, incidents: incidents.length });
  }
}

function summed({ counts, lengths, waits, flapping }: Row): Omit<RuleFigures, keyof Rule | 'value'> {
  const sorted = Float64Array.from(lengths).sort();
  return {
    ...counts,
    medianMs: median(sorted),
    longestMs: sorted.at(-1) ?? null,
    acknowledged: waits.length,
    medianAcknowledgeMs: median(Float64Array.from(waits.filter(Number.isFinite)).sort()),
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

/** A script's `.log()` has a topic of its own, but sends the same changes as its other handlers. */
function sentOnce(steps: readonly Step[], { scriptLanes: { shared, own } }: Tally): readonly Step[] {
  if (shared.size === 0 || own.size === 0) return steps;

  const placeOf = ({ placeMs, placeRestNs }: Step): string => `${placeMs} ${placeRestNs}`;
  const sent = new Set(steps.filter((step) => shared.has(step.lane) && has(step, traits.isSent)).map(placeOf));
  return steps.map((step) =>
    own.has(step.lane) && sent.has(placeOf(step)) ? { ...step, traits: step.traits & ~traits.isSent } : step,
  );
}

function isSameChange(a: Step, b: Step): boolean {
  return a.lane === b.lane && ((a.traits ^ b.traits) & (traits.ends | traits.isCritical | traits.isHeld)) === 0;
}

/** If the first step doesn't leave OK, its incident has begun before the tally. */
function incidentsOf(steps: readonly Step[]): readonly Incident[] {
  const incidents: Incident[] = [];
  let open = null as Incident | null;

  // If a lane leaves OK a second time, its recovery is missing from the history.
  let lanes: number[] = [];
  for (const step of steps) {
    const { ms, lastedMs, value } = step;
    const isNew = has(step, traits.opens) && (open === null || lanes.includes(step.lane));
    if (isNew || step === steps[0]) {
      if (open !== null) open.untilMs = ms;
      open = { beganMs: isNew ? ms : -Infinity, untilMs: Infinity, hasEnded: false, lastedMs: null, value };
      incidents.push(open);
      lanes = [];
    }

    if (open?.beganMs === -Infinity && lastedMs >= 0) open.beganMs = ms - lastedMs;

    if (open !== null && has(step, traits.ends)) {
      open.untilMs = ms;
      open.hasEnded = true;
      open.lastedMs = lastedMs >= 0 ? lastedMs : open.beganMs === -Infinity ? null : Math.max(0, ms - open.beganMs);
      open = null;
    }

    if (!has(step, traits.opens) && step !== steps[0]) continue;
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
  const low = sorted[(sorted.length - 1) >> 1];
  const high = sorted[sorted.length >> 1];
  return low === undefined || high === undefined ? null : Math.round((low + high) / 2);
}
