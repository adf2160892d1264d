/** Pure functions that compute the past, current and upcoming sample data for one simulated host, such as web-03. */
import {
  flapSeconds,
  idleAt,
  incidentText,
  isIn,
  type Incident,
  type IncidentSpan,
  type Shape,
  type Span,
} from '../../../electron/contract/sample-data.ts';
import { isIncidentRule } from '../../../electron/contract/shipped-rules.ts';
import type { AlertRecord, DataSource } from '../../../electron/contract/state.ts';

export type DataHost = DataSource['hosts'][number];

export const pastSeconds = 300;
export const nextSeconds = 60;

/** The other incidents leave the CPU steady. */
const shapeOfIncident: Partial<Record<Incident, Shape>> = {
  hot: 'spike',
  cpu_busy: 'spike',
  gap: 'gap',
  host_silent: 'gap',
  flapping: 'flapping',
};

/** The current incident or, if there is none, the next one. */
function currentSpan(spans: readonly IncidentSpan[], second: number): IncidentSpan | undefined {
  return spans.find(({ until }) => until === null || until > second);
}

export function shapeOf({ spans }: DataHost, second: number): Shape {
  const span = currentSpan(spans, second);
  return span === undefined ? 'steady' : (shapeOfIncident[span.incident] ?? 'steady');
}

const going = { hot: 'alerting', gap: 'silent', flapping: 'flapping' };
const coming = {
  hot: 'raises an alert',
  gap: 'goes silent',
  flapping: 'starts flapping',
};

/**
 * Describes what a host's data is doing or will do next, such as `steady`, `alerting, 12 s left`,
 * `goes silent in 42 s` or `changes every 6 s`.
 */
export function shapeWords({ spans }: DataHost, second: number): string {
  const span = currentSpan(spans, second);
  if (span === undefined) return 'steady';
  if (isIncidentRule(span.incident)) return incidentText(span.incident);
  if (span.from > second) return `${coming[span.incident]} in ${span.from - second} s`;
  if (span.until !== null) return `${going[span.incident]}, ${span.until - second} s left`;
  return span.incident === 'flapping' ? `changes every ${flapSeconds} s` : going[span.incident];
}

export interface HostLine {
  /** CPU usage in per cent, one value for each second of the chart's time range. Null where there is no data. */
  readonly values: readonly (number | null)[];
  /** Periods in which the host sent nothing, as indices in `values`. */
  readonly gaps: readonly { readonly from: number; readonly to: number }[];
}

/** The host's data around the timestamp `second`, from `pastSeconds` before it to `nextSeconds` after it. */
export function hostLine({ host, spans }: DataHost, writing: readonly Span[], second: number): HostLine {
  const first = second - pastSeconds;
  const isPaused = writing.at(-1)?.until !== null;
  const isWritten = (at: number): boolean => (at > second ? !isPaused : writing.some((span) => isIn(span, at)));
  const values: (number | null)[] = [];
  const gaps: { from: number; to: number }[] = [];
  for (let index = 0; index <= pastSeconds + nextSeconds; index++) {
    const at = first + index;
    const idle = isWritten(at) ? idleAt(host, at, spans) : null;
    values.push(idle === null ? null : 100 - idle);
    if (idle !== null || !isWritten(at)) continue;
    const last = gaps.at(-1);
    if (last !== undefined && last.to === index - 1) last.to = index;
    else gaps.push({ from: index, to: index });
  }
  return { values, gaps };
}

/**
 * This host's alerts within the chart's time range, oldest first. An alert matches if its event ID contains the host
 * name.
 */
export function hostAlerts(alerts: readonly AlertRecord[], host: string, second: number): readonly AlertRecord[] {
  const since = (second - pastSeconds) * 1_000;
  const seen = new Set<string>();
  return alerts
    .filter(({ at, event }) => at >= since && event.split(/[^\w-]+/).includes(host))
    .toReversed()
    .filter(({ event, level, at }) => {
      // Remove duplicates: if a task has no topic, every member publishes the same alert.
      const key = `${event} ${level} ${at}`;
      return !seen.has(key) && seen.add(key);
    });
}
