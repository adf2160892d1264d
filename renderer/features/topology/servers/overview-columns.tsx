/** The outer columns of a connection’s map: its databases, and its receivers. */
import { ChevronDown, ChevronUp, Database } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import { kindTitle } from '../../../shared/alerts/receiver-words.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { goTo, openSearch } from '../../../shared/app/session.ts';
import { handlerIcon } from '../../../shared/icons/handler-icons.ts';
import { figure } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import type { OverviewEntry } from './overview.ts';
import type { Overview } from './use-overview.ts';

const mostUnfolded = 6;

interface FoldedColumn {
  readonly entries: readonly OverviewEntry[];
  /** The last row, which folds or unfolds a long column. */
  readonly toggle: ReactElement | null;
  readonly rowCount: number;
}

/** Shows the first entries of a long column, and a button for the rest. */
export function useFolded(allEntries: readonly OverviewEntry[]): FoldedColumn {
  const [isUnfolded, setUnfolded] = useState(false);
  const folded = allEntries.slice(mostUnfolded);
  if (folded.length === 0) return { entries: allEntries, toggle: null, rowCount: allEntries.length };

  const entries = isUnfolded ? allEntries : allEntries.slice(0, mostUnfolded);
  const troubledCount = folded.filter(({ trouble }) => trouble !== '').length;

  const toggle = (
    <li className="flex items-center px-1.5">
      <Button
        look="ghost"
        icon={isUnfolded ? ChevronUp : ChevronDown}
        aria-expanded={isUnfolded}
        className="text-xs"
        onClick={() => setUnfolded(!isUnfolded)}
      >
        {isUnfolded ? 'Show fewer' : `${figure(folded.length)} more`}
        {!isUnfolded && troubledCount > 0 && <span className="text-dead">{figure(troubledCount)} failing</span>}
      </Button>
    </li>
  );

  return { entries, toggle, rowCount: entries.length + 1 };
}

export interface ColumnProps {
  readonly column: FoldedColumn;
  readonly emptyText: string;
  readonly height: number;
}

/** The databases, below a row for each InfluxDB that is out. An outage has no name if it is only inferred. */
export function DataColumn({
  column,
  outages,
  emptyText,
  height,
}: ColumnProps & Pick<Overview, 'outages'>): ReactElement {
  const memberCount = useAnswering().length;

  return (
    <ul
      aria-label="Data"
      style={{ height }}
      className={classes(
        'grid auto-rows-fr grid-cols-1 divide-y divide-line-1 overflow-hidden rounded-lg bg-raised',
        outages.length > 0 ? 'border-2 border-dead' : 'border border-line-2',
      )}
    >
      {outages.map(({ text, members, subjects: [name] }) => (
        <li key={text} title={text} className="grid items-center bg-dead-soft px-3">
          <EntryText
            icon={<SeverityGlyph of="CRITICAL" />}
            title={
              <>
                <b className="font-semibold">InfluxDB</b>{' '}
                <span className="ml-1 text-xs font-normal text-ink-2">{name}</span>
              </>
            }
            trouble={name === undefined ? 'Seems to be down' : 'Can’t be reached'}
            detail={members.length < memberCount ? `(${members.length} of ${memberCount})` : ''}
          />
        </li>
      ))}
      {column.entries.map((entry) => (
        <li key={entry.name} title={entry.name} className="grid items-center px-3">
          <EntryText icon={<Icon of={Database} size={14} />} title={entry.name} {...entry} />
        </li>
      ))}
      {column.rowCount === 0 && <li className="grid items-center px-3 text-xs text-ink-2">{emptyText}</li>}
      {column.toggle}
    </ul>
  );
}

/** Its rows are equally high, so that a line finds its card without measuring. */
export function ReceiverColumn({ column, emptyText, height }: ColumnProps): ReactElement {
  // An entry is named after its kind of handler. `global` stands for the handlers that the configuration sets up.
  const open = (kind: string): void =>
    kind === 'global' ? goTo('configuration') : openSearch(kindTitle(kind), 'topics');

  return (
    <ul aria-label="Receivers" style={{ height }} className="grid auto-rows-fr grid-cols-1 items-center">
      {column.entries.map((entry) => (
        <li key={entry.name}>
          <button
            type="button"
            onClick={() => open(entry.name)}
            className={classes(
              'block w-full rounded-md bg-raised py-1.5 pr-1 pl-2.5 hover:bg-overlay',
              entry.trouble === '' ? 'shadow-line' : 'shadow-[inset_0_0_0_2px_var(--kl-dead)]',
            )}
          >
            <EntryText
              icon={<Icon of={handlerIcon(entry.name)} size={14} />}
              title={entry.name === 'global' ? 'Global handlers' : kindTitle(entry.name)}
              {...entry}
            />
          </button>
        </li>
      ))}
      {column.rowCount === 0 && <li className="text-xs text-ink-2">{emptyText}</li>}
      {column.toggle}
    </ul>
  );
}

interface EntryTextProps extends Pick<OverviewEntry, 'trouble' | 'detail'> {
  readonly icon: ReactElement;
  readonly title: ReactNode;
}

function EntryText({ icon, title, trouble, detail }: EntryTextProps): ReactElement {
  return (
    <span className="grid grid-cols-[22px_minmax(0,1fr)] items-center text-ink-2">
      {icon}
      <span className="truncate font-medium text-ink-1">{title}</span>{' '}
      <span className="num col-2 text-xs leading-[18px]">
        <span className="text-dead">{trouble}</span> {detail}
      </span>
    </span>
  );
}
