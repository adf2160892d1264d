/** Writes the result of one script's backtest. Has no side effects. */
import { lengthText } from '../../../member/base/time/duration.ts';
import {
  incidentText,
  pageDifference,
  type BacktestReport,
  type BacktestSummary,
  type PerVersion,
} from '../../contract/backtest-summary.ts';
import { reportHeadline, mostRows, reportRemarks, localTimeText } from './backtest-text.ts';
import { table } from '../output/human.ts';

type FigureRow = readonly [name: string, values: PerVersion<number | string>];

/** The whole report. If `isCompared`, each figure is shown for the deployed version and for the draft. */
export function scriptReport(report: BacktestReport, summary: BacktestSummary, isCompared: boolean): string {
  const dayRows = summary.days.map(({ startMs, pages }): FigureRow => [localTimeText(startMs).slice(0, 10), pages]);
  const idRows = summary.ids.slice(0, mostRows).map(({ id, pages }): FigureRow => [id, pages]);

  const sections = [
    reportHeadline(report),
    figureTable('In all', totalRows(summary), isCompared),
    figureTable('Pages per day', dayRows, isCompared),
  ];
  if (idRows.length > 0) sections.push(figureTable('Noisiest IDs', idRows, isCompared));
  sections.push(incidentList(summary, isCompared), ...reportRemarks(report));

  return sections.join('\n\n');
}

function totalRows({ figures: { draft, deployed } }: BacktestSummary): readonly FigureRow[] {
  return [
    ['pages', { draft: draft.pages, deployed: deployed.pages }],
    ['pages at night, 22:00 to 07:00', { draft: draft.nightPages, deployed: deployed.nightPages }],
    ['flapping IDs', { draft: draft.flappingIds, deployed: deployed.flappingIds }],
    ['time in CRITICAL', { draft: lengthText(draft.criticalMs), deployed: lengthText(deployed.criticalMs) }],
    ['warnings', { draft: draft.warnings, deployed: deployed.warnings }],
  ];
}

function figureTable(title: string, rows: readonly FigureRow[], isCompared: boolean): string {
  const headings = isCompared ? [title, 'deployed', 'draft'] : [title, ''];
  const cells = rows.map(([name, { draft, deployed }]) => {
    const values = isCompared ? [deployed, draft] : [draft];
    return [`  ${name}`, ...values.map(String)];
  });

  return table([headings, ...cells]);
}

/** Lists the incidents. A comparison lists only those whose number of pages differs. */
function incidentList(summary: BacktestSummary, isCompared: boolean): string {
  const incidents = summary.incidents.filter((incident) => !isCompared || pageDifference(incident) !== 0);
  const rows = incidents
    .slice(0, mostRows)
    .map((incident) => [`  ${localTimeText(incident.fromMs)}`, incident.id, incidentText(incident, isCompared)]);
  const cutNote = incidents.length > mostRows ? `. The first ${mostRows}:` : '';

  return `${incidentTitle(summary, isCompared)}${cutNote}\n${table(rows)}`.trimEnd();
}

function incidentTitle({ figures, incidents, lost, gained, missed }: BacktestSummary, isCompared: boolean): string {
  if (isCompared) return `${lost} pages lost, ${gained} gained, ${missed} incidents missed`;
  if (figures.draft.warnings === 0) return `${incidents.length} incidents`;
  return `${incidents.length} incidents with a page, and ${figures.draft.warnings} warnings`;
}
