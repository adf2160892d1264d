/** The parts shared by the timelines of the present and the past: the time axis and the lane names. */
import type { ReactElement } from 'react';
import { mentionsRule } from '../../../member/base/rules/rule-name.ts';
import { useRuleNames } from '../../shared/tasks/rule-names.tsx';
import { axisTicks, type TimelineFrame, type TimelineScene } from '../../state/layout/timeline.ts';
import { clock, hourMinute } from '../../state/selectors/words.ts';

export const labelColumn = 128;
export const axisPx = 26;

const halfLabelPx = 26;

interface GridProps {
  readonly frame: TimelineFrame;
  readonly height: number;
  /** The times at the left and right edges. A label that an edge would cut off is left out. */
  readonly start: number;
  readonly end: number;
}

export function Grid({ frame, height, start, end }: GridProps): ReactElement {
  const ticks = axisTicks(frame.anchor + frame.fromMs, frame.anchor + frame.toMs, frame.pxPerMs);
  const isMinutes = 60_000 * frame.pxPerMs < 140;
  return (
    <g className="num">
      {ticks.map((tick) => {
        const x = (tick.at - frame.anchor) * frame.pxPerMs;
        return (
          <g key={tick.at}>
            <path d={`M${x.toFixed(1)} ${axisPx}V${height}`} stroke="var(--kl-line-1)" />
            {tick.isLabelled && Math.min(tick.at - start, end - tick.at) * frame.pxPerMs >= halfLabelPx && (
              <text x={x} y="17" textAnchor="middle" fill="var(--kl-ink-3)">
                {isMinutes ? hourMinute(tick.at) : clock(tick.at)}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

const clipped = (title: string): string => (title.length > 16 ? `${title.slice(0, 15)}…` : title);

function RuleTitle({ topic }: { readonly topic: string }): string {
  return clipped(useRuleNames(true)(topic));
}

export function LaneLines({ scene, width }: { readonly scene: TimelineScene; readonly width: number }): ReactElement {
  return (
    <g>
      {scene.lanes.map((lane, index) => (
        <g key={lane.key}>
          {index > 0 && <path d={`M20 ${lane.top + 0.5}H${width}`} stroke="var(--kl-line-1)" />}
          <text x="20" y={lane.top + lane.height / 2 + 4} fontSize="12" fill="var(--kl-ink-2)">
            {mentionsRule(lane.title) ? <RuleTitle topic={lane.title} /> : clipped(lane.title)}
          </text>
        </g>
      ))}
    </g>
  );
}
