/** The chart in a rule's view, with its caption. */
import { ChevronDown } from 'lucide-react';
import type { ReactElement } from 'react';
import type { RuleView } from '../../../../member/base/rules/rule-view.ts';
import type { ChartThreshold } from '../../../shared/chart/threshold-line.tsx';
import { TimeChart } from '../../../shared/chart/time-chart.tsx';
import type { Claim } from '../../../shared/rule-view/claims.ts';
import { classes } from '../../../ui/class-names.ts';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { SaveMarks } from '../versions/save-marks.tsx';
import { useVersions } from '../versions/use-versions.ts';
import { chartContent } from './chart-content.ts';
import { useOtherGroupsSpells, useRecordedSpells } from './use-recorded-spells.ts';
import type { ViewPaneState } from './use-view-pane.ts';

/** Returns what changes a threshold in the script, if anything does. */
export type ThresholdEditor = (threshold: ChartThreshold) => ((value: number) => void) | undefined;

interface ViewChartProps {
  readonly pane: ViewPaneState;
  readonly view: RuleView;
  readonly rows: readonly Claim[];
  readonly chosen: Claim | undefined;
  readonly height: number;
  readonly editorOf: ThresholdEditor | undefined;
}

export function ViewChart({ pane, view: ofAllGroups, rows, chosen, height, editorOf }: ViewChartProps): ReactElement {
  // If the range was shortened for all groups, the chosen group has a longer replay of its own.
  const view = pane.chosenAlone ?? ofAllGroups;
  const isLive = pane.choice.kind === 'recent';

  const versions = useVersions(pane.subject.row?.model).value?.versions ?? [];
  const recorded = useRecordedSpells(pane, chosen, view.fromMs);
  const recordedOthers = useOtherGroupsSpells(pane, chosen, view.fromMs);

  const { fromMs, lines, thresholds, lanes } = chartContent({
    view,
    rows,
    chosen,
    recorded,
    recordedOthers,
    isLive,
    isEdited: pane.isEdited,
    hasLevels: pane.subject.unfinished === undefined,
  });

  // A threshold that the saved version had (`was`) can't be dragged.
  const withEditor = (threshold: ChartThreshold): ChartThreshold =>
    threshold.look === 'was' ? threshold : { ...threshold, onChange: editorOf?.(threshold) };

  const choose = (key: string): void => {
    const clicked = rows.find((row) => row.key === key);
    if (clicked !== undefined) pane.choose(clicked);
  };

  return (
    <div className={classes('shrink-0', pane.trouble !== null && 'opacity-60 grayscale')}>
      <div className="flex h-5 items-center pl-12 text-2xs text-ink-3">
        <Caption view={view} onChoose={pane.setChart} />
      </div>
      <TimeChart
        label={`Chart of ${view.captions[view.chart]}`}
        fromMs={fromMs}
        toMs={view.toMs}
        endsNow={isLive}
        height={height}
        lines={lines}
        thresholds={thresholds.map(withEditor)}
        lanes={lanes}
        onChoose={choose}
      >
        {(frame) => <SaveMarks {...{ versions, frame, fromMs, isLive }} toMs={view.toMs} />}
      </TimeChart>
    </div>
  );
}

interface CaptionProps {
  readonly view: RuleView;
  readonly onChoose: (chart: number) => void;
}

/** Names the charted value. If the rule tests several, it is a menu of them. */
function Caption({ view: { captions, chart }, onChoose }: CaptionProps): ReactElement {
  if (captions.length === 1) return <span className="truncate">{captions[0]}</span>;

  const items = captions.map((name, index) => ({
    id: String(index),
    name,
    isChecked: index === chart,
    run: () => onChoose(index),
  }));

  return (
    <ButtonMenu
      label="Charted value"
      width={320}
      groups={[items]}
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
  );
}
