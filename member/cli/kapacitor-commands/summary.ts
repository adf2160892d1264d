/** `summary`, which sums up the history by rule. */
import { ruleName, summaryCsv, summaryGaps } from '../../api/history-summary-text.ts';
import type { HistorySummary, RuleSummary } from '../../api/history-summary.ts';
import { basePath, summaryPath } from '../../api/paths.ts';
import { option } from '../../base/commands/command-help.ts';
import { lengthText } from '../../base/time/duration.ts';
import { flappingIncidents } from '../../base/alerts/history-words.ts';
import { onOneLine } from '../../base/commands/terminal-text.ts';
import type { Command } from '../client/context.ts';
import { badArguments, failed } from '../client/failure.ts';
import { fitted, localDate, table } from '../client/format.ts';
import { warn } from '../client/warn.ts';
import { alertFilters, readFilters } from './history.ts';

const filters = [
  ...alertFilters,
  option('handler', 'ID', 'counts as pages, and as sent, only what this handler has sent'),
  option('by', 'TAG', "makes a row for each of this tag's values, instead of each rule"),
];

export const summary: Command = {
  words: '[flags]',
  text: 'Sums up the history by rule: incidents, pages, durations and alerts that flap.',
  more: [
    'Without -since, it covers seven days. An incident is a time for which an alert was not OK. A page is a CRITICAL that a receiver has accepted.',
  ],
  options: [
    ...filters,
    option('json', null, "prints the member's answer as it is"),
    option('csv', null, 'prints CSV, for a spreadsheet'),
  ],
  async run({ connection, out }, args) {
    const { query, bool } = readFilters('summary', args, filters, ['json', 'csv']);
    if (bool.has('json') && bool.has('csv')) throw badArguments('give either -json or -csv');
    const reply = await connection.call({ method: 'GET', path: basePath + summaryPath, query });
    if (reply.status === 404) throw failed("this server can't sum up a history; members of Kapacitor Lab can");
    // The member's own answer is trusted to have this shape, so that the command starts without a schema library.
    const answer = connection.objectIn(reply, `GET ${summaryPath}`) as unknown as HistorySummary;
    if (bool.has('json')) out(`${JSON.stringify(answer, null, 2)}\n`);
    else out(bool.has('csv') ? summaryCsv(answer) : summaryText(answer));
    for (const warning of answer.warnings ?? []) warn(warning);
    for (const gap of summaryGaps(answer, localDate)) warn(gap);
  },
};

function summaryText({ since, until, rules, handler }: HistorySummary): string {
  const time = `${localDate(since)} to ${localDate(until)}`;
  if (rules.length === 0) return `The history has no changes from ${time}.\n`;
  const hours = Math.max(1, Math.round((Date.parse(until) - Date.parse(since)) / 3_600_000));
  const width = fitted({ gap: 2 });
  const headings = [
    rules[0]?.tag === undefined ? 'Rule' : 'Tag',
    'Incidents',
    'Pages',
    'Sent',
    'Median',
    'Longest',
    'Acknowledged',
  ];
  const columns = { ...Object.fromEntries(headings.map((heading) => [`${heading} `, width])), Flapping: 0 };
  const flapping = rules.flatMap((rule) =>
    rule['flapping-alerts'].map(
      ({ id, incidents }) => `    ${onOneLine(`${ruleName(rule)}  ${id}`)}  ${incidents} incidents\n`,
    ),
  );
  return [
    `From ${time}${handler === undefined ? '' : `, with only what the handler ${onOneLine(handler.id)} has sent`}\n\n`,
    table(columns, rules.map(cellsOf)),
    ...(flapping.length > 0
      ? [`\nThe alerts that flap most, with ${flappingIncidents} or more incidents in one hour:\n`]
      : []),
    ...flapping,
    `\nA rule's entries: kapacitor history -task RULE -since ${since} -until ${until}\n`,
    `Its backtest:     kapacitor-lab backtest RULE.tick --influx URL --last ${hours}h --until ${until}\n`,
  ].join('');
}

function cellsOf(rule: RuleSummary): readonly string[] {
  const { incidents, open, pages, sent, acknowledged, flapping } = rule;
  const length = (ms: number | null): string => (ms === null ? '-' : lengthText(ms));
  return [
    onOneLine(ruleName(rule)),
    open === 0 ? String(incidents) : `${incidents} (${open} open)`,
    String(pages),
    String(sent),
    length(rule['median-ms']),
    length(rule['longest-ms']),
    acknowledged === 0 ? '0' : `${acknowledged}, after ${length(rule['median-acknowledge-ms'])}`,
    String(flapping),
  ];
}
