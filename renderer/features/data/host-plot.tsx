import { useId, useMemo, useRef, type MouseEvent, type ReactElement } from 'react';
import type { AlertRecord, DataSource } from '../../../electron/contract/state.ts';
import { openAlert } from '../../shared/app/session.ts';
import { clock } from '../../state/selectors/words.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { useSize } from '../../ui/use-size.ts';
import { laterSeconds } from './shapes.tsx';
import { hostLine, nextSeconds, pastSeconds, type DataHost } from './host-data.ts';

const height = 53;
const allSeconds = pastSeconds + nextSeconds;
const y = (percent: number): number => 50 - percent * 0.43;

interface HostPlotProps {
  readonly host: DataHost;
  readonly writing: DataSource['writing'];
  /** The most recent second for which data was written. */
  readonly second: number;
  /** The CPU usage, in per cent, above which a task warns. Null if no such task is known. */
  readonly limit: number | null;
  readonly alerts: readonly AlertRecord[];
  /** Called when the user clicks a time in the next minute, with the number of seconds from now. */
  readonly onPlan: (afterSeconds: number) => void;
}

/**
 * Plots a host's CPU usage. The solid line shows the data written so far, and the dashed part shows the data planned
 * for the next minute.
 */
export function HostPlot({ host, writing, second, limit, alerts, onPlan }: HostPlotProps): ReactElement {
  const place = useRef<HTMLDivElement>(null);
  const width = useSize(place)?.width ?? 0;
  const pattern = useId();
  const x = (index: number): number => (index / allSeconds) * width;
  const line = useMemo(() => hostLine(host, writing, second), [host, writing, second]);
  const now = x(pastSeconds);
  const plan = (event: MouseEvent<SVGRectElement>): void => {
    const box = event.currentTarget.getBoundingClientRect();
    onPlan(Math.round(((event.clientX - box.left) / box.width) * nextSeconds));
  };
  return (
    <div ref={place} className="relative h-full min-w-0 self-stretch">
      <svg
        role="img"
        aria-label={`CPU usage on ${host.host} for the last 5 minutes and the next minute`}
        width={width}
        height={height}
        className="absolute inset-0"
      >
        <defs>
          <pattern id={pattern} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(-45)">
            <rect width="6" height="1.6" fill="var(--kl-ink-3)" opacity=".45" />
          </pattern>
        </defs>
        {line.gaps.map(({ from, to }) => (
          <rect key={from} x={x(from)} width={x(to - from + 1)} y={6} height={height - 12} fill={`url(#${pattern})`} />
        ))}
        {limit !== null && (
          <path d={`M0 ${y(limit)}H${width}`} stroke="var(--kl-suspect-fill)" strokeDasharray="3 4" opacity=".5" />
        )}
        <path d={pathOf(line.values, 0, pastSeconds, x)} fill="none" stroke="var(--kl-ink-2)" strokeWidth="1.5" />
        <path
          d={pathOf(line.values, pastSeconds, allSeconds, x)}
          fill="none"
          stroke="var(--kl-ink-3)"
          strokeWidth="1.4"
          strokeDasharray="3 3"
        />
        <rect x={now} width={width - now} height={height} fill="var(--kl-hover)" onClick={plan}>
          <title>{`Click to start the selected data pattern at this time. Press Shift+1 through Shift+4 to start one in ${laterSeconds} s.`}</title>
        </rect>
      </svg>
      {alerts.map((alert) => (
        <button
          key={alert.key}
          type="button"
          aria-label={`${alert.level} ${alert.event}, ${clock(alert.at)}`}
          title={`${alert.event}, ${clock(alert.at)}`}
          onClick={() => openAlert(alert.key)}
          className="absolute top-0.5 grid size-4 -translate-x-1/2 place-items-center"
          style={{ left: `${((alert.at / 1_000 - second + pastSeconds) / allSeconds) * 100}%` }}
        >
          <SeverityGlyph of={alert.level} size={12} />
        </button>
      ))}
    </div>
  );
}

/**
 * Adjacent values usually differ only by noise, so only every third value is drawn, plus any value that changes by more
 * than `jump`.
 */
const drawnEvery = 3;
const jump = 15;

function pathOf(values: readonly (number | null)[], from: number, to: number, x: (index: number) => number): string {
  let path = '';
  let last: number | null = null;
  for (let index = from; index <= to; index++) {
    const value = values[index] ?? null;
    const isDrawn =
      last === null ||
      index % drawnEvery === 0 ||
      values[index + 1] === null ||
      Math.abs((value ?? last) - last) > jump;
    if (value === null) last = null;
    else if (isDrawn) {
      path += `${last === null ? 'M' : 'L'}${x(index).toFixed(1)} ${y(value).toFixed(1)}`;
      last = value;
    }
  }
  return path;
}
