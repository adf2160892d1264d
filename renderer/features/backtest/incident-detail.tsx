import { ListChecks, ZoomOut } from 'lucide-react';
import { useState, type PointerEvent, type ReactElement } from 'react';
import { criticalMs, timesText, type Incident } from '../../../electron/contract/backtest-summary.ts';
import type { BacktestJob } from '../../../electron/contract/jobs/backtest.ts';
import { groupOf, type RuleView, type ViewGroup } from '../../../member/base/rules/rule-view.ts';
import { longestWindow } from '../../../electron/authoring/backtest/compare-alerts.ts';
import { lengthText } from '../../../member/base/time/duration.ts';
import { useIsLab } from '../../shared/app/lab-context.tsx';
import type { BacktestRun } from '../../shared/backtest/backtest-run.ts';
import { chartThresholds, lineOf } from '../../shared/rule-view/chart-parts.ts';
import { TimeChart, type ChartFrame, type ChartLane } from '../../shared/chart/time-chart.tsx';
import { troubleHeadline } from '../../shared/rule-view/view-parts.tsx';
import { hasOwnDbrps } from '../../shared/tasks/task-changes.ts';
import { SaveTestDialog } from '../../shared/try-script/save-test-dialog.tsx';
import { hourMinute } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { dayText } from './backtest-words.ts';
import { useIncidentData } from './use-incident-data.ts';

interface IncidentProps {
  readonly job: BacktestJob;
  readonly incident: Incident;
}

interface Range {
  readonly fromMs: number;
  readonly toMs: number;
}

export function IncidentDetail({
  run,
  incident,
}: {
  readonly run: BacktestRun;
  readonly incident: Incident;
}): ReactElement {
  const { job } = run;
  const around = rangeAround(job, incident);
  const { seen, trouble, readData } = useIncidentData(run, incident, around);
  const group = seen === null ? undefined : groupOf(seen.sight, incident);
  const isLab = useIsLab();
  const [isSaving, setSaving] = useState(false);
  const [zoom, setZoom] = useState<Range | null>(null);
  const { id, fromMs, pages } = incident;
  const { draft } = job;
  const hasNoValues = seen !== null && (group === undefined || seen.sight.kind !== 'value');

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
          <Button look="primary" icon={ListChecks} onClick={() => setSaving(true)}>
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
        {seen === null ? (
          <p className="px-5 py-8 text-center text-xs text-ink-2">
            {trouble === null ? 'Reading its points' : Object.values(troubleHeadline(trouble)).join(' ')}
          </p>
        ) : (
          <IncidentChart
            job={job}
            incident={incident}
            view={seen.sight}
            group={group}
            range={zoom ?? around}
            onZoom={setZoom}
          />
        )}
      </div>
      {isSaving && (
        <SaveTestDialog
          suggestedName={`${id}_${dayText(fromMs)}`.toLowerCase()}
          test={{ ...draft, dbrps: hasOwnDbrps(draft.script) ? [] : draft.dbrps }}
          readData={readData}
          onClose={() => setSaving(false)}
        />
      )}
    </section>
  );
}

interface IncidentChartProps extends IncidentProps {
  readonly view: RuleView;
  readonly group: ViewGroup | undefined;
  readonly range: Range;
  readonly onZoom: (range: Range) => void;
}

function IncidentChart({
  job,
  incident,
  view,
  group,
  range: { fromMs, toMs },
  onZoom,
}: IncidentChartProps): ReactElement {
  const laneOf = (label: string, version: 'draft' | 'deployed'): ChartLane => {
    const pages = incident.pages[version].filter((page) => page.toMs >= fromMs && page.fromMs <= toMs);
    return { label, spells: pages.map((page) => ({ level: 'CRITICAL', fromMs: page.fromMs, toMs: page.toMs })) };
  };
  const curve = group?.curve?.filter(([atMs]) => atMs >= fromMs && atMs <= toMs) ?? [];

  return (
    <div className="px-5">
      <p className="truncate pl-12 text-2xs text-ink-3">{view.captions[view.chart]}</p>
      <TimeChart
        label={`The values of ${incident.id}, and its pages. Drag to zoom.`}
        fromMs={fromMs}
        toMs={toMs}
        height={226}
        lines={group !== undefined && view.kind === 'value' ? [{ ...lineOf(group, 'plain'), name: '', curve }] : []}
        thresholds={chartThresholds(view)}
        lanes={
          job.deployed === null ? [laneOf('Pages', 'draft')] : [laneOf('Saved', 'deployed'), laneOf('Draft', 'draft')]
        }
      >
        {(frame) => (
          <ZoomArea
            frame={frame}
            onZoom={(a, b) => onZoom({ fromMs: fromMs + a * (toMs - fromMs), toMs: fromMs + b * (toMs - fromMs) })}
          />
        )}
      </TimeChart>
    </div>
  );
}

const minuteMs = 60_000;
const longestMs = 360 * minuteMs;

/** The incident, with time before it for the windows to fill. A very long one is cut short. */
function rangeAround({ draft, deployed, ...job }: BacktestJob, incident: Incident): Range {
  const marginMs = Math.max(10 * minuteMs, (3 * Number(longestWindow(draft.script, deployed?.script ?? ''))) / 1e6);
  const fromMs = Math.max(job.fromMs, Math.floor((incident.fromMs - marginMs) / minuteMs) * minuteMs);
  const endMs = Math.min(incident.toMs, incident.fromMs + longestMs) + marginMs;
  return { fromMs, toMs: Math.min(job.toMs, Math.ceil(endMs)) };
}

/** Reports the part that the user drags over, as two fractions of the chart's width. */
function ZoomArea({
  frame: { left, right, floor },
  onZoom,
}: {
  readonly frame: ChartFrame;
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
