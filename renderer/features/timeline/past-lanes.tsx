/** The timeline during playback, where the lanes stay still and the playhead moves. */
import { useEffect, useMemo, type ReactElement } from 'react';
import { useStore } from 'zustand';
import { useLab, useMoment, useWorldNow } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { usePresent } from '../../shared/past-view/use-present.ts';
import { useRecordedHost } from '../../shared/past-view/use-recorded-host.ts';
import { timelineScene, type TimelineFrame } from '../../state/layout/timeline.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { clock, span } from '../../state/selectors/words.ts';
import { PictureDefs } from '../../ui/glyphs.tsx';
import { ranges, rangeStore, viewFrom } from './range.ts';
import { axisPx, Grid, labelColumn, LaneLines } from './timeline-grid.tsx';
import { Marks } from './timeline-marks.tsx';
import { useScrub } from './use-scrub.ts';

export function PastLanes({ width, least }: { readonly width: number; readonly least: number }): ReactElement | null {
  const { replay } = useLab().feed;
  const at = useMoment((moment) => moment.at) ?? 0;
  const host = useRecordedHost();
  const statusLog = useWorldNow((world) => world.statusLog);
  const wanted = useSession((state) => state.topic);
  const present = usePresent();
  const view = useStore(rangeStore);
  const from = viewFrom(view, at, present);
  useEffect(() => rangeStore.setState({ from }), [from]);
  const { ms } = ranges[view.range];
  const pxPerMs = (width - labelColumn) / ms;
  const frame = useMemo<TimelineFrame>(() => ({ anchor: from, pxPerMs, fromMs: 0, toMs: ms }), [from, pxPerMs, ms]);
  const topic = host === null ? null : (shownTopic(host, wanted)?.topic ?? null);
  const scene = useMemo(
    () => (host === null ? null : timelineScene(host, statusLog, topic, frame, present)),
    [host, statusLog, topic, frame, present],
  );
  const scrub = useScrub(width, (x) => from + (x - labelColumn) / pxPerMs);
  if (scene === null) return null;
  const height = Math.max(scene.height, least);
  const xOf = (time: number): number => labelColumn + (time - from) * pxPerMs;
  const nowX = Math.min(width, xOf(present));
  return (
    <svg
      width={width}
      height={height}
      role="group"
      aria-label={`Timeline, ${clock(from)} to ${clock(from + ms)}`}
      onPointerDown={scrub}
      className="block cursor-ew-resize touch-none font-sans text-2xs"
    >
      <PictureDefs id="tl" />
      <defs>
        <clipPath id="tl-plot">
          <rect x={labelColumn} y="0" width={width - labelColumn} height={height} />
        </clipPath>
        <clipPath id="tl-past">
          <rect x={labelColumn} y="0" width={Math.max(0, nowX - labelColumn)} height={height} />
        </clipPath>
      </defs>
      <rect x={nowX} y={axisPx} width={width - nowX} height={height - axisPx} fill="var(--kl-hover)" />
      <LaneLines scene={scene} width={width} />
      <g clipPath="url(#tl-plot)">
        <g transform={`translate(${labelColumn} 0)`}>
          <Grid frame={frame} height={height} start={from} end={from + ms} />
        </g>
      </g>
      <g clipPath="url(#tl-past)">
        <g transform={`translate(${labelColumn} 0)`}>
          <Marks marks={scene.past} layer="bars" />
        </g>
      </g>
      <g clipPath="url(#tl-plot)">
        <g transform={`translate(${labelColumn} 0)`}>
          <Marks marks={scene.past} layer="points" />
        </g>
      </g>
      {nowX < width && (
        <path
          d={`M${nowX} 22V${height}`}
          stroke={replay.isFilm ? 'var(--kl-ink-3)' : 'var(--kl-alive)'}
          strokeWidth="1.5"
        />
      )}
      <Playhead x={xOf(at)} at={at} present={present} height={height} width={width} />
    </svg>
  );
}

interface PlayheadProps {
  readonly x: number;
  readonly at: number;
  readonly present: number;
  readonly height: number;
  readonly width: number;
}

/** A slider, so that keyboard and screen reader users can move through time. */
function Playhead({ x, at, present, height, width }: PlayheadProps): ReactElement {
  const { replay } = useLab().feed;
  const { from, to } = replay.range();
  const middle = Math.min(width - 42, Math.max(labelColumn + 40, x));
  return (
    <g
      role="slider"
      tabIndex={0}
      aria-label="Moment"
      aria-valuemin={Math.round(from)}
      aria-valuemax={Math.round(to)}
      aria-valuenow={Math.round(at)}
      aria-valuetext={`${clock(at, 1)}, ${span(present - at)} ago`}
      className="num outline-none [&:focus-visible_rect]:stroke-ink-1"
    >
      <path d={`M${x} 22V${height}`} stroke="var(--kl-focus)" strokeWidth="2" />
      <rect x={middle - 40} y="2" width="80" height="20" rx="5" fill="var(--kl-focus)" strokeWidth="1.5" />
      <text x={middle} y="16" textAnchor="middle" fontWeight="650" fill="var(--kl-ink-inv)">
        {clock(at, 1)}
      </text>
    </g>
  );
}
