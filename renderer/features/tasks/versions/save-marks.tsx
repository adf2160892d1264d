/** Marks each save of a rule on its chart. */
import type { ReactElement } from 'react';
import type { TaskVersion } from '../../../../member/api/routes/task-past.ts';
import { saverText } from '../../../../member/base/rules/kept-versions.ts';
import type { ChartFrame } from '../../../shared/chart/time-chart.tsx';
import { dayAndTime } from '../../../state/selectors/words.ts';

interface SaveMarksProps {
  /** Newest first. */
  readonly versions: readonly TaskVersion[];
  readonly frame: ChartFrame;
  readonly fromMs: number;
  readonly toMs: number;
  /** True if the chart ends now. Its data is then a moment old, and a later save is marked at its end. */
  readonly isLive: boolean;
}

const labelWidth = 26;

export function SaveMarks({ versions, frame, fromMs, toMs, isLive }: SaveMarksProps): ReactElement[] {
  const marks = versions.flatMap((version) => {
    const atMs = Date.parse(version.time);
    const share = Math.min(1, (atMs - fromMs) / Math.max(1_000, toMs - fromMs));
    const isShown = atMs >= fromMs && (isLive || atMs <= toMs);
    return isShown ? [{ version, atMs, x: frame.left + share * (frame.right - frame.left) }] : [];
  });

  return marks.map(({ version, atMs, x }, index) => {
    const text = `Version ${version.number}, saved ${dayAndTime(atMs, toMs)} by ${saverText(version)}`;
    const hasRoom = (marks[index - 1]?.x ?? Infinity) - x >= labelWidth;

    return (
      <g key={version.number} role="img" aria-label={text}>
        <title>{text}</title>
        <line x1={x} x2={x} y1={3} y2={frame.floor} stroke="var(--kl-ink-3)" strokeDasharray="2 3" />
        {hasRoom && (
          <text x={x} y={0} textAnchor="middle" className="num">
            v{version.number}
          </text>
        )}
      </g>
    );
  });
}
