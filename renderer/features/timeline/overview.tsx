/**
 * An overview of the last hour, below the timeline of the past. It shows the range that the timeline covers, and what
 * happened before and after.
 */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { useLab, useMoment, useWorldNow } from '../../shared/app/lab-context.tsx';
import { usePresent } from '../../shared/past-view/use-present.ts';
import { filmMs } from '../../../electron/contract/film.ts';
import { startOf } from '../../../electron/contract/alert-times.ts';
import { hourMinute } from '../../state/selectors/words.ts';
import { PictureDefs, SeverityGlyph } from '../../ui/glyphs.tsx';
import { ranges, rangeStore } from './range.ts';
import { labelColumn } from './timeline-grid.tsx';
import { useScrub } from './use-scrub.ts';

const height = 70;
const tickMs = 600_000;
const rightPx = 20;

export function Overview({ width }: { readonly width: number }): ReactElement {
  const { replay } = useLab().feed;
  const at = useMoment((moment) => moment.at) ?? 0;
  const faults = useWorldNow((world) => world.statusLog.faults);
  const alerts = useWorldNow((world) => world.host?.alerts);
  const present = usePresent();
  const { range, from } = useStore(rangeStore);
  const begin = present - filmMs;
  const pxPerMs = (width - labelColumn - rightPx) / filmMs;
  const xOf = (time: number): number => labelColumn + Math.max(0, time - begin) * pxPerMs;
  const scrub = useScrub(width, (x) => begin + (x - labelColumn) / pxPerMs);
  const recorded = replay.range().from;
  const viewEnd = Math.min(present, from + ranges[range].ms);
  return (
    <svg
      width={width}
      height={height}
      role="img"
      aria-label="Last hour"
      onPointerDown={scrub}
      className="num block shrink-0 cursor-ew-resize touch-none border-t border-line-2 bg-backdrop font-sans text-2xs"
    >
      <PictureDefs id="ov" />
      <text x="20" y="31" fontSize="12" fill="var(--kl-ink-2)">
        {replay.isFilm ? 'Film' : 'Last hour'}
      </text>
      {Array.from({ length: filmMs / tickMs + 1 }, (_, index) => {
        const ago = filmMs - index * tickMs;
        const x = xOf(present - ago);
        return (
          <g key={ago}>
            <path d={`M${x} 10V50`} stroke="var(--kl-line-1)" />
            <text x={x} y="61" textAnchor={ago === 0 ? 'end' : 'middle'} fill="var(--kl-ink-3)">
              {ago > 0 ? `−${ago / 60_000} min` : replay.isFilm ? 'end' : 'now'}
            </text>
          </g>
        );
      })}
      {recorded > begin && (
        <>
          <path d={`M${xOf(recorded)} 12V48`} stroke="var(--kl-line-3)" />
          {xOf(recorded) > labelColumn + 150 && (
            // Keep this label above the alerts, and to the left of the frame that marks the visible range.
            <text
              x={Math.min(xOf(recorded), xOf(from)) - 8}
              y="22"
              textAnchor="end"
              fill="var(--kl-ink-3)"
              className="halo"
            >
              playback starts at {hourMinute(recorded)}
            </text>
          )}
        </>
      )}
      {faults.map(({ id, from: begun, to }) =>
        (to ?? present) < begin ? null : (
          <rect
            key={`${id} ${begun}`}
            x={xOf(begun)}
            y="18"
            width={Math.max(3, xOf(to ?? present) - xOf(begun))}
            height="9"
            rx="2"
            fill="url(#ov-hatch)"
            stroke="var(--kl-fault)"
          />
        ),
      )}
      {alerts?.map((alert) =>
        startOf(alert) < begin ? null : (
          <SeverityGlyph key={alert.key} of={alert.level} size={10} x={xOf(startOf(alert)) - 5} y={34} />
        ),
      )}
      <rect
        x={xOf(from)}
        y="11"
        width={Math.max(6, xOf(viewEnd) - xOf(from))}
        height="38"
        rx="4"
        fill="var(--kl-focus-soft)"
        stroke="var(--kl-focus)"
        strokeWidth="1.5"
      />
      <path d={`M${xOf(at)} 11V49`} stroke="var(--kl-focus)" strokeWidth="2" />
    </svg>
  );
}
