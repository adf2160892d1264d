/**
 * Charts the recorded values. Below the chart, each script version has a lane for its alerts, and lines connect
 * matching alerts.
 */
import type { ReactElement } from 'react';
import type { PreviewAlert, PreviewShown } from '../../../member/authoring/preview/outcome.ts';
import { tryChart } from '../../shared/try/try-chart.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { LineChart, type ChartLimit, type ChartScale } from '../../ui/line-chart.tsx';
import { lengthText, type Compared } from './replay-words.ts';
import type { RecordedFacts } from './recorded.ts';
import type { Replayed } from './use-replay.ts';

interface ReplayChartProps {
  readonly replayed: Replayed;
  readonly range: RecordedFacts;
  readonly playedMs: number;
  readonly chosen: Compared | null;
  readonly onChoose: (row: Compared) => void;
}

const laneHeight = 46;

export function ReplayChart({ replayed, range, playedMs, chosen, onChoose }: ReplayChartProps): ReactElement | null {
  const { running, edited, rows } = replayed;
  const subject = chosen ?? rows.find(({ change }) => change !== 'same');
  const chart = running.shown === null ? null : tryChart(running.shown, subject?.before ?? subject?.after ?? undefined);
  if (chart === null) return null;
  const { from, to } = range;
  const series = chart.series.map((one) => ({
    ...one,
    points: one.points.map(({ at, value }) => ({ at: at - from, value })),
  }));
  const lanes = edited === null ? 1 : 2;
  const isReached = ({ timeNs }: PreviewAlert): boolean => msOf(timeNs) - from <= playedMs;
  return (
    <LineChart
      label={edited === null ? 'The recording and its alerts' : 'The recording and the alerts from both scripts'}
      from={0}
      to={Math.max(1_000, to - from)}
      series={series}
      limits={[...chart.limits, ...changedLimits(chart.limits, edited?.shown ?? null)]}
      height={180 + lanes * laneHeight}
      below={lanes * laneHeight}
      timeText={lengthText}
      className="mx-2.5"
    >
      {(scale) => {
        // Times on the axis are relative to the start of the recording.
        const lane = { ...scale, x: (at: number) => scale.x(at - from) };
        return (
          <>
            <Lane name="Running" index={0} scale={scale} />
            {edited !== null && <Lane name="Edited" index={1} scale={scale} />}
            {edited === null
              ? running.alerts
                  .filter(isReached)
                  .map((alert, index) => <Mark key={index} alert={alert} lane={0} scale={lane} />)
              : rows
                  .filter((row) => isReached(row.before ?? row.after))
                  .map((row, index) => (
                    <Pair key={index} row={row} scale={lane} isChosen={row === chosen} onChoose={() => onChoose(row)} />
                  ))}
            <ChangeWords rows={rows.filter((row) => isReached(row.before ?? row.after))} scale={lane} />
            {Number.isFinite(playedMs) && (
              <line
                x1={scale.x(playedMs)}
                x2={scale.x(playedMs)}
                y1={16}
                y2={laneY(scale, lanes - 1) + 14}
                stroke="var(--kl-focus)"
                strokeWidth={1.5}
              />
            )}
          </>
        );
      }}
    </LineChart>
  );
}

/** The thresholds that appear in the edited script but not in the other version. */
function changedLimits(before: readonly ChartLimit[], edited: PreviewShown | null): readonly ChartLimit[] {
  const after = edited === null ? [] : (tryChart(edited)?.limits ?? []);
  return after
    .filter(({ label }) => !before.some((limit) => limit.label === label))
    .map((limit) => ({ ...limit, label: `${limit.label}, edited` }));
}

function laneY({ floor }: ChartScale, lane: number): number {
  return floor + 26 + lane * laneHeight;
}

function Lane({ name, index, scale }: { readonly name: string; readonly index: number; readonly scale: ChartScale }) {
  const y = laneY(scale, index);
  return (
    <>
      <line x1={scale.left} x2={scale.right} y1={y} y2={y} stroke="var(--kl-line-2)" />
      <text x={scale.left + 2} y={y - 10} fill="var(--kl-ink-2)" className="halo font-semibold">
        {name}
      </text>
    </>
  );
}

interface MarkProps {
  readonly alert: PreviewAlert;
  readonly lane: number;
  readonly scale: ChartScale;
  readonly change?: 'lost' | 'gained';
}

function Mark({ alert, lane, scale, change }: MarkProps): ReactElement {
  const [x, y] = [scale.x(msOf(alert.timeNs)), laneY(scale, lane)];
  const colour = change === 'lost' ? 'dead' : 'alive';
  return (
    <g>
      <title>{`${alert.level} ${alert.id}${change === undefined ? '' : `, ${change}`}`}</title>
      {change !== undefined && (
        <>
          <rect
            x={x - 11}
            y={y - 11}
            width={22}
            height={22}
            rx={5}
            fill={`var(--kl-${colour}-soft)`}
            stroke={`var(--kl-${colour})`}
            strokeDasharray={change === 'lost' ? '3 3' : undefined}
          />
          <text x={x + 8} y={y - 7} fill={`var(--kl-${colour})`} className="halo font-semibold">
            {change === 'lost' ? '−' : '+'}
          </text>
        </>
      )}
      <SeverityGlyph of={alert.level} size={14} x={x - 7} y={y - 7} />
    </g>
  );
}

const wordWidth = 44;

/**
 * Labels an alert *lost* or *gained* if only one script version raises it. Alerts that are close together share one
 * label.
 */
function ChangeWords({
  rows,
  scale,
}: {
  readonly rows: readonly Compared[];
  readonly scale: ChartScale;
}): ReactElement {
  const words = (['lost', 'gained'] as const).flatMap((change, lane) => {
    const places = rows
      .filter((row) => row.change === change)
      .map((row) => scale.x(msOf((row.before ?? row.after).timeNs)));
    const apart: number[] = [];
    for (const x of places.toSorted((a, b) => a - b)) if (x - (apart.at(-1) ?? -Infinity) >= wordWidth) apart.push(x);
    return apart.map((x) => (
      <text
        key={`${change} ${x}`}
        x={Math.min(x, scale.right - 10)}
        y={laneY(scale, lane) + 23}
        textAnchor="middle"
        fill={change === 'lost' ? 'var(--kl-dead)' : 'var(--kl-alive)'}
        className="halo font-semibold"
      >
        {change}
      </text>
    ));
  });
  return <>{words}</>;
}

interface PairProps {
  readonly row: Compared;
  readonly scale: ChartScale;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}

/**
 * Draws a line from an alert in one script version to the matching alert in the other. The line is slanted if the
 * alert's time has changed.
 */
function Pair({ row, scale, isChosen, onChoose }: PairProps): ReactElement {
  const { change, before, after } = row;
  return (
    // This needs no keyboard handler, because keyboard users can select the same alerts in the table.
    <g onClick={onChoose} className="cursor-pointer">
      {before !== null && after !== null && (
        <line
          x1={scale.x(msOf(before.timeNs))}
          y1={laneY(scale, 0) + 9}
          x2={scale.x(msOf(after.timeNs))}
          y2={laneY(scale, 1) - 9}
          stroke={isChosen ? 'var(--kl-focus)' : 'var(--kl-line-3)'}
          strokeWidth={isChosen ? 2 : 1.3}
        />
      )}
      {before !== null && <Mark alert={before} lane={0} scale={scale} {...(change === 'lost' ? { change } : {})} />}
      {after !== null && <Mark alert={after} lane={1} scale={scale} {...(change === 'gained' ? { change } : {})} />}
      {isChosen && (
        <circle
          cx={scale.x(msOf((before ?? after).timeNs))}
          cy={laneY(scale, before === null ? 1 : 0)}
          r={12}
          fill="none"
          stroke="var(--kl-focus)"
          strokeWidth={2}
        />
      )}
    </g>
  );
}

function msOf(timeNs: bigint): number {
  return Number(timeNs / 1_000_000n);
}
