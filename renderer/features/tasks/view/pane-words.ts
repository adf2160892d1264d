/** The sentences above and below a rule's view. This module has no side effects. */
import { versionOf, type Seen } from '../../../shared/rule-view/use-view.ts';
import { troubleHeadline } from '../../../shared/rule-view/view-parts.tsx';
import type { Headline } from '../../../shared/rule-view/view-words.ts';
import { changesReceivers } from '../../../shared/tasks/task-facts.ts';
import { clock } from '../../../state/selectors/words.ts';
import type { ViewPaneState, ViewSubject } from './use-view-pane.ts';
import { viewHeadline } from './view-headline.ts';

interface Surroundings {
  readonly isLab: boolean;
  /** True if the members have got points that the replay lacks. */
  readonly isUnseen: boolean;
}

/** Says why there is no replay, or else what it shows. */
export function paneHeadline(pane: ViewPaneState, { isLab, isUnseen }: Surroundings): Headline {
  // `seen` is the last replay, `choice` its data, and `record` what the members have really raised.
  const { seen, trouble, choice, subject, record, claims, isEdited } = pane;
  const titled = (title: string): Headline => ({ title, text: '' });

  if (subject.unfinished !== undefined) return titled(subject.unfinished);
  if (trouble !== null) return troubleHeadline(trouble);
  if (subject.draft.script.trim() === '') return titled('Write a script to see what it does with the data.');
  if (choice.kind === 'lines' && choice.text.trim() === '')
    return titled('Paste line protocol or CSV, or describe a series.');
  if (seen === null) return titled('Reading the data');

  const isLive = choice.kind === 'recent';
  const liveSource = isLab ? 'the lab' : 'InfluxDB';

  const headline = viewHeadline({
    view: seen.sight,
    claims,
    record,
    isLive,
    source: isLive ? liveSource : 'this data',
    edit: isEdited ? { isRedirected: isRedirected(subject) } : undefined,
    isUnseen: isLab && isUnseen,
  });

  const isDisabled = isLive && !isEdited && subject.row?.enabledOn.length === 0;
  return isDisabled ? { ...headline, text: `The task is disabled. ${headline.text}` } : headline;
}

/** Whether the edit changes who gets the alerts. */
function isRedirected({ row, draft, isRedirected: changesHandler }: ViewSubject): boolean {
  return changesHandler === true || changesReceivers(row ? versionOf(row.model) : null, draft);
}

const sampleNames = { lines: 'the pasted lines', test: 'the test’s data', recording: 'the recording' };

/** Says where the values and the levels come from. */
export function sourceWords({ seen, choice, record, isEdited }: ViewPaneState, isLab: boolean): string {
  if (seen === null) return record === null ? 'Nothing is sent.' : 'Levels come from the members.';

  const source = choice.kind === 'recent' ? recentDataName(seen, isLab) : sampleNames[choice.kind];
  if (isEdited) return `Both versions are replayed from ${source}. Nothing is sent.`;
  if (record === null) return `Replayed from ${source}. Nothing is sent.`;
  return `Values are replayed from ${source}. Levels come from the members.`;
}

function recentDataName({ sight: view, read }: Seen, isLab: boolean): string {
  const data = isLab ? 'the lab’s data' : 'InfluxDB';
  const start = read.isShortened ? `only from ${clock(view.fromMs)} ` : '';
  return `${data}, ${start}up to ${clock(view.toMs)}`;
}
