import { err, ok, type Result } from '../../../base/errors/result.ts';
import { timeNs } from '../../../influx/block.ts';
import { frexp } from '../../../tick/lambda/functions/special.ts';
import type { FieldValues } from '../../engine/field-values.ts';
import { stepped, toFloat } from './aggregates.ts';
import type { SteppedAggregate } from './aggregates.ts';
import { minimize } from './nelder-mead.ts';
import type { Reduced } from './reduced.ts';

export interface HoltWintersOptions {
  /** Number of values to forecast. */
  readonly forecasts: number;
  /** The number of points per season. Values below 2 mean no seasonality. */
  readonly season: number;
  readonly intervalNs: bigint;
  /** Whether the result includes the fitted values for the historical data. */
  readonly includesFit: boolean;
}

/**
 * Maximum number of fitted and forecast values. Kapacitor 1.5.4 has no limit, so it runs for hours or runs out of
 * memory if the interval is much shorter than the time between points.
 */
const valueLimit = 2_000;
/** The cost of fitting one value once, in the units of `spend`. */
const valueWork = 40;
const weight = 0.5;
const tolerance = 1e-4;
/**
 * Initial guesses for each smoothing parameter. They match Kapacitor 1.5.4 so that the search finds the same result.
 */
const guesses: readonly number[] = [0.3, 0.3 + 0.4];

/** Damped Holt-Winters with multiplicative seasonality, fitted by least squares, as in InfluxDB 1.1. */
export function holtWinters(options: HoltWintersOptions): SteppedAggregate {
  return stepped(toFloat, (values, into) => {
    const observed = observedIn(values, options);
    return { size: observed.ok ? (observed.value?.series.length ?? 0) : 0, steps: forecast(observed, into, options) };
  });
}

interface Observed {
  /** One value per interval. */
  readonly series: readonly number[];
  /** The times of the first and the last point. */
  readonly start: bigint;
  readonly stop: bigint;
}

/** Returns null if there is nothing to forecast. */
function observedIn(values: FieldValues, options: HoltWintersOptions): Result<Observed | null, string> {
  const { forecasts, season, intervalNs } = options;
  const length = values.count;
  if (length < 2 || length < season || forecasts <= 0 || intervalNs <= 0n) return ok(null);
  const times = Array.from({ length }, (_, index) => timeNs(values.secondsOf(index), values.nanosOf(index)));
  const slots = times.map((time) => slotOf(time, intervalNs));
  const first = slots[0] ?? 0n;
  if ((slots.at(-1) ?? 0n) <= first) return ok(null);
  // The points may be out of order, so the last point is not necessarily the latest.
  const span = slots.reduce((furthest, slot) => (slot > furthest ? slot : furthest), first) - first;
  if (span + BigInt(forecasts) >= valueLimit)
    return err(
      `holtWinters can handle at most ${valueLimit} values, but got ${span} intervals between the points and ${forecasts} forecasts`,
    );
  // The search needs memory in proportion to the square of the season.
  if (season > valueLimit) return err(`holtWinters can handle a season of at most ${valueLimit} values, not ${season}`);
  return ok({ series: regular(values, slots), start: times[0] ?? 0n, stop: times[length - 1] ?? 0n });
}

function* forecast(
  observed: Result<Observed | null, string>,
  into: Reduced,
  { forecasts, season, intervalNs, includesFit }: HoltWintersOptions,
): Generator<number, void> {
  if (!observed.ok) into.failure = observed.error;
  if (!observed.ok || observed.value === null) return;
  const { series, start, stop } = observed.value;
  const model = new Model(series, season >= 2 ? season : 0, forecasts);
  const forecasted = model.forecast(forecasts, yield* model.fit());
  forecasted.forEach((value, index) => {
    if (Number.isNaN(value)) return;
    if (includesFit) into.addAt(value, start + intervalNs * BigInt(index));
    else if (index >= series.length) into.addAt(value, stop + intervalNs * BigInt(index - series.length + 1));
  });
}

/** The index of the interval nearest to a timestamp. */
function slotOf(time: bigint, intervalNs: bigint): bigint {
  const whole = time / intervalNs;
  return time % intervalNs > intervalNs / 2n ? whole + 1n : whole;
}

/** Returns one value per interval, using NaN for intervals that have no point. */
function regular(values: FieldValues, slots: readonly bigint[]): number[] {
  const series = [Number(values.cell(0))];
  let reached = slots[0] ?? 0n;
  for (const [index, slot] of slots.entries()) {
    if (slot <= reached) continue;
    for (reached++; reached !== slot; reached++) series.push(Number.NaN);
    series.push(Number(values.cell(index)));
  }
  return series;
}

/**
 * The index of the first seasonal value in the parameter array. Before it come alpha, beta, gamma, phi, the initial
 * level and the initial trend.
 */
const firstSeason = 6;

class Model {
  private readonly series: readonly number[];
  /** The indexes of the intervals that have a value. */
  private readonly known: readonly number[];
  private readonly season: number;
  private readonly powers: Powers;
  private readonly forecasted: Float64Array;

  /** Reserves space for the series plus the given number of forecasts. */
  constructor(series: readonly number[], season: number, forecasts: number) {
    this.series = series;
    this.known = [...series.keys()].filter((index) => !Number.isNaN(series[index]));
    this.season = season;
    this.powers = new Powers(series.length + forecasts);
    this.forecasted = new Float64Array(series.length + forecasts);
  }

  *fit(): Generator<number, Float64Array> {
    const work = valueWork * this.series.length;
    const start = this.startValues();
    let least = Number.POSITIVE_INFINITY;
    let best: Float64Array | undefined;
    for (const alpha of guesses) {
      for (const beta of guesses) {
        for (const gamma of guesses) {
          for (const phi of guesses) {
            [start[0], start[1], start[2], start[3]] = [alpha, beta, gamma, phi];
            const found = yield* minimize((parameters) => this.squaredError(parameters), work, start, tolerance);
            if (found.value < least || best === undefined) {
              least = found.value;
              best = found.at;
            }
          }
        }
      }
    }
    return best ?? new Float64Array(start);
  }

  /**
   * Computes the forecast. As in Kapacitor 1.5.4, this mutates `parameters`: it clamps them to their valid range and
   * updates the seasonal values. The result is valid until the next call, and only up to the last forecast.
   */
  forecast(count: number, parameters: Float64Array): Float64Array {
    for (let i = 0; i < 4; i++) parameters[i] = Math.min(1, Math.max(0, parameters[i] ?? 0));
    const alpha = parameters[0] ?? 0;
    const beta = parameters[1] ?? 0;
    const gamma = parameters[2] ?? 0;
    const phi = parameters[3] ?? 0;
    const { forecasted, powers, season: m } = this;
    const total = this.series.length + count;
    powers.begin(phi);
    let dampedPhi = phi;
    let value = this.series[0] ?? 0;
    let level = parameters[4] ?? 0;
    let trend = parameters[5] ?? 0;
    // As in InfluxDB 1.1, these places in the season move by two and by three at each step.
    let pastPlace = 0;
    let comingPlace = 1;
    let stepsWithoutLevel = 0;
    forecasted[0] = value;
    for (let t = 1; t < total; t++) {
      const past = m === 0 ? 1 : (parameters[firstSeason + pastPlace] ?? 0);
      const coming = m === 0 ? 1 : (parameters[firstSeason + comingPlace] ?? 0);
      const nextLevel = alpha * (value / past) + (1 - alpha) * (level + phi * trend);
      const nextTrend = beta * (nextLevel - level) + (1 - beta) * phi * trend;
      const nextSeason = gamma * (value / (level + phi * trend)) + (1 - gamma) * past;
      value = (nextLevel + dampedPhi * nextTrend) * coming;
      level = nextLevel;
      trend = nextTrend;
      dampedPhi += powers.at(t);
      if (m > 0) {
        parameters[firstSeason + pastPlace] = nextSeason;
        pastPlace += 2;
        comingPlace += 3;
        if (pastPlace >= m) pastPlace -= m;
        while (comingPlace >= m) comingPlace -= m;
      }
      forecasted[t] = value;
      // Once the model's `level` is NaN, it stays NaN, and one season later every output is NaN too. Further steps
      // would only waste time.
      if (Number.isNaN(level) && ++stepsWithoutLevel > m) {
        forecasted.fill(Number.NaN, t, total);
        break;
      }
    }
    return forecasted;
  }

  private squaredError(parameters: Float64Array): number {
    const forecasted = this.forecast(0, parameters);
    let sum = 0;
    for (const i of this.known) {
      const difference = (forecasted[i] ?? Number.NaN) - (this.series[i] ?? Number.NaN);
      if (Number.isNaN(difference)) return Number.POSITIVE_INFINITY;
      sum += difference * difference;
    }
    return sum;
  }

  private startValues(): number[] {
    const m = this.season;
    const y = (index: number): number => this.series[index] ?? Number.NaN;
    const isKnown = (index: number): boolean => !Number.isNaN(y(index));
    if (m === 0) return [0, 0, 0, 0, weight * y(0), isKnown(1) ? weight * (y(1) - y(0)) : 0];
    let level = 0;
    let trend = 0;
    for (let i = 0; i < m; i++) if (isKnown(i)) level += (1 / m) * y(i);
    for (let i = 0; i < m && m + i < this.series.length; i++) {
      if (isKnown(i) && isKnown(m + i)) trend += (1 / (m * m)) * (y(m + i) - y(i));
    }
    const seasons = Array.from({ length: m }, (_, i) => (isKnown(i) ? y(i) / level : 0));
    return [0, 0, 0, 0, level, trend, ...seasons];
  }
}

/**
 * Computes successive powers of a base. The exponents must be requested in order: 1, 2, 3 and so on.
 *
 * JavaScript's `**` may differ from Go in the last bit, and the parameter search could amplify that to several percent.
 * We therefore multiply in the same order as Go, which squares the base repeatedly and multiplies the squares that
 * correspond to the exponent's set bits, lowest bit first. Each power is thus an earlier power times one square.
 */
class Powers {
  private base = 0;
  private readonly fractions: Float64Array;
  private readonly shifts: Float64Array;
  /**
   * The latest result of squaring the base repeatedly: `base ** bit`, stored as `factor * 2 ** shift`. `bit` is the
   * largest power of two that does not exceed the last requested exponent: for example, 8 for exponent 13.
   */
  private factor = 0;
  private shift = 0;
  private bit = 1;

  constructor(limit: number) {
    this.fractions = new Float64Array(limit + 1);
    this.shifts = new Float64Array(limit + 1);
    this.fractions[0] = 1;
  }

  begin(base: number): void {
    this.base = base;
    this.bit = 1;
    if (base !== 0 && base !== 1 && Number.isFinite(base)) [this.factor, this.shift] = frexp(base);
  }

  at(exponent: number): number {
    const { base, fractions, shifts } = this;
    if (base === 0 || base === 1 || !Number.isFinite(base)) return base ** exponent;
    if (exponent === 2 * this.bit) this.square();
    const rest = exponent - this.bit;
    const part = (fractions[rest] ?? 1) * this.factor;
    const shift = (shifts[rest] ?? 0) + this.shift;
    fractions[exponent] = part;
    shifts[exponent] = shift;
    return part * (shift < 0 && shift > -1100 ? (halves[-shift] ?? 0) : 2 ** shift);
  }

  private square(): void {
    this.bit *= 2;
    this.factor *= this.factor;
    this.shift *= 2;
    if (this.factor >= 0.5) return;
    this.factor += this.factor;
    this.shift--;
  }
}

/** A lookup table of `2 ** -i`. */
const halves = Float64Array.from({ length: 1100 }, (_, i) => 2 ** -i);
