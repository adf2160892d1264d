/**
 * The app's chart of values over time, with optional thresholds, dots, and lanes of levels below the plot. It is drawn
 * to the available width, so its text is never scaled. Solid bars and dots are on record; outlined bars are replayed.
 */
import { useRef, type ReactElement, type ReactNode } from 'react';
import type { RaisedLevel, Spell } from '../../../member/base/rules/rule-view.ts';
import { clock, hourMinute } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { useSize } from '../../ui/use-size.ts';
import { valueWords } from '../rule-view/view-words.ts';
import {
  pathOf,
  separateLabels,
  spreadLabels,
  stackHeights,
  textWidth,
  tickWords,
  timeTicks,
  valueScale,
  type ChartCurve,
  type ValueScale,
} from './chart-scale.ts';
import { labelGap, labelWidth, levelColours, ThresholdLine, type ChartThreshold } from './threshold-line.tsx';

export interface ChartLine {
  readonly key: string;
  readonly name: string;
  readonly curve: ChartCurve;
  /** A threshold that changes over time. */
  readonly bound?: ChartCurve | undefined;
  /** A line without one is faint. */
  readonly tone?: RaisedLevel | 'chosen' | 'plain' | undefined;
}

export interface ChartLane {
  readonly label: string;
  readonly spells: readonly Spell[];
  readonly isRecord?: boolean;
  readonly note?: string;
}

export interface ChartDot {
  readonly atMs: number;
  readonly value: number;
  readonly level: keyof typeof levelColours;
}

export interface ChartFrame {
  readonly left: number;
  readonly right: number;
  readonly floor: number;
}

export interface TimeChartProps {
  readonly label: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly endsNow?: boolean;
  readonly height: number;
  readonly lines: readonly ChartLine[];
  readonly thresholds?: readonly ChartThreshold[];
  readonly lanes?: readonly ChartLane[];
  /** Whether the value axis must include 0, so that tiny changes in a steady value don't look large. */
  readonly hasZero?: boolean;
  /** The value axis reaches at least this high, so that a count that stays 0 gets no fractions. */
  readonly leastTop?: number;
  /** Formats the times on the axis. By default they are times of day. */
  readonly timeWords?: (ms: number) => string;
  readonly dots?: readonly ChartDot[];
  readonly onChoose?: (key: string) => void;
  readonly children?: (frame: ChartFrame) => ReactNode;
}

const laneHeight = 17;
const axisHeight = 22;
const top = 9;

const toneColour = (tone: ChartLine['tone']): string => {
  if (tone === undefined) return 'var(--kl-ink-3)';
  if (tone === 'chosen') return 'var(--kl-focus)';
  return tone === 'plain' ? 'var(--kl-ink-1)' : levelColours[tone];
};

const toneWidth = (tone: ChartLine['tone']): number => (tone === undefined ? 1 : 1.6);

const cut = (text: string, most: number): string => (text.length > most ? `${text.slice(0, most - 1)}…` : text);

export function TimeChart(props: TimeChartProps): ReactElement {
  const { label, fromMs, lines, thresholds = [], lanes = [], dots = [], endsNow = false } = props;
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const toMs = Math.max(props.toMs, fromMs + 1_000);

  const hasPlot = lines.length + dots.length > 0;
  const height = hasPlot ? props.height : top + 6 + lanes.length * laneHeight + axisHeight;
  const hasNames = width > 380 && (lines.some(({ name }) => name !== '') || lanes.some(({ note }) => note));
  const floor = height - axisHeight - lanes.length * laneHeight - 4;

  const drawn = lines.flatMap(({ curve, bound = [] }) => [...curve, ...bound].flatMap(([, value]) => value ?? []));
  const marked = [...thresholds, ...dots].map(({ value }) => value).concat(props.leastTop ?? []);
  const scale = valueScale([...drawn, ...marked, ...(props.hasZero === true ? [0] : [])], top, floor);

  const frame = {
    left: hasPlot ? leftMargin(scale, thresholds) : 96,
    right: width - (hasNames ? rightMargin(lines) : 18),
    floor,
  };
  const x = (ms: number): number =>
    frame.left + ((Math.min(toMs, Math.max(fromMs, ms)) - fromMs) / (toMs - fromMs)) * (frame.right - frame.left);

  const { gapMs, times } = timeTicks(fromMs, toMs, frame.right - frame.left);
  const timeWords = props.timeWords ?? (gapMs < 60_000 ? clock : hourMinute);

  return (
    <div ref={box} style={{ height }} className="min-w-0 shrink-0">
      {width > 0 && (
        <svg
          role="group"
          aria-label={label}
          width={width}
          height={height}
          fill="var(--kl-ink-3)"
          className="block overflow-visible text-[11px] select-none"
        >
          {hasPlot && <Plot {...props} {...{ frame, scale, x, hasNames }} />}
          {lanes.map((lane, index) => (
            <Lane key={index} {...{ lane, frame, x, hasNames }} y={frame.floor + 9 + index * laneHeight} />
          ))}
          {times
            .filter((ms) => !endsNow || frame.right - x(ms) > 42)
            .map((ms) => (
              <text key={ms} x={x(ms)} y={height - 5} textAnchor="middle" className="num">
                {timeWords(ms)}
              </text>
            ))}
          {endsNow && (
            <text x={frame.right} y={height - 5} textAnchor="middle">
              now
            </text>
          )}
          {props.children?.(frame)}
        </svg>
      )}
    </div>
  );
}

/** Room for the ticks and the thresholds' labels. */
function leftMargin({ ticks }: ValueScale, thresholds: readonly ChartThreshold[]): number {
  const tickWidths = ticks.map((tick) => textWidth(tickWords(tick, ticks)) + 10);
  return Math.max(48, ...tickWidths, ...thresholds.map((threshold) => labelWidth(threshold) + labelGap));
}

/** Room for the labels at the lines' ends. It grows only for a long value. */
function rightMargin(lines: readonly ChartLine[]): number {
  const lengths = lines.map((line) => endLabel(line).length);
  return 112 + 7 * Math.max(0, ...lengths.map((length) => length - 16));
}

function lastPoint({ curve }: ChartLine): readonly [atMs: number, value: number] | undefined {
  return curve.findLast((point): point is readonly [number, number] => point[1] !== null);
}

/** A line's name, and unless it is faint, its last value. Only the name is ever cut. */
function endLabel(line: ChartLine): string {
  if (line.tone === undefined) return cut(line.name, 16);

  const value = valueWords(lastPoint(line)?.[1] ?? null);
  return `${cut(line.name, Math.max(8, 15 - value.length))} ${value}`;
}

interface Placed {
  readonly frame: ChartFrame;
  readonly x: (ms: number) => number;
  readonly hasNames: boolean;
}

function Plot({
  lines,
  thresholds = [],
  lanes = [],
  dots = [],
  onChoose,
  frame,
  scale,
  x,
  hasNames,
}: TimeChartProps & Placed & { readonly scale: ValueScale }): ReactElement {
  const { left, right, floor } = frame;
  const y = (value: number): number => scale.y(value);
  const strong = lines.filter(({ tone }) => tone !== undefined);
  const faint = lines.filter(({ tone }) => tone === undefined);
  const ends = [...strong, ...faint.slice(0, 2)].flatMap((line) => {
    const last = lastPoint(line);
    return last === undefined || line.name === '' ? [] : [{ line, last, y: y(last[1]) }];
  });

  const labelHeights = stackHeights(
    thresholds.map(({ value }) => y(value)),
    19,
    floor - 2,
  );
  const isCovered = (tick: number): boolean => labelHeights.some((labelY) => Math.abs(labelY - y(tick)) < 18);

  return (
    <>
      {(lanes.find(({ isRecord }) => isRecord)?.spells ?? []).map(({ level, fromMs, toMs }) => (
        <rect
          key={fromMs}
          x={x(fromMs)}
          y={top}
          width={x(toMs ?? Infinity) - x(fromMs)}
          height={floor - top}
          fill={levelColours[level]}
          opacity={0.08}
        />
      ))}
      {scale.ticks.map((tick) => (
        <g key={tick}>
          <line x1={left} x2={right} y1={y(tick)} y2={y(tick)} stroke="var(--kl-line-1)" />
          {!isCovered(tick) && (
            <text x={left - 10} y={y(tick) + 4} textAnchor="end" className="num">
              {tickWords(tick, scale.ticks)}
            </text>
          )}
        </g>
      ))}
      <line x1={left} x2={right} y1={floor} y2={floor} stroke="var(--kl-line-1)" />
      {[...faint, ...strong.toReversed()].map(({ key, name, curve, bound, tone }) => (
        <g
          key={key}
          fill="none"
          stroke={toneColour(tone)}
          strokeLinejoin="round"
          strokeLinecap="round"
          onClick={() => onChoose?.(key)}
        >
          <title>{name}</title>
          <path
            d={pathOf(curve, x, y)}
            strokeWidth={curve.length === 1 ? 5 : toneWidth(tone)}
            opacity={tone === undefined ? 0.4 : 1}
          />
          {bound !== undefined && tone !== undefined && <path d={pathOf(bound, x, y)} strokeDasharray="4 3" />}
        </g>
      ))}
      {thresholds.map((threshold, index) => {
        const labelShift = (labelHeights[index] ?? 0) - y(threshold.value);
        return <ThresholdLine key={`${index} ${threshold.level}`} {...{ threshold, scale, left, right, labelShift }} />;
      })}
      {hasNames &&
        spreadLabels(ends, Math.min(3, strong.length), floor).map(({ line, last: [atMs, value], y: labelY }) => (
          <g key={line.key} fill={toneColour(line.tone)}>
            {line.tone !== undefined && <circle cx={x(atMs)} cy={y(value)} r={3} />}
            <text x={right + 10} y={labelY + 4} className={classes('num', line.tone !== undefined && 'font-medium')}>
              {endLabel(line)}
            </text>
          </g>
        ))}
      <Dots dots={dots} x={x} y={y} left={left} right={right} />
    </>
  );
}

interface DotsProps {
  readonly dots: readonly ChartDot[];
  readonly x: (ms: number) => number;
  readonly y: (value: number) => number;
  readonly left: number;
  readonly right: number;
}

/** More dots than this get no labels. */
const mostLabels = 6;
/** How far a label may reach into the chart's right margin. */
const labelOverhang = 18;
/** A label keeps this far from the left edge, where its own dot may be. */
const dotClearance = 8;

/** An OK has its value below it on the right, and another level above it on the left. The newest labels come first. */
function Dots({ dots, x, y, left, right }: DotsProps): ReactElement {
  const labelled = dots.length <= mostLabels ? dots.toReversed() : [];
  const labels = labelled.map(({ atMs, value, level }) => {
    const text = valueWords(value);
    return level === 'OK'
      ? { text, level, x: x(atMs) + 10, y: y(value) + 17 }
      : { text, level, x: x(atMs) - 10 - textWidth(text), y: y(value) - 6 };
  });

  return (
    <g stroke="var(--kl-raised)">
      {dots.map(({ atMs, value, level }) => (
        <circle key={`${atMs} ${level}`} cx={x(atMs)} cy={y(value)} r={5.5} fill={levelColours[level]} strokeWidth={2}>
          <title>{`${level} at ${clock(atMs)}, with ${valueWords(value)}`}</title>
        </circle>
      ))}
      {separateLabels(labels, left + dotClearance, right + labelOverhang).map((label) => (
        <text
          key={`${label.x} ${label.y}`}
          x={label.x}
          y={label.y}
          fill={levelColours[label.level]}
          // With a narrower outline, a threshold's dash would look like a minus sign.
          strokeWidth={7}
          strokeLinejoin="round"
          paintOrder="stroke"
          className="num font-semibold"
        >
          {label.text}
        </text>
      ))}
    </g>
  );
}

function Lane({
  lane: { label, spells, isRecord = false, note },
  frame: { left, right },
  x,
  y,
  hasNames,
}: Placed & { readonly lane: ChartLane; readonly y: number }): ReactElement {
  return (
    <g>
      <text x={left - 10} y={y + 8} textAnchor="end">
        {cut(label, Math.floor(left / 6.5))}
      </text>
      <rect x={left} y={y} width={Math.max(0, right - left)} height={9} rx={4.5} fill="var(--kl-hover)" />
      {spells.map(({ level, fromMs, toMs }, index) => (
        <rect
          key={index}
          x={x(fromMs)}
          y={y}
          width={Math.max(3, x(toMs ?? Infinity) - x(fromMs))}
          height={9}
          rx={4.5}
          fill={levelColours[level]}
          fillOpacity={isRecord ? 1 : 0.22}
          stroke={isRecord ? 'none' : levelColours[level]}
        >
          <title>{`${level} from ${clock(fromMs)}` + (toMs === null ? '' : ` to ${clock(toMs)}`)}</title>
        </rect>
      ))}
      {hasNames && note !== undefined && (
        <text x={right + 10} y={y + 8}>
          {cut(note, 18)}
        </text>
      )}
    </g>
  );
}
