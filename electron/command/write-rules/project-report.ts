/** Writes the result of a project's backtest for a terminal, or as Markdown for a pull request. Has no side effects. */
import type { HandlerFigures } from '../../contract/jobs/backtest.ts';
import { lengthText } from '../../../member/base/time/duration.ts';
import { night, type BacktestReport } from '../../contract/backtest-summary.ts';
import { reportHeadline, mostRows, reportRemarks, localTimeText } from './backtest-text.ts';
import { table } from '../output/human.ts';
import { escapeMarkdown, markdownTable } from '../output/markdown.ts';
import type { Outcome } from './sent-comparison.ts';

type HandlerSummary = ReturnType<typeof handlerSummary>;

interface Comparison {
  /** The handlers of the project that it is compared with. */
  readonly before: readonly HandlerSummary[];
  readonly outcomes: readonly Outcome[];
}

interface OutcomeList {
  readonly title: string;
  readonly outcomes: readonly Outcome[];
}

type Rows = readonly (readonly string[])[];

/** Counts what one handler would have sent, and finds the alert ID that paged most. */
export function handlerSummary({ handler, messages, paged }: HandlerFigures) {
  const counts = new Map<string, number>();
  for (const { id } of paged) counts.set(id, (counts.get(id) ?? 0) + 1);
  const ids = Array.from(counts, ([id, pages]) => ({ id, pages }));
  const [noisiest = null] = ids.sort((a, b) => b.pages - a.pages);

  const hours = paged.map(({ at }) => new Date(at).getHours());
  const nightPages = hours.filter((hour) => hour >= night.from || hour < night.to).length;
  return { handler, pages: paged.length, nightPages, messages, noisiest };
}

/** The outcomes of one kind that concern a page, which is a CRITICAL message. */
export function pagesThatAre(wanted: Outcome['kind'], outcomes: readonly Outcome[]): readonly Outcome[] {
  return outcomes.filter(({ kind, level }) => kind === wanted && level === 'CRITICAL');
}

/** The whole report: a table of the handlers and, with a comparison, the messages that differ and a verdict. */
export function projectReport(
  report: BacktestReport,
  handlers: readonly HandlerSummary[],
  comparison: Comparison | null,
  isMarkdown: boolean,
): string {
  const formatLine = isMarkdown ? escapeMarkdown : (text: string) => text;
  const formatTable = isMarkdown ? markdownTable : table;
  const rows = comparison === null ? figureRows(handlers) : comparedRows(handlers, comparison);
  const lists = groupOutcomes(comparison?.outcomes ?? []);

  const sections = [
    formatLine(reportHeadline(report)),
    rows.length === 1 ? 'The project has no handler that sends.' : formatTable(rows),
    ...lists.map((list) => formatList(list, isMarkdown)),
    ...reportRemarks(report).map(formatLine),
  ];

  const verdict = comparison === null ? null : verdictLine(report, handlers, comparison);
  if (isMarkdown) sections.unshift(`## ${verdict ?? 'Backtest'}`);
  else if (verdict !== null) sections.push(verdict);

  return sections.join('\n\n');
}

function formatList({ title, outcomes }: OutcomeList, isMarkdown: boolean): string {
  const heading = outcomes.length > mostRows ? `${title}: the first ${mostRows} of ${outcomes.length}` : title;
  const rows = [['Time', 'Handler', 'ID', 'Level', 'What'], ...outcomes.slice(0, mostRows).map(outcomeRow)];

  if (isMarkdown) return `### ${heading}\n\n${markdownTable(rows)}`;
  return `${heading}\n${table(rows).replace(/^/gm, '  ')}`;
}

function figureRows(handlers: readonly HandlerSummary[]): Rows {
  const rows = handlers.map(({ handler, pages, nightPages, messages, noisiest }) => [
    handler,
    ...[pages, nightPages, messages].map(String),
    noisiest === null ? '' : `${noisiest.id} (${noisiest.pages})`,
  ]);
  return [['Handler', 'pages', 'at night', 'all messages', 'noisiest ID'], ...rows];
}

function comparedRows(after: readonly HandlerSummary[], { before, outcomes }: Comparison): Rows {
  const names = new Set([...after, ...before].map(({ handler }) => handler));
  const rows = [['Handler', 'pages', 'lost', 'gained', 'at night', 'all messages']];

  for (const name of names) {
    const old = before.find(({ handler }) => handler === name);
    const current = after.find(({ handler }) => handler === name);
    const handlerOutcomes = outcomes.filter(({ handler }) => handler === name);

    let label = name;
    if (old === undefined) label += ' (new)';
    else if (current === undefined) label += ' (gone)';

    rows.push([
      label,
      figureChange(old?.pages, current?.pages),
      String(pagesThatAre('lost', handlerOutcomes).length),
      String(pagesThatAre('gained', handlerOutcomes).length),
      figureChange(old?.nightPages, current?.nightPages),
      figureChange(old?.messages, current?.messages),
    ]);
  }
  return rows;
}

function figureChange(before: number | undefined, after: number | undefined): string {
  return before === after ? String(before) : `${before ?? 0} → ${after ?? 0}`;
}

function verdictLine(
  report: BacktestReport,
  after: readonly HandlerSummary[],
  { before, outcomes }: Comparison,
): string {
  if (report.points === 0) return 'Nothing was compared, because InfluxDB has no points for these tasks.';

  const lost = pagesThatAre('lost', outcomes).length;
  const gained = pagesThatAre('gained', outcomes).length;
  const later = pagesThatAre('later', outcomes).length;
  const redirected = pagesThatAre('redirected', outcomes).length;
  const others = outcomes.length - lost - gained - later - redirected;

  const counts = [lost === 1 ? '1 page lost' : `${lost} pages lost`, `${gained} gained`];
  if (later > 0) counts.push(`${later} later`);
  if (redirected > 0) counts.push(`${redirected} sent elsewhere`);

  const title = report.status === 'done' ? 'Backtest' : 'Incomplete backtest';
  const sentences = [`${title}: ${counts.join(', ')}.`];
  if (report.isPartial === true) sentences.push('A part was not tried.');
  if (others > 0) sentences.push(others === 1 ? '1 other message differs.' : `${others} other messages differ.`);

  const totalBefore = totalMessages(before);
  const totalAfter = totalMessages(after);
  if (totalBefore !== totalAfter) sentences.push(`Messages in all: ${totalBefore} → ${totalAfter}.`);

  return sentences.join(' ');
}

function totalMessages(handlers: readonly HandlerSummary[]): number {
  return handlers.reduce((sum, { messages }) => sum + messages, 0);
}

/** Sorts the outcomes into lists, with the worst news first. Empty lists are left out. */
function groupOutcomes(outcomes: readonly Outcome[]): readonly OutcomeList[] {
  const otherMessages = outcomes.filter(({ level }) => level !== 'CRITICAL');
  const lists: OutcomeList[] = [
    { title: 'Lost pages', outcomes: pagesThatAre('lost', outcomes) },
    { title: 'Pages to another address', outcomes: pagesThatAre('redirected', outcomes) },
    { title: 'Later pages', outcomes: pagesThatAre('later', outcomes) },
    { title: 'Gained pages', outcomes: pagesThatAre('gained', outcomes) },
    { title: 'Other lost messages', outcomes: otherMessages.filter(({ kind }) => kind === 'lost') },
    { title: 'Other gained messages', outcomes: otherMessages.filter(({ kind }) => kind === 'gained') },
  ];

  const sorted = new Set(lists.flatMap((list) => list.outcomes));
  lists.push({ title: 'Changed messages', outcomes: outcomes.filter((outcome) => !sorted.has(outcome)) });

  return lists.filter((list) => list.outcomes.length > 0);
}

function outcomeRow(outcome: Outcome): readonly string[] {
  return [
    localTimeText(outcome.at),
    outcome.handler,
    outcome.id,
    outcome.level,
    describeOutcome(outcome).replace(/\s+/g, ' '),
  ];
}

function describeOutcome(outcome: Outcome): string {
  switch (outcome.kind) {
    case 'lost':
    case 'gained':
      return outcome.message;
    case 'later':
    case 'earlier':
      return `${lengthText(outcome.byMs)} ${outcome.kind}`;
    case 'renamed':
      return `its ID was ${outcome.oldId}`;
    case 'reworded':
      return `it now says: ${outcome.message}`;
    case 'redirected':
      return 'it goes to another address';
    case 'altered':
      return `its request differs in ${outcome.parts}`;
  }
}
