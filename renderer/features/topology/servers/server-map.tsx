/** A connection's map of all topics: the databases that the rules read, the members, and the receivers. */
import { CircleX } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import { useAreOriginals, useMemberNames } from '../../../shared/app/lab-context.tsx';
import { Icon } from '../../../ui/icon.tsx';
import type { Size } from '../../../ui/use-size.ts';
import { OutlookBanner } from '../failover/outlook-banner.tsx';
import { MapLegend, ZoomButtons } from '../map-legend.tsx';
import { useMapMenu } from '../map/map-menu.tsx';
import { MemberCard } from './member-card.tsx';
import { DataColumn, ReceiverColumn, useFolded, type ColumnProps } from './overview-columns.tsx';
import { useOverview } from './use-overview.ts';

/** The rows of a long column shrink from their usual height to their least. Beyond that, the map grows. */
const rowPx = { leastForData: 48, leastForReceivers: 56, usual: 68 };
const cardHeight = 336;

/** The room that the map needs beside the members' card, and above and below it. */
const margins = { width: 470, height: 84 };

/** The map fits itself only down to `leastFitted`, and then scrolls. The user may zoom out further. */
const zoomLimits = { least: 0.4, leastFitted: 0.75, most: 3 };

export default function ServerMap({ size }: { readonly size: Size }): ReactElement {
  const { databases, receivers, outages, emptyText } = useOverview();
  const dataColumn = useFolded(databases);
  const receiverColumn = useFolded(receivers);
  const menu = useMapMenu();
  const memberCount = useMemberNames().length;
  const areOriginals = useAreOriginals();
  // Null until the user zooms. The map then fits itself to the window.
  const [chosenZoom, setZoom] = useState<number | null>(null);

  const cardWidth = memberCount > 3 ? 300 : 232;

  const mapHeight = Math.max(
    cardHeight,
    rowPx.leastForData * (dataColumn.rowCount + outages.length),
    rowPx.leastForReceivers * receiverColumn.rowCount,
  );

  const fittingZoom = Math.min(1, size.width / (cardWidth + margins.width), size.height / (mapHeight + margins.height));
  const zoom = chosenZoom ?? Math.max(zoomLimits.leastFitted, fittingZoom);
  const zoomBy = (factor: number): void =>
    setZoom(Math.min(zoomLimits.most, Math.max(zoomLimits.least, zoom * factor)));

  const columns = `minmax(180px,230px) minmax(48px,110px) ${cardWidth}px minmax(40px,100px) minmax(140px,190px)`;

  // An empty column keeps one row, for its `emptyText`.
  const dataHeight = Math.min(mapHeight, rowPx.usual * (Math.max(1, dataColumn.rowCount) + outages.length));
  const receiversHeight = Math.min(mapHeight, rowPx.usual * Math.max(1, receiverColumn.rowCount));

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
            <DataColumn column={dataColumn} outages={outages} emptyText={emptyText} height={dataHeight} />
          </Titled>
          <FeedLine isBroken={outages.length > 0} />
          <Titled title={areOriginals ? 'Servers' : 'Members'}>
            <MemberCard size={{ width: cardWidth, height: cardHeight }} menu={menu} />
          </Titled>
          <ReceiverLines column={receiverColumn} height={receiversHeight} />
          <Titled title="Receivers">
            <ReceiverColumn column={receiverColumn} emptyText={emptyText} height={receiversHeight} />
          </Titled>
        </div>
      </div>
      <OutlookBanner topic={null} />
      {!areOriginals && <MapLegend isCircle={false} hasLinks={false} />}
      <ZoomButtons onZoom={zoomBy} onFit={() => setZoom(null)} />
      {menu.element}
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

/** A curve from the members' card to the middle of each row. The picture is a unit square, stretched to fit. */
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
