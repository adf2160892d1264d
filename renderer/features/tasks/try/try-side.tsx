/** *Try* beside a task's script: what would have fired, as a sentence, a chart and a list. */
import { ChevronDown } from 'lucide-react';
import { memo, type ReactElement } from 'react';
import { firedEvents } from '../../../../member/authoring/preview/fired-events.ts';
import type { PreviewShown } from '../../../../member/authoring/preview/outcome.ts';
import { useIsLab } from '../../../shared/app/lab-context.tsx';
import { countedSegment } from '../../../shared/screen/list-parts.tsx';
import { msOf } from '../../../shared/try/try-chart.ts';
import { trySources, useTryChoice } from '../../../shared/try/try-choice.tsx';
import { Button } from '../../../ui/button.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { firedBetween, noEvents, type FiredInRange } from '../form/rule-events.ts';
import { firedSentence, FiredText } from '../form/rule-firing.tsx';
import { alertSubject } from '../life/left-behind.ts';
import { TryEvents } from './try-events.tsx';
import {
  backtestDraft,
  offeredChoice,
  Statements,
  TryNote,
  TryRemark,
  TryResult,
  useTryRun,
  WhyNoResult,
  type TryPanelProps,
} from './try-panel.tsx';
import { TryPoints } from './try-points.tsx';
import { PastedLines, RecordingChoice } from './try-sources.tsx';

export function TrySourceMenu(props: TryPanelProps): ReactElement {
  const isLab = useIsLab();
  const { kind, test } = offeredChoice(useTryChoice(), props.task, isLab);

  const items = trySources(isLab, props.type === 'batch', test !== null).map(({ value, label }) => ({
    name: label,
    isChecked: value === kind,
    run: () => (value === 'backtest' ? backtestDraft(props) : useTryChoice.setState({ kind: value })),
  }));
  const shown = items.find(({ isChecked }) => isChecked)?.name;

  return (
    <ButtonMenu
      label="Test data"
      width={170}
      groups={[items]}
      trigger={
        <Button look="ghost" aria-label={`Test data: ${shown}`} className="text-xs!">
          {shown} <Icon of={ChevronDown} size={13} />
        </Button>
      }
    />
  );
}

export const TrySide = memo(function TrySide(props: TryPanelProps): ReactElement {
  const { choice, read, shown, unseen, isBlank, isEmpty, isRunning } = useTryRun(props);
  const outcome = shown?.outcome ?? null;
  const result = outcome?.kind === 'shown' ? outcome : null;
  const hint = unseen ?? (isBlank ? 'Write a script to see what it does with this data.' : null);
  const view = choice.view === 'points' ? 'points' : 'events';

  return (
    <section aria-label="Try before saving" className="flex min-h-0 flex-1 flex-col gap-2 overflow-y-auto pt-3.5">
      {choice.kind === 'lines' && (
        <PastedLines isAbove text={choice.text} onChange={(text) => useTryChoice.setState({ text })} />
      )}
      {choice.kind === 'recording' && (
        <div className="flex flex-wrap items-center gap-2 px-4 text-xs">
          <RecordingChoice chosen={choice.recording} onChoose={(recording) => useTryChoice.setState({ recording })} />
        </div>
      )}
      {outcome !== null && (
        <p role="status" aria-label="Trial run result" aria-busy={isRunning} className="px-4 wrap-anywhere">
          <FiredText of={firedSentence(outcome, { starts: result === null ? [] : alertStarts(result), spans: [] })} />
        </p>
      )}
      {hint !== null && <TryNote>{hint}</TryNote>}
      {hint === null && result === null && (
        <WhyNoResult choice={choice} read={read} isEmpty={isEmpty} isRefused={shown !== null} />
      )}
      {result !== null && (
        <>
          <div className="shrink-0">
            <TryResult
              of={result}
              view="chart"
              node={null}
              isOld={isRunning}
              height={choice.kind === 'lines' || view === 'points' ? 150 : 270}
            />
          </div>
          <div className="flex shrink-0 items-center gap-3 px-4 text-right text-xs text-ink-3">
            <Segmented
              label="What to show"
              isTight
              value={view}
              onChange={(next) => useTryChoice.setState({ view: next })}
              segments={[
                countedSegment('events', 'Events', firedEvents(result).length + result.cutAlerts),
                { value: 'points', label: 'Points' },
              ]}
            />
            <TryRemark of={props} outcome={result} data={read.data} />
          </div>
          <div className="flex min-h-24 flex-1 flex-col">
            {view === 'points' ? (
              <TryPoints nodes={result.nodes} node={props.node ?? null} />
            ) : (
              <TryEvents of={result} isCompact />
            )}
          </div>
        </>
      )}
      <Statements of={result?.statements ?? read.data?.statements} />
    </section>
  );
});

function alertStarts(result: PreviewShown): FiredInRange['starts'] {
  const events = firedEvents(result).map((event) => ({
    id: event.id,
    level: event.level,
    at: msOf(event.timeNs),
    name: alertSubject(event),
  }));
  return firedBetween({ ...noEvents, events }, -Infinity, Infinity).starts;
}
