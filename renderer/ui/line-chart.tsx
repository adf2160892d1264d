/** A line chart over time. It is drawn to fit the available width, so its text is never scaled. */
import { useRef, type ReactElement, type ReactNode } from 'react';
import { classes } from './class-names.ts';
import { clockFace } from './clock.ts';
import { SeverityGlyph, type SeverityShape } from './glyphs.tsx';
import { useSize } from './use-size.ts';

export interface ChartPoint {
  readonly at: number;
  /** Null leaves a gap in the line. */
  readonly value: number | null;
}

export interface ChartSeries {
  readonly name: string;
  readonly points: readonly ChartPoint[];
  /** Whether this is the chart's main series, which is highlighted and labelled with its name. */
  readonly isStrong?: boolean;
  readonly isDashed?: boolean;
}

export interface ChartLimit {
  readonly value: number;
  readonly label: string;
  readonly tone: 'warning' | 'critical' | 'info';
}

export interface ChartMark {
  readonly at: number;
  readonly level: SeverityShape;
  readonly label: string;
}

interface LineChartProps {
  /** A text description of the chart. */
  readonly label: string;
  readonly from: number;
  readonly to: number;
  readonly series: readonly ChartSeries[];
  readonly height: number;
  readonly limits?: readonly ChartLimit[];
  /** Whether the value axis must include 0, so that tiny changes in a steady value don't look large. */
  readonly hasZero?: boolean;
  /** Shaded spans, such as the time above a threshold. */
  readonly spans?: readonly { readonly from: number; readonly to: number; readonly tone: keyof typeof spanTones }[];
  readonly marks?: readonly ChartMark[];
  /** Extra space between the plot and the time axis, where the `children` function can draw additional rows. */
  readonly below?: number;
  /** Room to the right of the plot. The series are then named there, and `children` must label the limits. */
  readonly gutter?: number;
  /** Formats the times on the axis. */
  readonly timeText?: (at: number) => string;
  readonly className?: string;
  /** Additional elements on top of the chart, such as drag handles for its thresholds. */
  readonly children?: (scale: ChartScale) => ReactNode;
}

export interface ChartScale {
  readonly x: (at: number) => number;
  readonly y: (value: number) => number;
  /** Converts a y position in the chart to the data value that it represents. */
  readonly valueAt: (y: number) => number;
  readonly left: number;
  readonly right: number;
  /** The y position of the lower edge of the plot. */
  readonly floor: number;
}

const room = { left: 34, right: 10, top: 16, bottom: 20 } as const;
const spanTones = { critical: 'var(--kl-dead-soft)', warning: 'var(--kl-suspect-soft)', plain: 'var(--kl-hover)' };
const limitTones = { warning: 'var(--kl-suspect)', critical: 'var(--kl-dead)', info: 'var(--kl-info)' } as const;

export function LineChart(props: LineChartProps): ReactElement {
  const { label, height, className, children } = props;
  // Screen readers skip an image's contents, so a chart with interactive children, such as drag handles, uses the
  // `group` role.
  const role = children === undefined ? 'img' : 'group';
  const place = useRef<HTMLDivElement>(null);
  const width = useSize(place)?.width ?? 0;
  return (
    <div ref={place} className={classes('min-w-0', className)} style={{ height }}>
      {width > room.left + room.right && height > room.top + room.bottom + (props.below ?? 0) && (
        <svg role={role} aria-label={label} width={width} height={height} className="block font-sans text-2xs">
          <Plot {...props} width={width} />
        </svg>
      )}
    </div>
  );
}

function Plot(props: LineChartProps & { readonly width: number }): ReactElement {
  const { from, to, series, height, width, limits = [], spans = [], marks = [], below = 0, children } = props;
  const { timeText = (at) => clockText(at, times), gutter = 0 } = props;
  const ticks = valueTicks(series, limits, props.hasZero);
  const [low = 0, high = 1] = [ticks[0], ticks.at(-1)];
  const scale = scaleOf({ from, to, width: width - gutter, height: height - below, low, high });
  const { x, y, left, right, floor } = scale;
  const times = timeTicks(from, to, right - left);
  const fits = (at: number): boolean => x(at) + (timeText(at).length * digitWidth) / 2 <= width;
  return (
    <>
      {spans.map((span) => (
        <rect
          key={`${span.tone} ${span.from}-${span.to}`}
          x={x(span.from)}
          y={room.top}
          width={Math.max(1, x(span.to) - x(span.from))}
          height={floor - room.top}
          fill={spanTones[span.tone]}
        />
      ))}
      {ticks.map((value) => (
        <g key={value}>
          <line x1={left} x2={right} y1={y(value)} y2={y(value)} stroke="var(--kl-line-1)" />
          <text x={left - 6} y={y(value) + 4} textAnchor="end" fill="var(--kl-ink-3)">
            {shortFigure(value)}
          </text>
        </g>
      ))}
      {times.filter(fits).map((at) => (
        <text key={at} x={x(at)} y={height - 5} textAnchor="middle" fill="var(--kl-ink-3)">
          {timeText(at)}
        </text>
      ))}
      {series
        .toSorted((a, b) => Number(a.isStrong === true) - Number(b.isStrong === true))
        .map((one) => (
          <path
            key={one.name}
            d={pathOf(one.points, scale)}
            fill="none"
            stroke={one.isStrong === true ? 'var(--kl-ink-1)' : 'var(--kl-line-3)'}
            strokeWidth={one.isStrong === true ? 1.8 : 1.2}
            strokeDasharray={one.isDashed === true ? '4 4' : undefined}
            strokeLinejoin="round"
          />
        ))}
      {series.map(
        ({ name, points: [first, second] }) =>
          // A single value makes no line.
          second === undefined &&
          typeof first?.value === 'number' && (
            <circle key={name} cx={scale.x(first.at)} cy={scale.y(first.value)} r={2.5} fill="var(--kl-ink-1)" />
          ),
      )}
      {gutter > 0 ? (
        <EndNames series={series} scale={scale} limits={limits} room={gutter} />
      ) : (
        series.map(
          (one) => one.isStrong === true && <SeriesName key={one.name} of={one} scale={scale} limits={limits} />,
        )
      )}
      {limits.map(({ value, label, tone }) => (
        <line
          key={label}
          x1={left}
          x2={right}
          y1={y(value)}
          y2={y(value)}
          stroke={limitTones[tone]}
          strokeDasharray="4 3"
        />
      ))}
      {/* The labels are drawn after the lines, so that no line covers a label. */}
      {(gutter > 0 ? [] : limits).map(({ value, label, tone }, index) => (
        <text
          key={label}
          x={left + 4 + labelWidth * crowdOf(limits.slice(0, index), value, y)}
          y={y(value) - 4}
          fill={limitTones[tone]}
          className="halo"
        >
          {label}
        </text>
      ))}
      {apart(marks, x).map(({ mark, x: left }) => (
        <g key={`${mark.at} ${mark.label}`} transform={`translate(${left} 2)`}>
          <title>{mark.label}</title>
          <SeverityGlyph of={mark.level} size={12} />
        </g>
      ))}
      {children?.(scale)}
    </>
  );
}

const labelWidth = 56;
const digitWidth = 6.5;

/**
 * Counts the `limits` whose labels are at about the same height as `value`. The caller shifts the label for `value` to
 * the right by that many label widths, so that the labels don't overlap.
 */
function crowdOf(limits: readonly ChartLimit[], value: number, y: ChartScale['y']): number {
  return limits.filter((limit) => Math.abs(y(limit.value) - y(value)) < 13).length;
}

const markSize = 12;

/** Spreads out marks that would overlap. Their tooltips still show the exact times. */
function apart(
  marks: readonly ChartMark[],
  x: ChartScale['x'],
): readonly { readonly mark: ChartMark; readonly x: number }[] {
  let free = -Infinity;
  return marks
    .toSorted((a, b) => a.at - b.at)
    .map((mark) => {
      const left = Math.max(free, x(mark.at) - markSize / 2);
      free = left + markSize + 1;
      return { mark, x: left };
    });
}

/**
 * Draws the series name above the line, a third of the way along. If a threshold is in the way, the name moves to the
 * next clear point.
 */
function SeriesName({
  of: { name, points },
  scale,
  limits,
}: {
  readonly of: ChartSeries;
  readonly scale: ChartScale;
  readonly limits: readonly ChartLimit[];
}) {
  const candidates = points.slice(Math.floor(points.length / 3), Math.ceil(points.length * 0.9));
  const isClear = (value: number): boolean =>
    limits.every((limit) => Math.abs(scale.y(limit.value) - scale.y(value)) > 24);
  const point = candidates.find(({ value }) => value !== null && isClear(value)) ?? candidates[0];
  if (point === undefined || point.value === null) return null;
  return (
    <text
      x={scale.x(point.at)}
      y={Math.max(room.top + 8, scale.y(point.value) - 7)}
      textAnchor="middle"
      fill="var(--kl-ink-1)"
      className="halo font-semibold"
    >
      {name}
    </text>
  );
}

/** Names each series at the end of its line, unless a limit's label or a more important name is already there. */
function EndNames({
  series,
  scale,
  limits,
  room: width,
}: Pick<LineChartProps, 'series'> & {
  readonly scale: ChartScale;
  readonly limits: readonly ChartLimit[];
  readonly room: number;
}): ReactNode {
  const taken = limits.map(({ value }) => scale.y(value));
  const most = Math.floor(width / digitWidth);
  return series
    .toSorted((a, b) => Number(b.isStrong === true) - Number(a.isStrong === true))
    .map(({ name, points, isStrong }) => {
      const last = points.findLast(({ value }) => value !== null)?.value ?? null;
      if (last === null || taken.some((y) => Math.abs(y - scale.y(last)) < 14)) return null;
      taken.push(scale.y(last));
      return (
        <text key={name} x={scale.right + 7} y={scale.y(last) + 4} fill={`var(--kl-ink-${isStrong === true ? 1 : 3})`}>
          {name.length > most ? `${name.slice(0, most - 1)}…` : name}
        </text>
      );
    });
}

function scaleOf(of: {
  readonly from: number;
  readonly to: number;
  readonly width: number;
  readonly height: number;
  readonly low: number;
  readonly high: number;
}): ChartScale {
  const [left, right] = [room.left, of.width - room.right];
  const [top, floor] = [room.top, of.height - room.bottom];
  const time = Math.max(1, of.to - of.from);
  const values = of.high - of.low || 1;
  return {
    left,
    right,
    floor,
    x: (at) => left + ((at - of.from) / time) * (right - left),
    y: (value) => floor - ((value - of.low) / values) * (floor - top),
    valueAt: (y) => of.low + ((floor - y) / (floor - top)) * values,
  };
}

function pathOf(points: readonly ChartPoint[], { x, y }: ChartScale): string {
  let path = '';
  let isOpen = false;
  for (const { at, value } of points) {
    if (value !== null) path += `${isOpen ? 'L' : 'M'}${x(at).toFixed(1)} ${y(value).toFixed(1)}`;
    isOpen = value !== null;
  }
  return path;
}

/** The ticks on the value axis: two to five round numbers that span all the values shown. */
export function valueTicks(
  series: readonly ChartSeries[],
  limits: readonly ChartLimit[],
  hasZero = false,
): readonly number[] {
  let [low, high] = [Infinity, -Infinity];
  const see = (value: number): void => {
    low = Math.min(low, value);
    high = Math.max(high, value);
  };
  for (const { points } of series) for (const { value } of points) if (value !== null) see(value);
  for (const { value } of limits) see(value);
  if (hasZero) see(0);
  if (low > high) return [0, 1];
  // If all values are positive and the lowest is under 60% of the highest, the axis starts at 0.
  if (low > 0 && low < high * 0.6) low = 0;
  if (low === high) [low, high] = low === 0 ? [0, 1] : [Math.min(0, low), Math.max(0, high)];
  const rough = (high - low) / 3;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = [1, 2, 2.5, 5, 10].map((each) => each * power).find((each) => each >= rough) ?? rough;
  const first = Math.floor(low / step);
  const count = Math.ceil(high / step) - first;
  return Array.from({ length: count + 1 }, (_, index) => Number(((first + index) * step).toPrecision(12)));
}

const timeSteps = [1, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 21_600, 86_400].map((s) => s * 1_000);

function timeTicks(from: number, to: number, width: number): readonly number[] {
  const most = Math.max(1, Math.floor(width / 70));
  const step = timeSteps.find((each) => (to - from) / each <= most) ?? to - from;
  const first = Math.ceil(from / step) * step;
  return Array.from({ length: Math.max(0, Math.floor((to - first) / step) + 1) }, (_, index) => first + index * step);
}

/** Formats a time for the axis. Seconds are shown only if one of `times` is not on a full minute. */
function clockText(at: number, times: readonly number[]): string {
  const parts = clockFace(at).slice(0, times.some((time) => time % 60_000 !== 0) ? 3 : 2);
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}

function shortFigure(value: number): string {
  const units = [
    [1e9, ' G'],
    [1e6, ' M'],
    [1e4, ' k'],
  ] as const;
  const unit = units.find(([size]) => Math.abs(value) >= size);
  if (unit === undefined) return String(value).replace('-', '−');
  return `${Number((value / (unit[0] === 1e4 ? 1e3 : unit[0])).toPrecision(3))}${unit[1]}`.replace('-', '−');
}
