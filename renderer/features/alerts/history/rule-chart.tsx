/** One row for each rule, with bars for its incidents and its pages. All bars have the same scale. */
import { History, List } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import { ruleName } from '../../../../member/api/history-summary-text.ts';
import type { RuleSummary } from '../../../../member/api/history-summary.ts';
import { lengthText } from '../../../../member/base/time/duration.ts';
import { Cell, HeadCell, RowGrid } from '../../../shared/screen-parts/row-grid.tsx';
import { counted, figure } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';

interface RuleChartProps {
  readonly rules: readonly RuleSummary[];
  /** For an original, nothing is known of pages and acknowledgements. `pages` then counts the changes to CRITICAL. */
  readonly isRaised?: boolean;
  readonly nameOf: (rule: RuleSummary) => string;
  readonly onEntries: (rule: RuleSummary) => void;
  /** Null for a rule that is no task of this cluster. */
  readonly backtestOf: (rule: RuleSummary) => (() => void) | null;
}

/** In a narrow chart, the figures go on a second line, with their names. */
const columnsOf = (isRaised: boolean): string =>
  classes(
    isRaised
      ? '[--columns:minmax(0,2fr)_minmax(0,3fr)_84px_84px_184px]'
      : '[--columns:minmax(0,2fr)_minmax(0,3fr)_84px_84px_148px_184px]',
    '@max-[900px]:[--columns:minmax(0,1fr)_minmax(0,1fr)_minmax(0,1.4fr)_60px]',
  );
const figureCell =
  'num text-end text-xs @max-[900px]:order-1 @max-[900px]:pb-1.5 @max-[900px]:text-start @max-[900px]:text-ink-2';
const figureHead = 'text-end @max-[900px]:sr-only';
const barsPlace = '@max-[900px]:col-span-2';

export function RuleChart({ rules, isRaised = false, nameOf, onEntries, backtestOf }: RuleChartProps): ReactElement {
  const [chosen, setChosen] = useState<string | null>(null);
  const rows = useMemo(() => rules.map((rule) => ({ ...rule, key: ruleName(rule) })), [rules]);
  const most = rules.reduce((highest, { incidents, pages }) => Math.max(highest, incidents, pages), 1);
  return (
    <div className="@container flex min-h-0 flex-1">
      <RowGrid
        label="History by rule"
        columns="var(--columns)"
        className={columnsOf(isRaised)}
        head={
          <>
            <HeadCell>{rules[0]?.tag === undefined ? 'Rule' : 'Tag'}</HeadCell>
            <HeadCell className={classes('text-ink-1', barsPlace)}>
              {isRaised ? 'Incidents, most CRITICALs first' : 'Incidents and pages, most pages first'}
            </HeadCell>
            <HeadCell className={figureHead}>Median</HeadCell>
            <HeadCell className={figureHead}>Longest</HeadCell>
            {!isRaised && <HeadCell className={figureHead}>Acknowledged</HeadCell>}
            <HeadCell>
              <span className="sr-only">Actions</span>
            </HeadCell>
          </>
        }
        rows={rows}
        rowPx={48}
        chosen={chosen}
        onChoose={({ key }) => setChosen(key)}
        onKey={({ key }, row) => key === 'Enter' && row !== undefined && (onEntries(row), true)}
      >
        {(rule) => (
          <Cells
            rule={rule}
            name={nameOf(rule)}
            isRaised={isRaised}
            most={most}
            onEntries={() => onEntries(rule)}
            onBacktest={backtestOf(rule)}
          />
        )}
      </RowGrid>
    </div>
  );
}

interface CellsProps {
  readonly rule: RuleSummary;
  readonly name: string;
  readonly most: number;
  readonly isRaised: boolean;
  readonly onEntries: () => void;
  readonly onBacktest: (() => void) | null;
}

const length = (ms: number | null): string => (ms === null ? '–' : lengthText(ms));

function Cells({ rule, name, most, isRaised, onEntries, onBacktest }: CellsProps): ReactElement {
  const { incidents, open, pages, acknowledged, flapping } = rule;
  const flaps = `${counted(flapping, 'alert flaps', 'alerts flap')}: ${rule['flapping-alerts'].map(({ id }) => id).join(', ')}`;
  const narrowOnly = 'hidden @max-[900px]:inline';
  const whyNoTask = rule.tag === undefined ? 'A handler makes these alerts, not a task.' : 'This row is not one task.';
  const whyNoBacktest = rule.task === '' ? whyNoTask : 'The member doesn’t have this task.';
  return (
    <>
      <Cell className="py-1.5">
        <span title={name} className="block truncate font-[550]">
          {name}
        </span>{' '}
        {flapping > 0 && (
          <span title={flaps} className="block truncate text-xs text-suspect">
            {flaps}
          </span>
        )}
      </Cell>
      <Cell className={classes('py-1.5', barsPlace)}>
        <CountBar
          share={incidents / most}
          fill="bg-stopped"
          text={`${counted(incidents, 'incident')}${open > 0 ? `, ${figure(open)} open` : ''}`}
        />{' '}
        <CountBar share={pages / most} fill="bg-ink-1" text={counted(pages, isRaised ? 'CRITICAL' : 'page')} />
      </Cell>
      <Cell className={figureCell}>
        <span className={narrowOnly}>Median </span>
        {length(rule['median-ms'])}
      </Cell>
      <Cell className={figureCell}>
        <span className={narrowOnly}>Longest </span>
        {length(rule['longest-ms'])}
      </Cell>
      {!isRaised && (
        <Cell className={classes(figureCell, '@max-[900px]:col-span-2')}>
          <span className={narrowOnly}>Acknowledged </span>
          {acknowledged === 0 ? '–' : `${figure(acknowledged)}, after ${length(rule['median-acknowledge-ms'])}`}
        </Cell>
      )}
      <div role="gridcell" className="flex justify-end gap-1 @max-[900px]:[&_button]:px-1.5">
        <Button look="ghost" icon={List} aria-label={`Entries of ${name}`} title="Entries" onClick={onEntries}>
          <span className="@max-[900px]:hidden">Entries</span>
        </Button>
        <Button
          look="ghost"
          icon={History}
          aria-label={`Backtest ${name}`}
          title={onBacktest === null ? whyNoBacktest : 'Backtest'}
          isOff={onBacktest === null}
          onClick={onBacktest ?? undefined}
        >
          <span className="@max-[900px]:hidden">Backtest</span>
        </Button>
      </div>
    </>
  );
}

/** The longest bar leaves room for its text. */
function CountBar({
  share,
  fill,
  text,
}: {
  readonly share: number;
  readonly fill: string;
  readonly text: string;
}): ReactElement {
  return (
    <span className="flex items-center gap-1.5 text-xs">
      <span
        className={classes('h-2 shrink-0 rounded-r-xs', share > 0 && 'min-w-0.5', fill)}
        style={{ width: `calc(max(100% - 10.5rem, 20%) * ${share})` }}
      />
      <span className="num truncate text-ink-2">{text}</span>
    </span>
  );
}
