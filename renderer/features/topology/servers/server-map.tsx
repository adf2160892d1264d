/** A connection's map of all topics: the databases that the rules read, the members, and the receivers. */
import { ChevronDown, ChevronUp, CircleX, Database } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import { kindTitle } from '../../../shared/alerts/receiver-words.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useAreOriginals, useMemberNames } from '../../../shared/app/lab-context.tsx';
import { goTo, openSearch } from '../../../shared/app/session.ts';
import { handlerIcon } from '../../../shared/icons/handler-icons.ts';
import { figure } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import type { Size } from '../../../ui/use-size.ts';
import { OutlookBanner } from '../failover/outlook-banner.tsx';
import { MapLegend, ZoomButtons } from '../map-legend.tsx';
import { useMapMenu } from '../map-menu.tsx';
import { MemberCard } from './member-card.tsx';
import type { OverviewEntry } from './overview.ts';
import { useOverview, type Overview } from './use-overview.ts';

const mostUnfolded = 6;
const rowPx = { least: 48, usual: 68 };
const usualHeight = 336;

/** The room that the map needs beside the members' card, and above and below it. */
const around = { width: 470, height: 84 };
const zoomLimits = { least: 0.4, leastFitted: 0.75, most: 3 };

export default function ServerMap({ size }: { readonly size: Size }): ReactElement {
  const { databases, receivers, outages, emptyText } = useOverview();
  const data = useFolded(databases);
  const sending = useFolded(receivers);
  const menu = useMapMenu();
  const isMany = useMemberNames().length > 3;
  const areOriginals = useAreOriginals();
  const [chosenZoom, setZoom] = useState<number | null>(null);

  const width = isMany ? 300 : 232;
  const height = Math.max(
    usualHeight,
    rowPx.least * (data.rowCount + outages.length),
    (rowPx.least + 8) * sending.rowCount,
  );
  const fit = Math.min(1, size.width / (width + around.width), size.height / (height + around.height));
  const zoom = chosenZoom ?? Math.max(zoomLimits.leastFitted, fit);
  const zoomBy = (factor: number): void =>
    setZoom(Math.min(zoomLimits.most, Math.max(zoomLimits.least, zoom * factor)));

  const columns = `minmax(180px,230px) minmax(48px,110px) ${width}px minmax(40px,100px) minmax(140px,190px)`;
  const receiversHeight = Math.min(height, rowPx.usual * Math.max(1, sending.rowCount));

  return (
    <div
      data-region="canvas"
      role="group"
      aria-label="All topics"
      tabIndex={-1}
      className="dotted-canvas relative min-w-0 flex-1 outline-none"
    >
      <div className="absolute inset-0 flex overflow-auto">
        <div style={{ zoom, gridTemplateColumns: columns }} className="m-auto grid items-center px-5 pt-9 pb-11">
          <Titled title="Data">
            <DataColumn
              column={data}
              outages={outages}
              emptyText={emptyText}
              height={Math.min(height, rowPx.usual * (Math.max(1, data.rowCount) + outages.length))}
            />
          </Titled>
          <FeedLine isBroken={outages.length > 0} />
          <Titled title={areOriginals ? 'Servers' : 'Members'}>
            <MemberCard size={{ width, height: usualHeight }} menu={menu} />
          </Titled>
          <ReceiverLines column={sending} height={receiversHeight} />
          <Titled title="Receivers">
            <ReceiverColumn column={sending} emptyText={emptyText} height={receiversHeight} />
          </Titled>
        </div>
      </div>
      <OutlookBanner topic={null} />
      {!areOriginals && <MapLegend isMany={false} hasLinks={false} />}
      <ZoomButtons onZoom={zoomBy} onFit={() => setZoom(null)} />
      {menu.menu}
    </div>
  );
}

/** The title takes no room, so that the columns are centred on one line. */
function Titled({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactElement {
  return (
    <div className="relative">
      <h2 className="absolute -top-6 left-0.5 text-xs font-medium text-ink-3">{title}</h2>
      {children}
    </div>
  );
}

interface FoldedColumn {
  readonly entries: readonly OverviewEntry[];
  /** The last row, which folds or unfolds a long column. */
  readonly toggle: ReactElement | null;
  readonly rowCount: number;
}

function useFolded(allEntries: readonly OverviewEntry[]): FoldedColumn {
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

interface ColumnProps {
  readonly column: FoldedColumn;
  readonly emptyText: string;
  readonly height: number;
}

function DataColumn({ column, outages, emptyText, height }: ColumnProps & Pick<Overview, 'outages'>): ReactElement {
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
function ReceiverColumn({ column, emptyText, height }: ColumnProps): ReactElement {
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

function FeedLine({ isBroken }: { readonly isBroken: boolean }): ReactElement {
  if (!isBroken) return <div className="border-t border-line-3" />;

  const dashes = <span className="flex-1 border-t-2 border-dashed" />;
  return (
    <div className="flex items-center text-dead">
      {dashes}
      <Icon of={CircleX} size={26} />
      {dashes}
    </div>
  );
}

function ReceiverLines({ column: { entries, rowCount }, height }: Omit<ColumnProps, 'emptyText'>): ReactElement {
  return (
    <svg aria-hidden="true" viewBox="0 0 1 1" preserveAspectRatio="none" width="100%" height={height}>
      {entries.map(({ name, trouble }, index) => {
        const y = (index + 0.5) / rowCount;
        return (
          <path
            key={name}
            d={`M0 .5C.6 .5 .4 ${y} 1 ${y}`}
            fill="none"
            vectorEffect="non-scaling-stroke"
            className={trouble === '' ? 'stroke-line-3' : 'stroke-dead stroke-2 [stroke-dasharray:4_4]'}
          />
        );
      })}
    </svg>
  );
}
