/** The chart for a trial run: the field that the alert checks, its thresholds, and the events that would fire. */
import type { PreviewAlert, PreviewCurve, PreviewShown } from '../../../member/authoring/preview/outcome.ts';
import { firedEvents } from '../../../member/authoring/preview/fired-events.ts';
import { clock } from '../../state/selectors/words.ts';
import type { ChartLimit, ChartMark, ChartSeries } from '../../ui/line-chart.tsx';

export interface TryChart {
  readonly label: string;
  readonly from: number;
  readonly to: number;
  readonly series: readonly ChartSeries[];
  readonly limits: readonly ChartLimit[];
  readonly spans: readonly { readonly from: number; readonly to: number; readonly tone: 'critical' }[];
  readonly marks: readonly ChartMark[];
}

/**
 * The maximum number of series to show. More would be hard to read and slow to draw. Series with events take priority.
 */
const shownSeries = 40;

/**
 * Builds the chart for a trial run. Returns null if no alert node checks a numeric value. The chart highlights the
 * series that `subject` belongs to, or else the one with the worst event.
 */
export function tryChart(shown: PreviewShown, subject?: PreviewAlert): TryChart | null {
  const events = firedEvents(shown);
  const drawn = shown.curves.filter(({ lines }) => lines.length > 0);
  const curve = drawn.find(({ alert }) => events.some(({ node }) => node === alert)) ?? drawn[0];
  if (curve === undefined) return null;
  const own = events.filter(({ node }) => node === curve.alert);
  const worst = own.find(({ level }) => level === 'CRITICAL') ?? own.find(({ level }) => level !== 'OK');
  const times = curve.lines.flatMap(({ timesMs }) => [timesMs[0] ?? 0, timesMs.at(-1) ?? 0]);
  const [from, to] = [Math.min(...times), Math.max(...times)];
  return {
    label: `${curve.field} and the events that would fire`,
    from,
    to,
    series: subject?.node === curve.alert ? seriesOf(curve, [subject, ...own], subject) : seriesOf(curve, own, worst),
    limits: limitsOf(curve),
    spans: criticalSpans(own, to),
    marks: own.filter(({ level, previousLevel }) => level !== previousLevel).map(markOf),
  };
}

function seriesOf(
  { lines, field }: PreviewCurve,
  events: readonly PreviewAlert[],
  highlighted: PreviewAlert | undefined,
): readonly ChartSeries[] {
  const names = seriesNames(
    lines.map(({ tags }) => tags),
    field,
  );
  const belongs = ({ tags }: PreviewCurve['lines'][number], event: PreviewAlert): boolean =>
    Object.entries(event.tags).every(([key, value]) => (tags[key] ?? value) === value);
  const fires = (line: PreviewCurve['lines'][number]): boolean => events.some((event) => belongs(line, event));
  return lines
    .map((line, index) => ({ line, name: names[index] ?? field, fires: fires(line) }))
    .toSorted((a, b) => Number(b.fires) - Number(a.fires))
    .slice(0, shownSeries)
    .map(({ line, name }) => ({
      name,
      points: line.timesMs.map((at, index) => ({ at, value: line.values[index] ?? null })),
      isStrong: highlighted === undefined ? lines.length === 1 : belongs(line, highlighted),
    }));
}

/** Names each series after the tags that distinguish it. */
export function seriesNames(tags: readonly Readonly<Record<string, string>>[], field: string): readonly string[] {
  const keys = [...new Set(tags.flatMap((each) => Object.keys(each)))];
  const telling = keys.filter((key) => new Set(tags.map((each) => each[key])).size > 1);
  const used = telling.length === 0 ? keys : telling;
  return tags.map((each) => used.flatMap((key) => each[key] ?? []).join(' ') || field);
}

const words = { INFO: ['info', 'info'], WARNING: ['warn', 'warning'], CRITICAL: ['crit', 'critical'] } as const;

function limitsOf({ limits }: PreviewCurve): readonly ChartLimit[] {
  return limits.flatMap(({ level, value }) => {
    if (level === 'OK') return [];
    const [word, tone] = words[level];
    return [{ value, label: `${word} ${value}`, tone }];
  });
}

/** The periods during which at least one alert ID was CRITICAL. Periods that touch or overlap are merged. */
function criticalSpans(events: readonly PreviewAlert[], end: number): TryChart['spans'] {
  const open = new Map<string, number>();
  const spans: { from: number; to: number }[] = [];
  for (const { id, level, timeNs } of events) {
    const at = msOf(timeNs);
    const since = open.get(id);
    if (level === 'CRITICAL') open.set(id, since ?? at);
    else if (since !== undefined) {
      open.delete(id);
      spans.push({ from: since, to: at });
    }
  }
  for (const since of open.values()) spans.push({ from: since, to: end });
  const merged: { from: number; to: number; tone: 'critical' }[] = [];
  for (const span of spans.toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last !== undefined && span.from <= last.to) last.to = Math.max(last.to, span.to);
    else merged.push({ ...span, tone: 'critical' });
  }
  return merged;
}

function markOf({ timeNs, level, id }: PreviewAlert): ChartMark {
  return { at: msOf(timeNs), level, label: `${level} ${id}, ${clock(msOf(timeNs))}` };
}

export function msOf(timeNs: bigint): number {
  return Number(timeNs / 1_000_000n);
}
