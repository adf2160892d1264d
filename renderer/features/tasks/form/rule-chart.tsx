/** Shows where the rule would have fired in the last few minutes. The user can drag its thresholds. */
import { useRef, type KeyboardEvent, type PointerEvent, type ReactElement } from 'react';
import { amountOf, type Rule, type RuleLevel } from '../../../shared/rules/rule.ts';
import { LineChart, type ChartLimit, type ChartScale } from '../../../ui/line-chart.tsx';
import type { FiredInRange } from './rule-events.ts';
import { numberText, unitOf } from '../../../shared/rules/rule-words.ts';
import { stepped } from './typed-field.tsx';

const levels = [
  { level: 'warn', tone: 'warning', name: 'Warning threshold', colour: 'var(--kl-suspect)' },
  { level: 'crit', tone: 'critical', name: 'Critical threshold', colour: 'var(--kl-dead)' },
] as const;

interface RuleChartProps {
  readonly rule: Rule;
  readonly fired: FiredInRange;
  readonly from: number;
  readonly to: number;
  readonly step: number;
  readonly onAmount: (level: RuleLevel, value: number) => void;
}

export function RuleChart({ rule, fired, from, to, step, onAmount }: RuleChartProps): ReactElement {
  const limits = levels.flatMap(({ level, tone }): readonly ChartLimit[] => {
    const value = amountOf(rule, level);
    return value === null ? [] : [{ value, tone, label: `${level} ${numberText(value)}` }];
  });
  const minutes = Math.round((to - from) / 60_000);
  return (
    <LineChart
      label={`The rule’s values over the last ${minutes} minutes, and where it would have fired`}
      from={from}
      to={to}
      height={196}
      gutter={58}
      series={fired.series}
      spans={fired.spans}
      limits={limits}
      className="mx-2.5"
    >
      {(scale) =>
        levels.map((one) => {
          const value = amountOf(rule, one.level);
          if (value === null) return null;
          return (
            <Handle
              key={one.level}
              name={one.name}
              colour={one.colour}
              value={value}
              unit={unitOf(rule)}
              step={step}
              scale={scale}
              onChange={(next) => onAmount(one.level, next)}
            />
          );
        })
      }
    </LineChart>
  );
}

interface HandleProps {
  readonly name: string;
  readonly colour: string;
  readonly value: number;
  readonly unit: string;
  readonly step: number;
  readonly scale: ChartScale;
  readonly onChange: (value: number) => void;
}

function Handle({ name, colour, value, unit, step, scale, onChange }: HandleProps): ReactElement {
  /** Moving the threshold may rescale the chart, so a drag keeps using the scale that it started with. */
  const drag = useRef<{ readonly scale: ChartScale; readonly offset: number } | null>(null);
  const begin = (event: PointerEvent<SVGGElement>): void => {
    event.currentTarget.setPointerCapture(event.pointerId);
    drag.current = { scale, offset: event.clientY - scale.y(value) };
  };
  const move = (event: PointerEvent): void => {
    if (drag.current === null) return;
    const exact = drag.current.scale.valueAt(event.clientY - drag.current.offset);
    onChange(event.altKey ? Number(exact.toPrecision(4)) : stepped(Math.round(exact / step) * step, 0));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = { ArrowUp: 1, ArrowRight: 1, ArrowDown: -1, ArrowLeft: -1 }[event.key];
    if (direction === undefined) return;
    event.preventDefault();
    onChange(stepped(value, direction * step * (event.shiftKey ? 10 : 1)));
  };
  const y = scale.y(value);
  const width = Math.min(66, 18 + 6.5 * numberText(value).length);
  return (
    <g
      role="slider"
      aria-label={name}
      aria-orientation="vertical"
      aria-valuenow={value}
      aria-valuetext={`${numberText(value)}${unit}`}
      tabIndex={0}
      className="group cursor-ns-resize touch-none outline-none"
      onPointerDown={begin}
      onPointerMove={move}
      onPointerUp={() => (drag.current = null)}
      onKeyDown={onKeyDown}
    >
      <title>Drag to change this threshold</title>
      <rect x={scale.left} y={y - 5} width={scale.right - scale.left + 10} height={10} fill="transparent" />
      <rect
        x={scale.right + 1}
        y={y - 10}
        width={width}
        height={20}
        rx={6}
        fill="var(--kl-raised)"
        stroke={colour}
        strokeWidth={1.2}
        className="group-focus-visible:fill-(--kl-focus-soft) group-focus-visible:stroke-(--kl-focus) group-focus-visible:stroke-[3px]"
      />
      <text x={scale.right + 1 + width / 2} y={y + 4} textAnchor="middle" fill={colour} className="num font-semibold">
        {numberText(value)}
      </text>
    </g>
  );
}
