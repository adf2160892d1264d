/** The data for a rule's chart: the values that the rule compares, and where it would have fired. */
import type { PreviewOutcome, PreviewPoint, PreviewShown } from '../../../../member/authoring/preview/outcome.ts';
import { isFromSums, nodeOf, type Rule } from '../../../shared/rules/rule.ts';
import type { SeverityShape } from '../../../ui/glyphs.tsx';
import type { ChartSeries } from '../../../ui/line-chart.tsx';

interface RuleEvent {
  readonly at: number;
  readonly id: string;
  readonly level: SeverityShape;
  /** The subject of the event, such as a host name. */
  readonly name: string;
}

export interface RuleEvents {
  readonly series: readonly ChartSeries[];
  readonly events: readonly RuleEvent[];
  /** The message that recipients would see. Null if nothing would have fired. */
  readonly message: string | null;
}

export const noEvents: RuleEvents = { series: [], events: [], message: null };

export function ruleEvents(outcome: PreviewOutcome | null, rule: Rule): RuleEvents {
  if (outcome === null || outcome.kind === 'refused') return noEvents;
  const events = outcome.alerts.map(({ id, level, timeNs, tags }) => ({
    id,
    level,
    at: msOf(timeNs),
    name: nameOf(tags, rule),
  }));
  const example = outcome.alerts.findLast(({ level }) => level !== 'OK');
  return { events, series: seriesOf(outcome, rule), message: example?.message ?? null };
}

type Span = { from: number; to: number; readonly tone: 'warning' | 'critical' };

export interface FiredInRange {
  readonly series: readonly ChartSeries[];
  /** The events with which an alert began. */
  readonly starts: readonly RuleEvent[];
  /** The periods in which at least one alert had that level. */
  readonly spans: readonly Span[];
}

export function firedBetween({ series, events }: RuleEvents, from: number, to: number): FiredInRange {
  const isIn = ({ at }: { readonly at: number }): boolean => at >= from && at <= to;
  const open = new Set<string>();
  const starts = events.filter((event) => {
    const isStart = event.level !== 'OK' && !open.has(event.id);
    if (event.level === 'OK') open.delete(event.id);
    else open.add(event.id);
    return isStart && isIn(event);
  });
  const isStrong = (name: string): boolean => series.length === 1 || starts.some((event) => event.name === name);
  return {
    starts,
    series: series.map(({ name, points }) => ({ name, points: points.filter(isIn), isStrong: isStrong(name) })),
    spans: [...spansOf('warning', events, from, to), ...spansOf('critical', events, from, to)],
  };
}

/** The periods between `from` and `to` in which an alert had this level. Overlapping periods are merged. */
function spansOf(tone: Span['tone'], events: readonly RuleEvent[], from: number, to: number): readonly Span[] {
  const spans: Span[] = [];
  for (const [index, event] of events.entries()) {
    if (event.level !== tone.toUpperCase()) continue;
    const end = events.slice(index + 1).find(({ id, level }) => id === event.id && level !== event.level)?.at ?? to;
    if (end < from || event.at > to) continue;
    const span = { from: Math.max(from, event.at), to: Math.min(to, end), tone };
    const last = spans.at(-1);
    if (last !== undefined && span.from <= last.to) last.to = Math.max(last.to, span.to);
    else spans.push(span);
  }
  return spans;
}

/** The step size for thresholds: a round number between 1/200 and 1/20 of the value range. */
export function stepFor({ series }: RuleEvents): number {
  let [low, high] = [0, 0];
  for (const { points } of series)
    for (const { value } of points) if (value !== null) [low, high] = [Math.min(low, value), Math.max(high, value)];
  return high > low ? 10 ** Math.floor(Math.log10((high - low) / 20)) : 1;
}

/** Builds one chart series for each subject that the rule watches, such as each host. */
function seriesOf(outcome: PreviewShown, rule: Rule): readonly ChartSeries[] {
  const kind = { threshold: isFromSums(rule.take) ? 'eval' : nodeOf(rule.take), relative: 'eval', deadman: 'from' }[
    rule.kind
  ];
  const field = { threshold: 'value', relative: 'change', deadman: rule.field }[rule.kind];
  const points = outcome.nodes.findLast((node) => node.name.replace(/(?<!\d)\d+$/, '') === kind)?.points ?? [];
  const lines = new Map<string, { at: number; value: number | null }[]>();
  for (const point of points) {
    const [at, value] = [msOf(point.timeNs), numberIn(point, field)];
    if (value === null) continue;
    const name = nameOf(point.tags, rule);
    const line = lines.get(name) ?? [];
    lines.set(name, line);
    const before = line.at(-1);
    // Break the line at gaps, or it would suggest data where there is none.
    if (before !== undefined && at - before.at > silenceMs(line)) line.push({ at: before.at, value: null });
    line.push({ at, value });
  }
  return [...lines].map(([name, line]) => ({ name, points: line }));
}

/** How long a pause must be to count as a gap: several times the usual interval between points. */
function silenceMs(line: readonly { readonly at: number }[]): number {
  const [first, second] = line;
  return first === undefined || second === undefined ? Infinity : 4 * Math.max(1_000, second.at - first.at);
}

function numberIn({ fields }: PreviewPoint, field: string): number | null {
  const value = fields[field];
  return typeof value === 'number' || typeof value === 'bigint' ? Number(value) : null;
}

function nameOf(tags: Readonly<Record<string, string>>, { each, measurement }: Rule): string {
  return each.length === 0 ? measurement : each.map((tag) => tags[tag] ?? '').join(', ');
}

function msOf(timeNs: bigint): number {
  return Number(timeNs / 1_000_000n);
}
