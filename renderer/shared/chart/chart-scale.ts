/** Places a chart's values, ticks and labels. This module has no side effects. */

/** Values over time. Null leaves a gap in the line. */
export type ChartCurve = readonly (readonly [atMs: number, value: number | null])[];

export interface ValueScale {
  readonly ticks: readonly number[];
  /** What one key press moves a threshold by. */
  readonly step: number;
  y(value: number): number;
  valueAt(y: number): number;
}

export function valueScale(values: readonly number[], top: number, floor: number): ValueScale {
  const lowest = values.reduce((a, b) => Math.min(a, b), values[0] ?? 0);
  const highest = values.reduce((a, b) => Math.max(a, b), values[0] ?? 1);
  const margin = (highest - lowest || Math.abs(highest) || 1) * 0.06;
  const low = lowest >= 0 ? Math.max(0, lowest - margin) : lowest - margin;
  const high = highest + margin;

  const gap = roundGap((high - low) / Math.max(2, (floor - top) / 34));
  const first = Math.ceil(low / gap);
  const ticks = Array.from({ length: Math.floor(high / gap) - first + 1 }, (_, index) => (first + index) * gap);

  return {
    ticks: ticks.map((tick) => Number(tick.toPrecision(12))),
    step: 10 ** Math.floor(Math.log10((high - low) / 12)),
    y: (value) => floor - ((value - low) / (high - low)) * (floor - top),
    valueAt: (y) => low + ((floor - y) / (floor - top)) * (high - low),
  };
}

function roundGap(wanted: number): number {
  const power = 10 ** Math.floor(Math.log10(wanted));
  return power * ([1, 2, 5].find((factor) => factor * power >= wanted * 0.8) ?? 10);
}

const gapsSeconds = [1, 5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 7_200, 14_400, 43_200, 86_400];

export function timeTicks(
  fromMs: number,
  toMs: number,
  width: number,
): { readonly gapMs: number; readonly times: readonly number[] } {
  const wantedMs = (toMs - fromMs) / Math.max(1, width / 80);
  const gapMs =
    1_000 * (gapsSeconds.find((seconds) => 1_000 * seconds >= wantedMs) ?? 86_400 * Math.ceil(wantedMs / 86_400_000));
  const first = Math.ceil(fromMs / gapMs);
  return {
    gapMs,
    times: Array.from({ length: Math.floor(toMs / gapMs) - first + 1 }, (_, index) => (first + index) * gapMs),
  };
}

const labelHeight = 14;

/** Labels come by importance. The first `kept` move aside if they must, but not below `floor`. The others give way. */
export function spreadLabels<Label extends { readonly y: number }>(
  labels: readonly Label[],
  kept: number,
  floor: number,
): readonly Label[] {
  const placed: Label[] = [];

  for (const [index, label] of labels.entries()) {
    const isFree = (y: number): boolean => y <= floor && placed.every((other) => Math.abs(other.y - y) >= labelHeight);
    const shifts = index < kept ? [0, 4, -4, 8, -8, 14, -14, 28, -28] : [0];
    const y = shifts.map((shift) => label.y + shift).find(isFree);
    if (y !== undefined) placed.push({ ...label, y });
  }

  return placed;
}

/** Moves these heights apart until they are `gap` from each other, and none is below `floor`. They keep their order. */
export function stackHeights(wanted: readonly number[], gap: number, floor: number): readonly number[] {
  const lowestFirst = wanted.map((y, index) => ({ y, index })).sort((a, b) => b.y - a.y);
  const stacked = [...wanted];

  let lowestFree = floor;
  for (const { y, index } of lowestFirst) {
    stacked[index] = Math.min(y, lowestFree);
    lowestFree = Math.min(y, lowestFree) - gap;
  }

  // A stack that has grown beyond the chart's top moves down again, as far as it must.
  let highestFree = gap / 2;
  for (const { index } of lowestFirst.toReversed()) {
    stacked[index] = Math.max(stacked[index] ?? 0, highestFree);
    highestFree = stacked[index] + gap;
  }

  return stacked;
}

interface DotLabel {
  readonly text: string;
  /** The left end of the text's baseline. */
  readonly x: number;
  readonly y: number;
}

/** Keeps labels within `right`, and drops each that would cover an earlier one: together they read as a wrong number. */
export function separateLabels<Label extends DotLabel>(
  labels: readonly Label[],
  left: number,
  right: number,
): readonly Label[] {
  const placed: Label[] = [];

  for (const label of labels) {
    const width = textWidth(label.text);
    const x = Math.max(left, Math.min(label.x, right - width));
    const covers = (other: Label): boolean =>
      Math.abs(other.y - label.y) < labelHeight && x < other.x + textWidth(other.text) && other.x < x + width;

    if (!placed.some(covers)) placed.push({ ...label, x });
  }

  return placed;
}

/** About how many pixels a number takes in the chart's font. */
export function textWidth(text: string): number {
  return 7 * text.length;
}

/** The SVG path of a curve. A null, or an unusually long pause, breaks the line. */
export function pathOf(curve: ChartCurve, x: (ms: number) => number, y: (value: number) => number): string {
  const gaps = curve.slice(1).map(([atMs], index) => atMs - (curve[index]?.[0] ?? 0));
  const usualMs = gaps.toSorted((a, b) => a - b)[Math.floor(gaps.length * 0.75)] ?? 0;

  const parts = curve.map(([atMs, value], index) => {
    if (value === null) return '';

    const place = `${x(atMs).toFixed(1)} ${y(value).toFixed(1)}`;
    const followsValue = typeof curve[index - 1]?.[1] === 'number';
    const followsPause = (gaps[index - 1] ?? 0) > 5 * usualMs;
    return followsValue && !followsPause ? `L${place}` : `M${place}h0.1`;
  });
  return parts.join('');
}

const tickUnits = [
  { size: 1e12, unit: 'T' },
  { size: 1e9, unit: 'G' },
  { size: 1e6, unit: 'M' },
  { size: 1e3, unit: 'k' },
];

/** As in `1.5k`. All the `ticks` of an axis get the same unit. */
export function tickWords(tick: number, ticks: readonly number[]): string {
  const largest = Math.max(...ticks.map(Math.abs));
  const scale = largest < 10_000 ? undefined : tickUnits.find(({ size }) => largest >= size);
  if (scale === undefined || tick === 0) return String(Number(tick.toPrecision(6)));

  return `${Number((tick / scale.size).toPrecision(12))}${scale.unit}`;
}
