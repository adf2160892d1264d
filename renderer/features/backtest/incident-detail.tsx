import { ListChecks, ZoomOut } from 'lucide-react';
import { useState, type PointerEvent, type ReactElement } from 'react';
import { criticalMs, timesText, type Incident } from '../../../electron/contract/backtest-summary.ts';
import type { BacktestJob } from '../../../member/api/backtest.ts';
import { ok } from '../../../member/base/result.ts';
import { lengthText } from '../../../member/base/duration.ts';
import { useIsLab } from '../../shared/app/lab-context.tsx';
import { hasOwnDbrps } from '../../shared/tasks/task-changes.ts';
import { SaveTestDialog } from '../../shared/try/save-test-dialog.tsx';
import { hourMinute } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { LineChart, type ChartScale, type ChartSeries } from '../../ui/line-chart.tsx';
import { dayText } from './backtest-words.ts';
import { rangeAround, useIncidentData, type IncidentData } from './use-incident-data.ts';

interface IncidentProps {
  readonly job: BacktestJob;
  readonly incident: Incident;
}

interface Range {
  readonly fromMs: number;
  readonly toMs: number;
}

export function IncidentDetail({ job, incident }: IncidentProps): ReactElement {
  const data = useIncidentData(job, incident);
  const isLab = useIsLab();
  const [isSaving, setSaving] = useState(false);
  const [zoom, setZoom] = useState<Range | null>(null);
  const { id, fromMs, pages } = incident;
  const { draft } = job;
  const sample = typeof data === 'string' ? undefined : data?.sample;
  const hasNoValues = data !== null && typeof data !== 'string' && data.draft === null && data.deployed === null;
  const told = (who: string, own: Incident['pages']['draft']): string =>
    own.length === 0
      ? `${who} does not page.`
      : `${who} pages ${timesText(own.length)}, first at ${hourMinute(own[0]?.fromMs ?? 0)}, and is CRITICAL for ${lengthText(criticalMs(own))}.`;
  return (
    <section aria-label="Incident" className="flex min-w-0 flex-1 flex-col">
      <div className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 pr-3.5 pl-5">
        <h2 className="truncate font-semibold">{id}</h2>
        <span className="mr-auto shrink-0 text-xs text-ink-2">{dayText(fromMs)}</span>
        {zoom !== null && (
          <Button
            look="ghost"
            bare
            icon={ZoomOut}
            aria-label="Show the whole incident"
            title="Show the whole incident"
            onClick={() => setZoom(null)}
          />
        )}
        {isLab && (
          <Button look="primary" icon={ListChecks} isOff={sample === undefined} onClick={() => setSaving(true)}>
            Save as test
          </Button>
        )}
      </div>
      <div role="group" aria-label="Values" tabIndex={0} className="min-h-0 flex-1 overflow-y-auto">
        <p className="px-5 py-2.5">
          {job.deployed === null
            ? told('The script', pages.draft)
            : `${told('The deployed script', pages.deployed)} ${told('The draft', pages.draft)}`}
          {hasNoValues && ' No checked value could be drawn for this time, so the chart has only the pages.'}
        </p>
        {data === null || typeof data === 'string' ? (
          <p className="px-5 py-8 text-center text-xs text-ink-2">
            {data === null ? 'Reading its points' : `Its points could not be read: ${data}`}
          </p>
        ) : (
          <IncidentChart
            job={job}
            incident={incident}
            data={data}
            range={zoom ?? rangeAround(job, incident)}
            onZoom={setZoom}
          />
        )}
      </div>
      {isSaving && sample !== undefined && (
        <SaveTestDialog
          suggestedName={`${id}_${dayText(fromMs)}`.toLowerCase()}
          test={{ ...draft, dbrps: hasOwnDbrps(draft.script) ? [] : draft.dbrps }}
          readData={() => Promise.resolve(ok(sample))}
          onClose={() => setSaving(false)}
        />
      )}
    </section>
  );
}

interface IncidentChartProps extends IncidentProps {
  readonly data: IncidentData;
  readonly range: Range;
  readonly onZoom: (range: Range) => void;
}

const laneHeight = 24;

function IncidentChart({ job, incident, data, range: { fromMs, toMs }, onZoom }: IncidentChartProps): ReactElement {
  const versions = job.deployed === null ? (['draft'] as const) : (['deployed', 'draft'] as const);
  const series = versions.flatMap((version): ChartSeries[] =>
    (data[version]?.series ?? []).map(({ name, points }) => ({
      name: versions.length === 1 ? name : version,
      points: points.filter(({ at }) => at >= fromMs && at <= toMs),
      isStrong: version === 'draft',
    })),
  );
  const lanes = ({ x, left, right, floor }: ChartScale): ReactElement[] =>
    versions.map((version, index) => {
      const y = floor + 18 + index * laneHeight;
      return (
        <g key={version}>
          <line x1={left} x2={right} y1={y} y2={y} stroke="var(--kl-line-2)" />
          {incident.pages[version]
            .filter((page) => page.toMs >= fromMs && page.fromMs <= toMs)
            .map((page) => {
              const [start, end] = [x(Math.max(fromMs, page.fromMs)), x(Math.min(toMs, page.toMs))];
              return (
                <g key={page.fromMs} fill="var(--kl-critical)">
                  <rect x={start} y={y - 4} width={Math.max(0, end - start)} height={8} rx={2} opacity={0.35} />
                  {page.fromMs >= fromMs && <circle cx={start} cy={y} r={5} />}
                </g>
              );
            })}
          <text x={left} y={y - 5} fontSize={11} fill="var(--kl-ink-2)">
            {versions.length === 1 ? 'Pages' : version === 'draft' ? 'Draft' : 'Deployed'}
          </text>
        </g>
      );
    });
  return (
    <LineChart
      label={`The values of ${incident.id}, and its pages. Drag to zoom.`}
      from={fromMs}
      to={toMs}
      height={226}
      series={series}
      limits={data.draft?.limits ?? []}
      below={versions.length * laneHeight + 6}
      timeText={hourMinute}
      className="mx-2.5"
    >
      {(scale) => (
        <>
          {lanes(scale)}
          <ZoomArea
            scale={scale}
            onZoom={(a, b) => onZoom({ fromMs: fromMs + a * (toMs - fromMs), toMs: fromMs + b * (toMs - fromMs) })}
          />
        </>
      )}
    </LineChart>
  );
}

/** Reports the part that the user drags over, as two fractions of the chart's width. */
function ZoomArea({
  scale: { left, right, floor },
  onZoom,
}: {
  readonly scale: ChartScale;
  readonly onZoom: (from: number, to: number) => void;
}): ReactElement {
  const [drag, setDrag] = useState<readonly [number, number] | null>(null);
  const fractionOf = ({ currentTarget, clientX }: PointerEvent): number => {
    const box = currentTarget.getBoundingClientRect();
    return Math.min(1, Math.max(0, (clientX - box.left) / box.width));
  };
  const [from, to] = drag === null ? [0, 0] : [Math.min(...drag), Math.max(...drag)];
  const width = Math.max(0, right - left);
  return (
    <>
      <rect x={left + from * width} width={(to - from) * width} height={floor} fill="var(--kl-focus-soft)" />
      <rect
        x={left}
        width={width}
        height={floor}
        fill="transparent"
        className="cursor-col-resize touch-none"
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          setDrag([fractionOf(event), fractionOf(event)]);
        }}
        onPointerMove={(event) => drag !== null && setDrag([drag[0], fractionOf(event)])}
        onPointerUp={() => {
          if (to - from > 0.02) onZoom(from, to);
          setDrag(null);
        }}
      />
    </>
  );
}
