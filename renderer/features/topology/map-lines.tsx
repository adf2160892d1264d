/**
 * The map's background layer: the lines for incoming data, a single line that stands for all healthy links, and an area
 * for each side of a network split.
 */
import { ArrowLeftToLine, ArrowRightToLine, Unlink } from 'lucide-react';
import type { ReactElement } from 'react';
import { useHost } from '../../shared/app/lab-context.tsx';
import { faultIcons } from '../../shared/icons/fault-icons.ts';
import type { Area, Point } from '../../state/layout/map-geometry.ts';
import { mapCard } from '../../state/layout/map-places.ts';
import { cutTowards } from '../../state/selectors/links.ts';
import { sideCaption } from '../../state/selectors/member-words.ts';
import type { MemberFacts } from '../../state/selectors/members.ts';
import { inWords, listed } from '../../state/selectors/words.ts';
import { Icon } from '../../ui/icon.tsx';
import type { MapModel } from './use-map-model.ts';

export function FeedLines({ model }: { readonly model: MapModel }): ReactElement | null {
  const { data, kind } = model.places;
  if (data === null) return null;
  switch (kind) {
    case 'triangle':
    case 'column':
      return <SingleFeeds model={model} data={data} />;
    case 'rows':
      return null;
    default:
      return <SharedFeed model={model} data={data} />;
  }
}

interface FeedProps {
  readonly model: MapModel;
  readonly data: Point;
}

const dots = { strokeDasharray: '1.5 6', strokeLinecap: 'round' } as const;

/**
 * Draws a curve from the map's data source card to each member. Used for up to three members. A curve is dotted if its
 * member is not receiving data.
 */
function SingleFeeds({ model: { members, places, spots, isPast }, data }: FeedProps): ReactElement {
  const { radius } = places;
  const from = data.x + mapCard.width;
  const path = ({ name }: MemberFacts): string => {
    const at = spots.get(name) ?? places.center;
    const end = at.x - radius - 14;
    const start = data.y + (at.y - data.y) * 0.11;
    if (Math.abs(at.y - data.y) < 2) return `M${from} ${data.y}H${end}`;
    const turn = (from + end) / 2;
    return `M${from} ${start}C${turn} ${start} ${turn} ${at.y} ${end} ${at.y}`;
  };
  return (
    <g aria-hidden="true" fill="none">
      {members.map((member) => {
        const isRead = member.isFed && !isPast;
        const at = spots.get(member.name) ?? places.center;
        return (
          <g key={member.name}>
            <path
              d={path(member)}
              stroke={isRead ? 'var(--kl-link-soft)' : 'var(--kl-line-3)'}
              strokeWidth="1.5"
              {...(isRead ? {} : dots)}
            />
            {isRead && !places.label.isLow && (
              <circle
                cx={at.x - radius - (places.kind === 'column' ? 22 : 42)}
                cy={at.y}
                r="2.2"
                fill="var(--kl-ink-3)"
              />
            )}
          </g>
        );
      })}
    </g>
  );
}

/**
 * Draws one data arrow for all members. It ends just before the leftmost member. During a network partition, it ends
 * before the area around the first group of members.
 */
function SharedFeed({ model: { places, members, isPast }, data }: FeedProps): ReactElement | null {
  const { radius, areas, kind, spots } = places;
  const from = data.x + mapCard.width + 8;
  const left = Math.min(...[...spots.values()].map((spot) => spot.x)) - radius;
  const end = (areas[0]?.x ?? left) - 12;
  if (end - from < 14) return null;
  const isRead = !isPast && members.some((member) => member.isFed);
  const isFree = [...spots.values()].every((spot) => spot.text.x > -0.99);
  const hasWords = (kind === 'circle' || kind === 'row') && members.length > 1 && isFree && end - from > 76;
  return (
    <g aria-hidden="true">
      <path
        d={`M${from} ${data.y}H${end}`}
        stroke={isRead ? 'var(--kl-link)' : 'var(--kl-line-3)'}
        strokeWidth="1.5"
        {...(isRead ? { markerEnd: 'url(#map-arrow)' } : dots)}
      />
      {hasWords && members.every((member) => member.isFed) && (
        <text
          x={(from + end) / 2}
          y={data.y - 8}
          textAnchor="middle"
          fontSize="11"
          className="halo"
          fill="var(--kl-ink-3)"
        >
          {members.length === 2 ? 'to both' : `to all ${inWords(members.length)}`}
        </text>
      )}
    </g>
  );
}

/** With four or more members, one faint line represents all healthy links. */
export function HealthyLinks({ model: { places } }: { readonly model: Pick<MapModel, 'places'> }): ReactElement | null {
  const spots = [...places.spots.values()];
  const [first, last] = [spots[0], spots.at(-1)];
  if (first === undefined || last === undefined || spots.length < 2) return null;
  if (places.kind === 'circle') {
    const around = Math.hypot(first.x - places.center.x, first.y - places.center.y);
    return (
      <circle
        cx={places.center.x}
        cy={places.center.y}
        r={around}
        fill="none"
        stroke="var(--kl-link-soft)"
        strokeWidth="1.5"
      />
    );
  }
  if (places.kind !== 'row') return null;
  return <path d={`M${first.x} ${first.y}H${last.x}`} stroke="var(--kl-link-soft)" strokeWidth="1.5" />;
}

/** Marks each faulty link with a bracket above the row, because a straight line would pass behind other members. */
export function RowFaults({ model: { places, links } }: { readonly model: MapModel }): ReactElement | null {
  const { kind, spots, center, radius } = places;
  if (kind !== 'row') return null;
  const foot = center.y - radius - 1;
  return (
    <g aria-hidden="true" pointerEvents="none" fill="none" strokeWidth="1.5" style={{ color: 'var(--kl-fault)' }}>
      {links
        .filter((link) => link.hasFault)
        .map((link) => {
          const { key, a, b, sign } = link;
          const ends = [a, b].map((name) => (spots.get(name) ?? center).x);
          // A bracket that spans other members is taller and wider, so that it doesn't overlap the shorter brackets
          // below it.
          const isLong = [...spots.values()].some(({ x }) => x > Math.min(...ends) && x < Math.max(...ends));
          const [inset, top] = isLong ? [-8, Math.max(11, foot - 44)] : [8, foot - 13];
          const [left, right] = [Math.min(...ends) + inset, Math.max(...ends) - inset];
          const cutTo = cutTowards(link);
          return (
            <g key={key} data-faulty-link={key}>
              <path d={`M${left} ${foot}L${left + 6} ${top}H${right - 6}L${right} ${foot}`} stroke="currentColor" />
              <g transform={`translate(${(left + right) / 2 - 6} ${top - 6})`}>
                <circle cx="6" cy="6" r="10" fill="var(--kl-canvas)" stroke="currentColor" />
                {cutTo === null ? (
                  <Icon of={faultIcons[sign ?? 'cut']} size={12} />
                ) : (
                  <Icon of={spots.get(cutTo)?.x === Math.max(...ends) ? ArrowRightToLine : ArrowLeftToLine} size={12} />
                )}
              </g>
            </g>
          );
        })}
    </g>
  );
}

type SidesModel = Pick<MapModel, 'places' | 'links'>;

/** Draws an area for each side of a split, and a line between them. */
export function Sides({
  model,
  isLarge = false,
}: {
  readonly model: SidesModel;
  readonly isLarge?: boolean;
}): ReactElement | null {
  const { areas } = model.places;
  if (areas.length === 0) return null;
  const sides = areas.filter(({ side }) => side.length > 0);
  return (
    <>
      {areas.map((area) => (
        <SideArea key={area.side.join()} area={area} isLarge={isLarge} />
      ))}
      {sides.slice(1).map((area, index) => (
        <FaultLine key={area.side.join()} left={sides[index] ?? area} right={area} model={model} />
      ))}
    </>
  );
}

function SideArea({ area, isLarge }: { readonly area: Area; readonly isLarge: boolean }): ReactElement {
  const { x, y, width, height, side, caption } = area;
  const middle = x + width / 2;
  const host = useHost((state) => state);
  const [who, belief] = sideCaption(host, side, Math.floor((width - 12) / (isLarge ? 7.6 : 6)));
  const isDown = side.length === 0;
  return (
    <g role="group" aria-label={isDown ? 'Not running' : `Side of ${listed(side)}`} className="appear-slowly">
      <rect
        x={x}
        y={y}
        width={width}
        height={height}
        rx="26"
        fill="var(--kl-raised)"
        fillOpacity={isDown ? 0 : 0.72}
        strokeDasharray={isDown ? '4 5' : undefined}
        stroke="var(--kl-line-3)"
        strokeWidth="1.5"
      />
      {caption > 0 && (
        <g textAnchor="middle">
          <path d={`M${x} ${y + caption + 0.5}h${width}`} stroke="var(--kl-line-2)" />
          <text x={middle} y={y + 23} fontSize={isLarge ? 16 : 13} fontWeight="600" fill="var(--kl-ink-1)">
            {who}
          </text>
          <text x={middle} y={y + (isLarge ? 43 : 40)} fontSize={isLarge ? 14 : 12} fill="var(--kl-ink-2)">
            {belief}
          </text>
        </g>
      )}
    </g>
  );
}

function FaultLine({
  left,
  right,
  model,
}: {
  readonly left: Area;
  readonly right: Area;
  readonly model: SidesModel;
}): ReactElement {
  const isPair = model.places.kind === 'column';
  const x = (left.x + left.width + right.x) / 2;
  const [top, bottom] = [Math.min(left.y, right.y), Math.max(left.y + left.height, right.y + right.height)];
  const middle = model.places.center.y;
  const isOurs = model.links.some((link) => link.hasFault);
  const ink = isOurs ? 'var(--kl-fault)' : 'var(--kl-suspect-fill)';
  // The line between the sides has a gap in the middle for a fault icon. With three members, the gap and the icon are
  // left out, because each link has its own icon.
  const d = isPair
    ? `M${x} ${right.y + 4}V${bottom - 128}`
    : `M${x} ${top + 10}V${middle - 18}M${x} ${middle + 18}V${bottom - 10}`;
  return (
    <g aria-hidden="true" style={{ color: ink }}>
      <path d={d} stroke="currentColor" strokeWidth="1.8" strokeDasharray="2 6" strokeLinecap="round" />
      {!isPair && (
        <g transform={`translate(${x} ${middle})`}>
          <circle r="13" fill="var(--kl-canvas)" stroke="currentColor" strokeWidth="1.6" />
          <g transform="translate(-7 -7)">
            <Icon of={Unlink} size={14} />
          </g>
        </g>
      )}
    </g>
  );
}
