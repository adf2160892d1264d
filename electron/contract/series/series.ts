/** Series over time, as the notation describes them (tests-and-backtests.md), and their points. All times are in seconds. */
import { formatFloatPlain } from '../../../member/base/go/plain-float.ts';
import { randomFloat, seededRandom } from '../../../member/base/cores/random.ts';
import type { SeriesProblem } from './series-problem.ts';

/** What a field does during one step. `literal` is a text or a boolean, written as in line protocol. */
export type Course =
  | { readonly kind: 'line'; readonly from: number; readonly perSecond: number }
  | { readonly kind: 'between'; readonly low: number; readonly high: number }
  | { readonly kind: 'literal'; readonly text: string }
  | { readonly kind: 'gap' };

/** A step lasts until the next one starts. The last one goes on, unless the field repeats. */
export type Step = Course & { readonly start: number };

export interface SeriesField {
  /** Escaped as in line protocol. */
  readonly name: string;
  readonly isInteger: boolean;
  readonly steps: readonly Step[];
  /** How long it takes to play every step. */
  readonly seconds: number;
  readonly repeats: boolean;
}

export interface Series {
  /** The measurement and the tags, as in line protocol. */
  readonly key: string;
  /** The time between two points. */
  readonly every: number;
  readonly fields: readonly SeriesField[];
  /** The 1-based line of the text on which the series begins. */
  readonly line: number;
}

export interface Described {
  readonly series: readonly Series[];
  /** When the data of a test begins, since 1970. */
  readonly start: number;
  /** How long the longest field takes. */
  readonly seconds: number;
  readonly warnings: readonly SeriesProblem[];
}

/** The field's value, `elapsed` after the start. A text or a boolean comes as in line protocol. Null in a gap. */
export function valueAt({ key }: Series, field: SeriesField, elapsed: number): number | string | null {
  const at = field.repeats ? elapsed % field.seconds : elapsed;
  const step = stepAt(field.steps, at);
  if (step === undefined || step.kind === 'gap') return null;
  if (step.kind === 'literal') return step.text;
  const value =
    step.kind === 'line'
      ? step.from + step.perSecond * (at - step.start)
      : step.low + (step.high - step.low) * noise(key + field.name, elapsed);
  if (field.isInteger) return Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, Math.round(value)));
  if (step.kind === 'between') return Math.max(step.low, Math.min(step.high, roundedFor(step.high - step.low, value)));
  // Without rounding, a ramp would write 0.30000000000000004.
  return step.perSecond === 0 ? value : Number(value.toPrecision(12));
}

/** The series' point as a line with the timestamp `second`. Empty if all its fields have a gap. */
export function lineAt(series: Series, elapsed: number, second: number): string {
  const fields = series.fields.flatMap((field) => {
    const value = valueAt(series, field, elapsed);
    if (value === null) return [];
    return `${field.name}=${typeof value === 'string' ? value : formatFloatPlain(value + 0)}${field.isInteger ? 'i' : ''}`;
  });
  return fields.length === 0 ? '' : `${series.key} ${fields.join(',')} ${BigInt(second) * 1_000_000_000n}\n`;
}

/** The lines of those series that have a point `elapsed` after the start. */
export function linesAt(all: readonly Series[], elapsed: number, second: number): readonly string[] {
  return all.flatMap((series) => (elapsed % series.every === 0 && lineAt(series, elapsed, second)) || []);
}

function stepAt(steps: readonly Step[], at: number): Step | undefined {
  let [low, high] = [0, steps.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((steps[middle]?.start ?? Infinity) <= at) low = middle;
    else high = middle - 1;
  }
  return steps[low];
}

/** Between 0 and 1, and always the same for a name and a time, so that a test always gets the same data. */
function noise(name: string, elapsed: number): number {
  let seed = elapsed;
  for (let at = 0; at < name.length; at++) seed = Math.imul(seed ^ name.charCodeAt(at), 0x01000193);
  return randomFloat(seededRandom(seed));
}

/** Keeps about three digits of the range. */
function roundedFor(range: number, value: number): number {
  return range === 0 ? value : Number(value.toFixed(Math.max(0, Math.min(20, 2 - Math.floor(Math.log10(range))))));
}
