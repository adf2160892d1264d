/** The chart in a rule's view, with its caption. */
import { ChevronDown } from 'lucide-react';
import type { ReactElement } from 'react';
import { getHistory } from '../../../../member/api/routes/alerts.ts';
import type { RuleView, Spell, Threshold } from '../../../../member/base/rule-view.ts';
import { useAnswering, useLive } from '../../../shared/api/use-live.ts';
import { useLacks } from '../../../shared/app/lab-context.tsx';
import {
  chartThresholds,
  lineOf,
  recordedChanges,
  recordedSpells,
  stateLane,
  versionLanes,
} from '../../../shared/rule-view/chart-parts.ts';
import type { Claim } from '../../../shared/rule-view/claims.ts';
import { TimeChart, type ChartLane } from '../../../shared/chart/time-chart.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import type { ViewPaneState } from './use-view-pane.ts';

/** Returns what changes a threshold in the script, if anything does. */
export type ThresholdEditor = (threshold: Threshold) => ((value: number) => void) | undefined;

interface ViewChartProps {
  readonly pane: ViewPaneState;
  readonly view: RuleView;
  readonly rows: readonly Claim[];
  readonly chosen: Claim | undefined;
  readonly height: number;
  readonly editorOf: ThresholdEditor | undefined;
}

const mostStates = 8;

export function ViewChart({ pane, view: all, rows, chosen, height, editorOf }: ViewChartProps): ReactElement {
  const view = pane.alone ?? all;
  const { captions, chart, kind } = view;
  const hasLevels = pane.subject.unfinished === undefined;
  const isLive = pane.choice.kind === 'recent';

  // Unless the user has chosen a group, the bar is about the one that fires.
  const subject =
    pane.chosen !== null || pane.isEdited ? chosen : (rows.find(({ level }) => level !== undefined) ?? chosen);
  const record = useRecordedSpells(pane, subject, view.fromMs);
  const group = view.groups.find(({ key }) => key === subject?.key);

  // A line gets a level's colour only if it shows why.
  const explained = rows.filter((row) => row.verdict !== 'differs' && row.group?.field === null);
  const levels = new Map(explained.map(({ key, level }) => [key, hasLevels && !pane.isEdited ? level : undefined]));
  const drawn = view.groups.filter(({ curve }) => curve !== undefined);
  const lines = drawn.map((one) =>
    lineOf(one, levels.get(one.key) ?? (one.key === chosen?.key ? 'chosen' : undefined)),
  );

  const lanes = (): readonly ChartLane[] => {
    if (!hasLevels || subject === undefined) return [];
    if (pane.isEdited && group !== undefined && subject.cause === undefined) return versionLanes(group);
    return [
      record === null
        ? { label: 'Replay', spells: group?.spells ?? [], note: subject.name }
        : { label: 'Raised', spells: record, isRecord: true, note: subject.name },
    ];
  };

  // A young lab's data would be a sliver of the whole range.
  const firstMs = Math.min(view.toMs - 60_000, ...drawn.map(({ curve }) => curve?.[0]?.[0] ?? Infinity));
  const thresholds = chartThresholds(view).map((one) =>
    one.look === 'was' ? one : { ...one, onChange: editorOf?.(one) },
  );

  return (
    <div className={classes('shrink-0', pane.trouble !== null && 'opacity-60 grayscale')}>
      <div className="flex h-5 items-center pl-12 text-2xs text-ink-3">
        {captions.length === 1 ? (
          <span className="truncate">{captions[0]}</span>
        ) : (
          <ButtonMenu
            label="Charted value"
            width={320}
            groups={[
              captions.map((name, index) => ({
                id: String(index),
                name,
                isChecked: index === chart,
                run: () => pane.setChart(index),
              })),
            ]}
            trigger={
              <button
                type="button"
                aria-label={`Charted value: ${captions[chart]}`}
                className="flex min-h-6 min-w-0 items-center gap-1 hover:text-ink-1"
              >
                <span className="truncate">{captions[chart]}</span>
                <Icon of={ChevronDown} size={12} className="shrink-0" />
              </button>
            }
          />
        )}
      </div>
      <TimeChart
        label={`Chart of ${captions[chart]}`}
        fromMs={isLive ? Math.max(view.fromMs, firstMs) : view.fromMs}
        toMs={view.toMs}
        endsNow={isLive}
        height={height}
        lines={kind === 'value' ? lines : []}
        thresholds={hasLevels ? thresholds : []}
        lanes={kind === 'value' ? lanes() : [...drawn.slice(0, mostStates).map((one) => stateLane(one)), ...lanes()]}
        onChoose={(key) => {
          const row = rows.find((one) => one.key === key);
          if (row !== undefined) pane.choose(row);
        }}
      />
    </div>
  );
}

/** A group's levels as the members have recorded them. An original knows only what is open. Null without a record. */
function useRecordedSpells(
  { record, subject, choice }: ViewPaneState,
  row: Claim | undefined,
  fromMs: number,
): readonly Spell[] | null {
  const [member = null] = useAnswering();
  const areOriginals = useLacks('alerts');
  const request = getHistory({
    task: subject.draft.task,
    id: row?.id ?? '',
    since: `${Math.ceil(choice.lengthMs / 60_000)}m`,
  });
  const { value } = useLive(record === null || row === undefined || areOriginals ? null : member, request, {
    everyMs: 5_000,
  });
  if (record === null || row === undefined || (value === null && row.alert === undefined)) return null;

  const spells = recordedSpells(
    recordedChanges(value?.entries ?? [], row.id, subject.row?.model.type === 'batch'),
    row.alert && { level: row.alert.level, sinceMs: row.sinceMs },
  );
  // A rule without recoveries leaves its last change open.
  const ended = spells.map((spell) =>
    spell.toMs === null && row.alert === undefined ? { ...spell, toMs: spell.fromMs } : spell,
  );
  return ended.filter(({ toMs }) => (toMs ?? Infinity) >= fromMs);
}
