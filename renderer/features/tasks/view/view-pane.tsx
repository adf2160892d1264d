/** What a rule sees. Values are replayed, and levels come from the members. */
import { useEffect, useRef, useState, type ReactElement } from 'react';
import type { RuleView } from '../../../../member/base/rule-view.ts';
import type { PreviewWrite } from '../../../../member/authoring/preview/input.ts';
import { taskOfTopic } from '../../../../member/base/script-topic.ts';
import { useCanChange, useHost, useIsLab, useLacks } from '../../../shared/app/lab-context.tsx';
import { ViewHeadline, SourceLine, troubleHeadline, TroubleRemedy } from '../../../shared/rule-view/view-parts.tsx';
import type { Headline } from '../../../shared/rule-view/view-words.ts';
import { versionOf } from '../../../shared/rule-view/use-view.ts';
import { wantedGroup } from '../../../shared/rule-view/wanted-group.ts';
import { changesReceivers } from '../../../shared/tasks/task-facts.ts';
import { clock, counted, figure } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { useSize } from '../../../ui/use-size.ts';
import type { ScriptNodes } from '../editor/script-nodes.ts';
import { RecordingsDialog } from '../recordings/recordings-dialog.tsx';
import type { MemberCounters } from '../use-pipeline.ts';
import { useDataChoice } from './data-choice.ts';
import { DataMenu } from './data-menu.tsx';
import { PastedLines } from './pasted-lines.tsx';
import { StopInputs } from './steps-table.tsx';
import { cutNotice } from './try-data.ts';
import { receivedWords, useUnseenData } from './unseen-data.ts';
import type { ViewPaneState } from './use-view-pane.ts';
import { ViewChart, type ThresholdEditor } from './view-chart.tsx';
import { viewHeadline } from './view-headline.ts';
import { matchesSearch, ViewTables } from './view-tables.tsx';

interface ViewPaneProps {
  readonly pane: ViewPaneState;
  readonly counters: MemberCounters;
  readonly script: ScriptNodes;
  readonly editorOf?: ThresholdEditor | undefined;
  readonly className?: string;
}

export function ViewPane({ pane, counters, script, editorOf, className }: ViewPaneProps): ReactElement {
  const { seen, trouble, choice, claims: rows, subject } = pane;
  const view = seen?.sight;
  const box = useRef<HTMLElement>(null);
  const height = useSize(box)?.height ?? 0;
  const source = useIsLab() ? 'the lab' : 'InfluxDB';
  const [areRecordingsOpen, setRecordingsOpen] = useState(false);
  const [search, setSearch] = useState(() => wantedGroup.getState().text);
  useEffect(() => wantedGroup.setState({ text: '' }), []);

  const found = rows.filter((row) => matchesSearch(row, search));
  const usual = pane.isEdited || search !== '' ? found[0] : (rows.find(({ level }) => level === undefined) ?? rows[0]);
  const chosen = rows.find(({ key }) => key === pane.chosen?.key) ?? usual;

  const arrived = useArrivalNote(pane, counters);
  const headline = headlineOf(
    pane,
    choice.kind === 'recent' ? source : 'this data',
    source === 'the lab' && arrived?.isUnseen === true,
  );
  const notes = [
    arrived?.text,
    pane.sample?.isCut === true && cutNotice,
    useUnheardTopic(view),
    ...(view?.remarks ?? []),
  ].filter(Boolean);
  const more = seen?.read.more;
  // The lists give way first, and then the chart.
  const chartHeight = Math.max(116, Math.min(340, height - (choice.kind === 'lines' ? 390 : 290)));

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
          <DataMenu pane={pane} onRecordings={() => setRecordingsOpen(true)} />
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
            <ViewChart {...{ pane, view, rows, chosen, editorOf }} height={chartHeight} />
          </div>
        )}
        {more !== undefined && (
          <p role="note" className="flex flex-wrap items-center gap-2 text-xs text-ink-2">
            This rule’s windows and holds need about {figure(more.points)} points, which is too much to read unasked.
            <Button onClick={() => pane.allow(more.consent)}>Read it</Button>
          </p>
        )}
        {notes.length > 0 && subject.unfinished === undefined && (
          <p role="note" className="line-clamp-3 text-xs wrap-anywhere text-ink-2 select-text">
            {notes.join(' ')}
          </p>
        )}
      </div>
      <ViewTables {...{ pane, rows, chosen, search, counters, script }} onSearch={setSearch} />
      <SourceLine read={seen?.read} className="border-t border-line-1 px-6 @max-[620px]:px-4">
        {sourceWords(pane, source)}
      </SourceLine>
      {areRecordingsOpen && <RecordingsDialog task={subject.row?.model} onClose={() => setRecordingsOpen(false)} />}
    </section>
  );
}

function RecordButton({ onClick }: { readonly onClick: () => void }): ReactElement | null {
  return useCanChange() ? (
    <Button needs="change" onClick={onClick}>
      Record a minute
    </Button>
  ) : null;
}

function headlineOf(pane: ViewPaneState, source: string, isUnseen: boolean): Headline {
  const { seen, trouble, choice, subject, record, claims } = pane;
  const isLive = choice.kind === 'recent';
  if (subject.unfinished !== undefined) return { title: subject.unfinished, text: '' };
  if (trouble !== null) return troubleHeadline(trouble);
  if (subject.draft.script.trim() === '')
    return { title: 'Write a script to see what it does with the data.', text: '' };
  if (choice.kind === 'lines' && choice.text.trim() === '')
    return { title: 'Paste line protocol or CSV, or describe a series.', text: '' };
  if (seen === null) return { title: 'Reading the data', text: '' };

  const edit = pane.isEdited ? { isRedirected: isRedirected(subject) } : undefined;
  const headline = viewHeadline({ view: seen.sight, claims, record, source, isLive, edit, isUnseen });
  const isDisabled = isLive && !pane.isEdited && subject.row?.enabledOn.length === 0;
  return isDisabled ? { ...headline, text: `The task is disabled. ${headline.text}` } : headline;
}

function isRedirected({ row, draft, isRedirected: changesHandler }: ViewPaneState['subject']): boolean {
  return changesHandler === true || changesReceivers(row ? versionOf(row.model) : null, draft);
}

function sourceWords({ seen, choice, record, isEdited }: ViewPaneState, source: string): string {
  if (seen === null) return record === null ? 'Nothing is sent.' : 'Levels come from the members.';

  const given = { lines: 'the pasted lines', test: 'the test’s data', recording: 'the recording' };
  const data = source === 'the lab' ? 'the lab’s data' : source;
  const start = seen.read.isShortened ? `only from ${clock(seen.sight.fromMs)} ` : '';
  const from = choice.kind === 'recent' ? `${data}, ${start}up to ${clock(seen.sight.toMs)}` : given[choice.kind];
  if (isEdited) return `Both versions are replayed from ${from}. Nothing is sent.`;
  return record === null
    ? `Replayed from ${from}. Nothing is sent.`
    : `Values are replayed from ${from}. Levels come from the members.`;
}

/** Says if the members get points that the replay lacks. */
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

  if (unseen !== null) return { text: unseen, isUnseen: unseen.startsWith(receivedWords) };
  if (received === 0) return null;

  const text = `${member ?? 'The cluster'} has received ${counted(received, 'point')} for it since the task started.`;
  return { text, isUnseen: false };
}

const noWrites: readonly PreviewWrite[] = [];

/** Kapacitor 1.5.4 doesn't report its topics. */
function useUnheardTopic(view: RuleView | undefined): string | null {
  const topics = useHost((host) => host.topics);
  if (
    useLacks('alerts') ||
    view === undefined ||
    view.eventCount === 0 ||
    view.topics.some((topic) => taskOfTopic(topic) !== undefined)
  )
    return null;

  const unheard = view.topics.find((name) => !topics.some(({ topic, handlers }) => topic === name && handlers > 0));
  return unheard === undefined ? null : `The topic ${unheard} has no handlers yet.`;
}
