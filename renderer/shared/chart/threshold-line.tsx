/** A threshold in a chart. If it comes from a var, the user can drag it, or move it with the arrow keys. */
import { useState, type KeyboardEvent, type PointerEvent, type ReactElement } from 'react';
import type { Threshold } from '../../../member/base/rules/rule-view.ts';
import { lengthText } from '../../../member/base/time/duration.ts';
import type { ValueScale } from './chart-scale.ts';
import { exactWords, thresholdWords } from '../rule-view/view-words.ts';

export const levelColours = {
  CRITICAL: 'var(--kl-critical)',
  WARNING: 'var(--kl-warning)',
  INFO: 'var(--kl-info)',
  OK: 'var(--kl-alive)',
} as const;

const names = {
  OK: 'Recovery threshold',
  CRITICAL: 'Critical threshold',
  WARNING: 'Warning threshold',
  INFO: 'Info threshold',
} as const;

export interface ChartThreshold extends Omit<Threshold, 'level'> {
  /** `OK` is the recovery threshold. */
  readonly level: Threshold['level'] | 'OK';
  /** `was` is the saved version's. `today` is one that may have changed since the time in the chart. */
  readonly look?: 'was' | 'today' | 'changed' | undefined;
  readonly onChange?: ((value: number) => void) | undefined;
}

interface ThresholdLineProps {
  readonly threshold: ChartThreshold;
  readonly scale: ValueScale;
  readonly left: number;
  readonly right: number;
  /** The label stands left of the plot, where it covers no data. It is this far below the line, to cover no other label. */
  readonly labelShift: number;
}

export function thresholdLabel({ look, level, value, holdMs }: ChartThreshold): string {
  if (look === 'was') return `was ${exactWords(value)}`;

  const word = level === 'OK' ? level : thresholdWords[level];
  const hold = holdMs === undefined ? '' : ` for ${lengthText(holdMs)}`;
  return `${look === 'today' ? 'today’s ' : ''}${word} ${exactWords(value)}${hold}`;
}

/** Between a label and the plot. */
export const labelGap = 6;

export const labelWidth = (threshold: ChartThreshold): number => 12 + 6.2 * thresholdLabel(threshold).length;

export function ThresholdLine({ threshold, scale, left, right, labelShift }: ThresholdLineProps): ReactElement {
  const { level, look } = threshold;
  /** A moved threshold may rescale the chart, so a drag keeps the scale that it has begun with. */
  const [drag, setDrag] = useState<{
    readonly scale: ValueScale;
    readonly clientY: number;
    readonly from: number;
  } | null>(null);
  // The chart follows only with the next replay.
  const [moved, setMoved] = useState<{
    readonly from: number;
    readonly to: number;
    readonly onChange: ChartThreshold['onChange'];
  } | null>(null);
  const onChange = threshold.onChange ?? moved?.onChange;
  const value = moved?.from === threshold.value ? moved.to : threshold.value;
  if (moved !== null && moved.from !== threshold.value && threshold.onChange !== undefined) setMoved(null);

  const change = (exact: number): void => {
    const to = Number(exact.toPrecision(12));
    setMoved({ from: threshold.value, to, onChange });
    onChange?.(to);
  };

  const onPointerMove = (event: PointerEvent): void => {
    if (drag === null) return;

    const { scale: first, clientY, from } = drag;
    const exact = first.valueAt(first.y(from) + event.clientY - clientY);
    change(event.altKey ? Number(exact.toPrecision(4)) : Math.round(exact / first.step) * first.step);
  };

  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = { ArrowUp: 1, ArrowRight: 1, ArrowDown: -1, ArrowLeft: -1 }[event.key];
    if (direction === undefined) return;

    event.preventDefault();
    change(value + direction * scale.step * (event.shiftKey ? 10 : 1));
  };

  const slider = onChange && {
    role: 'slider',
    'aria-label': names[level],
    'aria-orientation': 'vertical' as const,
    'aria-valuenow': value,
    tabIndex: 0,
    className: 'group cursor-ns-resize touch-none outline-none',
    onPointerDown: (event: PointerEvent<SVGGElement>) => {
      event.currentTarget.setPointerCapture(event.pointerId);
      setDrag({ scale, clientY: event.clientY, from: value });
    },
    onPointerUp: () => setDrag(null),
    onPointerMove,
    onKeyDown,
  };

  const shown = { ...threshold, value };
  const y = scale.y(value);
  const width = labelWidth(shown);
  const labelLeft = left - labelGap - width;
  const labelY = y + labelShift;
  const colour = look === 'was' ? 'var(--kl-ink-2)' : levelColours[level];
  const isFilled = look === 'changed';
  return (
    <g {...slider}>
      {slider && <title>Drag to change this threshold</title>}
      {slider && <rect x={left} y={y - 5} width={right - left} height={10} fill="transparent" />}
      <line x1={left} x2={right} y1={y} y2={y} stroke={colour} strokeDasharray={look === 'was' ? '1 3' : '4 3'} />
      <line x1={left - labelGap} x2={left} y1={labelY} y2={y} stroke={colour} strokeOpacity={0.6} />
      <rect
        x={labelLeft}
        y={labelY - 8.5}
        width={width}
        height={17}
        rx={8.5}
        fill={isFilled ? colour : 'var(--kl-raised)'}
        stroke={look === 'was' ? 'none' : colour}
        strokeOpacity={0.6}
        className="group-focus-visible:stroke-(--kl-focus) group-focus-visible:stroke-[3px] group-focus-visible:[stroke-opacity:1]"
      />
      <text
        x={labelLeft + width / 2}
        y={labelY + 4}
        textAnchor="middle"
        fill={isFilled ? 'var(--kl-raised)' : colour}
        className="num font-medium"
      >
        {thresholdLabel(shown)}
      </text>
    </g>
  );
}
