/** A summary of the history in words and as CSV, for the command and the window. */
import type { HistorySummary, RuleSummary } from './history-summary.ts';

export function ruleName({ task, topic, tag }: Pick<RuleSummary, 'task' | 'topic' | 'tag'>): string {
  if (tag !== undefined) return tag.value === '' ? `no ${tag.name}` : `${tag.name}=${tag.value}`;
  return task || `topic ${topic}`;
}

/** Each reason why the figures may be too low, as a sentence without its capital and its full stop. */
export function summaryGaps(
  summary: HistorySummary,
  timeText: (time: string) => string,
  nameOf = (member: string): string => summary.members[member] ?? member,
): readonly string[] {
  const { until, 'complete-from': complete, 'compared-from': compared } = summary;
  const gaps = summary['not-asked'].map(
    ({ member, reason }) => `what only the member ${nameOf(member)} knows is missing, because ${reason}`,
  );
  if (summary.handler?.known === false) gaps.unshift(`no entry in this time names a handler ${summary.handler.id}`);
  if (compared !== undefined)
    gaps.unshift(
      `before ${timeText(compared)}, only one member's copy was counted, which may lack a time when it was down`,
    );
  if (complete === until) gaps.unshift('the history covers none of this time');
  else if (complete !== undefined) gaps.unshift(`the history covers only the time from ${timeText(complete)}`);
  return gaps;
}

type Cell = string | number | null;
type Columns = Readonly<Record<string, (rule: RuleSummary) => Cell>>;

const seconds = (ms: number | null): Cell => (ms === null ? null : Math.round(ms / 1_000));

/** Each row says which time it covers, because a file loses the warnings that were printed beside it. */
export function summaryCsv(summary: HistorySummary): string {
  const names: Columns = summary.rules.some(({ tag }) => tag !== undefined)
    ? { tag: ({ tag }) => tag?.name ?? null, value: ({ tag }) => tag?.value ?? null }
    : { task: ({ task }) => task, topic: ({ topic }) => topic };
  const columns: Columns = {
    ...names,
    incidents: ({ incidents }) => incidents,
    open: ({ open }) => open,
    pages: ({ pages }) => pages,
    sent: ({ sent }) => sent,
    median_seconds: (rule) => seconds(rule['median-ms']),
    longest_seconds: (rule) => seconds(rule['longest-ms']),
    acknowledged: ({ acknowledged }) => acknowledged,
    median_acknowledge_seconds: (rule) => seconds(rule['median-acknowledge-ms']),
    flapping: ({ flapping }) => flapping,
    worst_flapping_id: (rule) => rule['flapping-alerts'][0]?.id ?? null,
    covered_from: () => summary['complete-from'] ?? summary.since,
    until: () => summary.until,
    ...(summary.handler && { handler: () => summary.handler?.id ?? null }),
  };
  const rows = summary.rules.map((rule) => Object.values(columns).map((cellOf) => csvCell(cellOf(rule))));
  return [Object.keys(columns), ...rows].map((cells) => `${cells.join(',')}\n`).join('');
}

/**
 * A spreadsheet runs a cell that begins like a formula, even in quotes, so an apostrophe goes before it. One that
 * expects semicolons or tabs ignores these quotes, and begins a cell after each of those, and after a line break.
 */
function csvCell(cell: Cell): string {
  if (typeof cell !== 'string' || cell === '') return String(cell ?? '');
  return `"${cell.replace(/(?<=^|[;\t\r\n])(?=[ "]*[=+\-@])/g, "'").replaceAll('"', '""')}"`;
}
