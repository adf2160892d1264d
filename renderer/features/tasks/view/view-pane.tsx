/** The pane that shows what a rule sees: a headline, a chart and three lists. Values are replayed, and levels come from the members. */
import { useEffect, useMemo, useRef, useState, type ReactElement } from 'react';
import { flushSync } from 'react-dom';
import type { PreviewWrite } from '../../../../electron/authoring/preview/input.ts';
import type { RuleView } from '../../../../member/base/rules/rule-view.ts';
import { taskOfTopic } from '../../../../member/base/rules/script-topic.ts';
import { useCanChange, useHasOriginalApi, useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { SourceLine, TroubleRemedy, ViewHeadline } from '../../../shared/rule-view/view-parts.tsx';
import { wantedGroup } from '../../../shared/rule-view/wanted-group.ts';
import { counted, figure } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { useSize } from '../../../ui/use-size.ts';
import type { ScriptNodes } from '../editor/script-nodes.ts';
import { RecordingsDialog } from '../recordings/recordings-dialog.tsx';
import type { MemberCounters } from '../use-pipeline.ts';
import { useDataChoice } from './data-choice.ts';
import { DataMenu } from './data-menu.tsx';
import { paneHeadline, sourceWords } from './pane-words.ts';
import { PastedLines } from './pasted-lines.tsx';
import { lastFiredGroup, orderRows, selectedRow } from './selected-row.ts';
import { StopInputs } from './stop-inputs.tsx';
import { cutNotice } from './try-data.ts';
import { useUnseenData } from './unseen-data.ts';
import type { ViewPaneState } from './use-view-pane.ts';
import { ViewChart, type ThresholdEditor } from './view-chart.tsx';
import { ViewTables } from './view-tables.tsx';

interface ViewPaneProps {
  readonly pane: ViewPaneState;
  readonly counters: MemberCounters;
  readonly script: ScriptNodes;
  readonly editorOf?: ThresholdEditor | undefined;
  /** The topic in which *Save* leaves a handler for this rule. */
  readonly handledTopic?: string | undefined;
  readonly className?: string;
}

export function ViewPane({ pane, counters, script, editorOf, handledTopic, className }: ViewPaneProps): ReactElement {
  const { seen, trouble, choice, claims, subject } = pane;

  // `view` is the result of the last replay, and `claims` says for each group how that compares with the members.
  const view = seen?.sight;
  const box = useRef<HTMLElement>(null);
  const height = useSize(box)?.height ?? 0;
  const isLab = useIsLab();
  const [areRecordingsOpen, setRecordingsOpen] = useState(false);

  const [search, setSearch] = useGroupSearch();

  const dataButton = useRef<HTMLButtonElement>(null);
  // The menu item that has opened the dialog is gone, so the dialog can't return the focus by itself.
  const closeRecordings = (): void => {
    flushSync(() => setRecordingsOpen(false));
    dataButton.current?.focus();
  };

  const lastFired = useMemo(() => view && lastFiredGroup(view, pane.record)?.key, [view, pane.record]);
  const { rows, order } = orderRows(claims, { isEdited: pane.isEdited, lastFired });
  const chosen = selectedRow(rows, pane.chosen?.key, search);
  const arrivalNote = useArrivalNote(pane, counters);
  const headline = paneHeadline(pane, { isLab, isUnseen: arrivalNote?.isUnseen === true });

  const unheardNote = useUnheardTopic(view, handledTopic);
  const cutNote = pane.sample?.isCut === true ? cutNotice : null;
  const notes = [arrivalNote?.text, cutNote, unheardNote, ...(view?.remarks ?? [])].filter(Boolean);

  // Set if a complete replay needs more points than are read without asking.
  const furtherRead = seen?.read.more;

  return (
    <section
      ref={box}
      aria-label="What the rule sees"
      data-region="inspector"
      className={classes(
        '@container flex min-h-0 min-w-0 flex-col overflow-x-hidden overflow-y-auto bg-raised',
        className,
      )}
    >
      <div className="flex shrink-0 flex-col gap-2 px-6 pt-3.5 @max-[620px]:px-4">
        <ViewHeadline of={headline} isBusy={pane.isBusy}>
          <DataMenu ref={dataButton} pane={pane} onRecordings={() => setRecordingsOpen(true)} />
        </ViewHeadline>
        {choice.kind === 'lines' && (
          <PastedLines text={choice.text} onChange={(text) => useDataChoice.setState({ text })} />
        )}
        {trouble !== null && (
          <TroubleRemedy trouble={trouble} allow={pane.allow}>
            <RecordButton onClick={() => setRecordingsOpen(true)} />
          </TroubleRemedy>
        )}
        {view?.stop && trouble === null && <StopInputs stop={view.stop} />}
        {view !== undefined && view.groupCount > 0 && (
          <div className="-mr-5 -ml-1">
            <ViewChart {...{ pane, view, rows, chosen, editorOf }} height={chartHeight(height, choice)} />
          </div>
        )}
        {furtherRead !== undefined && (
          <p role="note" className="flex flex-wrap items-center gap-2 text-xs text-ink-2">
            This rule’s windows and holds need about {figure(furtherRead.points)} points, which is too much to read
            unasked.
            <Button onClick={() => pane.allow(furtherRead.consent)}>Read it</Button>
          </p>
        )}
        {notes.length > 0 && subject.unfinished === undefined && (
          <p role="note" className="line-clamp-3 text-xs wrap-anywhere text-ink-2 select-text">
            {notes.join(' ')}
          </p>
        )}
      </div>
      <ViewTables {...{ pane, rows, order, chosen, search, counters, script }} onSearch={setSearch} />
      <SourceLine read={seen?.read} className="border-t border-line-1 px-6 @max-[620px]:px-4">
        {sourceWords(pane, isLab)}
      </SourceLine>
      {areRecordingsOpen && <RecordingsDialog task={subject.row?.model} onClose={closeRecordings} />}
    </section>
  );
}

const noWrites: readonly PreviewWrite[] = [];
const chartPx = { least: 116, most: 340 };

/** The chart gets what the headline, the shortest lists and the field for pasted lines leave of the pane's height. */
function chartHeight(panePx: number, { kind }: ViewPaneState['choice']): number {
  const othersPx = kind === 'lines' ? 390 : 290;
  return Math.max(chartPx.least, Math.min(chartPx.most, panePx - othersPx));
}

/** Another screen may have asked for one group. That becomes the first search, and is then forgotten. */
function useGroupSearch() {
  useEffect(() => wantedGroup.setState({ text: '' }), []);
  return useState(() => wantedGroup.getState().text);
}

function RecordButton({ onClick }: { readonly onClick: () => void }): ReactElement | null {
  return useCanChange() ? (
    <Button needs="change" onClick={onClick}>
      Record a minute
    </Button>
  ) : null;
}

/**
 * If the live replay has no points, says what the members have received all the same. `isUnseen` is true if the task has
 * got points that the lab has no copy of. Null if there is nothing to say.
 */
function useArrivalNote(
  { seen, choice, subject: { draft, row } }: ViewPaneState,
  { live, member }: MemberCounters,
): { readonly text: string; readonly isUnseen: boolean } | null {
  const isEmpty = choice.kind === 'recent' && seen?.sight.hasPoints === false;
  const unseen = useUnseenData(
    { script: draft.script, dbrps: draft.dbrps, vars: row?.model.vars ?? null },
    isEmpty ? noWrites : null,
  );
  const received = live?.pipeline.nodes.find(({ title }) => title === 'from')?.passed ?? 0;
  if (!isEmpty) return null;

  if (unseen !== null) return { text: unseen.text, isUnseen: unseen.kind === 'not-kept' };
  if (received === 0) return null;

  const text = `${member ?? 'The cluster'} has received ${counted(received, 'point')} for it since the task started.`;
  return { text, isUnseen: false };
}

/** Says if the replayed events would go to a topic without handlers. */
function useUnheardTopic(view: RuleView | undefined, handledTopic: string | undefined): string | null {
  const topics = useHost((host) => host.topics);
  // An original doesn't report its topics.
  const areTopicsUnknown = useHasOriginalApi();
  if (areTopicsUnknown || view === undefined || view.eventCount === 0) return null;

  const hasScriptHandlers = view.topics.some((topic) => taskOfTopic(topic) !== undefined);
  if (hasScriptHandlers) return null;

  const heard = [handledTopic, ...topics.filter(({ handlers }) => handlers > 0).map(({ topic }) => topic)];
  const unheard = view.topics.find((name) => !heard.includes(name));
  return unheard === undefined ? null : `The topic ${unheard} has no handlers yet.`;
}
