/** One figure of all members over time, with the marks that may explain it. */
import type { ReactElement } from 'react';
import type { LoadSample } from '../../../member/api/routes/load-history.ts';
import type { ChartCurve } from '../../shared/chart/chart-scale.ts';
import { TimeChart, type ChartLine } from '../../shared/chart/time-chart.tsx';
import { clock } from '../../state/selectors/words.ts';
import type { LoadMark } from './load-marks.ts';
import type { MemberLoad } from './use-load.ts';

export interface LoadFigure {
  readonly title: string;
  readonly key: Exclude<keyof LoadSample, 'time'>;
  /** Turns a sample's value into the title's unit. */
  readonly factor: number;
}

interface LoadChartProps {
  readonly figure: LoadFigure;
  readonly loads: readonly MemberLoad[];
  readonly marks: readonly LoadMark[];
  /** The member whose line stands out. Empty for none. */
  readonly chosen: string;
  readonly fromMs: number;
  readonly toMs: number;
}

const height = 168;
/** After a longer time without a sample, the line is interrupted. */
const gapMs = 150_000;

const markLooks = {
  start: { stroke: 'var(--kl-suspect)', strokeDasharray: '3 3' },
  save: { stroke: 'var(--kl-focus)' },
} as const;

/** A line's label has little room, and members differ at the end of their names. */
const endOf = (name: string): string => (name.length > 11 ? `…${name.slice(-8)}` : name);

function curveOf(samples: readonly LoadSample[], { key, factor }: LoadFigure, fromMs: number): ChartCurve {
  const points = samples
    .map((sample) => [Date.parse(sample.time), sample[key]] as const)
    .filter(([atMs]) => atMs >= fromMs);

  return points.flatMap(([atMs, value], index): ChartCurve => {
    const point = [atMs, value === null ? null : Number((value * factor).toPrecision(3))] as const;
    return atMs - (points[index - 1]?.[0] ?? atMs) > gapMs ? [[atMs, null], point] : [point];
  });
}

export function LoadChart({ figure, loads, marks, chosen, fromMs, toMs }: LoadChartProps): ReactElement {
  const lines = loads.map(({ name, shownName, value, responds, error }): ChartLine => {
    // Only a line with a tone is labelled with its last value, which must be a current one.
    const standsOut = responds && error === null && (chosen === '' || chosen === name);
    const curve = curveOf(value?.samples ?? [], figure, fromMs);
    return { key: name, name: endOf(shownName), curve, tone: standsOut ? 'plain' : undefined };
  });
  const isKnown = lines.some(({ curve }) => curve.some(([, value]) => value !== null));
  const isUnreported = figure.key === 'waiting-alerts' && loads.every(({ isOriginal }) => isOriginal);

  return (
    <section className="min-w-0">
      <h2 className="mb-1 text-xs font-medium text-ink-2">{figure.title}</h2>
      {isKnown ? (
        <TimeChart label={figure.title} {...{ fromMs, toMs, lines, height }} hasZero leastTop={4} endsNow>
          {({ left, right, floor }) =>
            marks.map(({ kind, atMs, text }) => {
              const x = left + (right - left) * Math.min(1, (atMs - fromMs) / (toMs - fromMs));
              return (
                <g key={`${kind} ${atMs}`}>
                  <title>{`${clock(atMs)}: ${text}`}</title>
                  <line x1={x} x2={x} y1={4} y2={floor} {...markLooks[kind]} opacity={0.7} />
                  <rect x={x - 4} y={0} width={8} height={floor} fill="transparent" />
                </g>
              );
            })
          }
        </TimeChart>
      ) : (
        <p
          style={{ height }}
          className="grid place-items-center rounded-md bg-sunken px-4 text-center text-xs text-ink-2"
        >
          {isUnreported
            ? 'Unknown. InfluxData’s Kapacitor does not report this.'
            : 'Unknown. There is no reading in this time.'}
        </p>
      )}
    </section>
  );
}

/** A short piece of a mark's line, as its key in a list. */
export function MarkKey({ kind }: Pick<LoadMark, 'kind'>): ReactElement {
  return (
    <svg aria-hidden width={6} height={15} className="shrink-0">
      <line x1={3} x2={3} y1={0} y2={15} strokeWidth={2} {...markLooks[kind]} />
    </svg>
  );
}
