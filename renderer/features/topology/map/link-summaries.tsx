/** How the map shows links where it has no room to draw each one. */
import { ArrowLeftToLine, ArrowRightToLine } from 'lucide-react';
import type { ReactElement } from 'react';
import { faultIcons } from '../../../shared/icons/fault-icons.ts';
import type { MapPlaces } from '../../../state/layout/map-places.ts';
import { cutTowards, type LinkFacts } from '../../../state/selectors/links.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { MapModel } from './use-map-model.ts';

/** With four or more members, one faint line represents all healthy links. */
export function HealthyLinks({ model: { places } }: { readonly model: Pick<MapModel, 'places'> }): ReactElement | null {
  const spots = [...places.spots.values()];
  const first = spots[0];
  const last = spots.at(-1);
  if (first === undefined || last === undefined || spots.length < 2) return null;
  if (places.kind === 'circle') {
    const radius = Math.hypot(first.x - places.center.x, first.y - places.center.y);
    return (
      <circle
        cx={places.center.x}
        cy={places.center.y}
        r={radius}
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
export function RowFaults({
  model: { places, links },
}: {
  readonly model: Pick<MapModel, 'places' | 'links'>;
}): ReactElement | null {
  if (places.kind !== 'row') return null;

  const faultyLinks = links.filter((link) => link.hasFault);

  return (
    <g aria-hidden="true" pointerEvents="none" fill="none" strokeWidth="1.5" style={{ color: 'var(--kl-fault)' }}>
      {faultyLinks.map((link) => (
        <FaultBracket key={link.key} link={link} places={places} />
      ))}
    </g>
  );
}

function FaultBracket({ link, places }: { readonly link: LinkFacts; readonly places: MapPlaces }): ReactElement {
  const { spots, center, radius } = places;
  const xOf = (name: string): number => (spots.get(name) ?? center).x;
  const leftX = Math.min(xOf(link.a), xOf(link.b));
  const rightX = Math.max(xOf(link.a), xOf(link.b));

  // A bracket that spans other members is taller and wider, so that it doesn't overlap the shorter brackets below it.
  const isLong = [...spots.values()].some(({ x }) => x > leftX && x < rightX);
  const inset = isLong ? -8 : 8;
  const left = leftX + inset;
  const right = rightX - inset;
  const foot = center.y - radius - 1;
  const top = isLong ? Math.max(11, foot - 44) : foot - 13;

  // A one-way cut shows its direction.
  const cutTo = cutTowards(link);
  const isOneWayCut = cutTo !== null;
  const arrow = isOneWayCut && xOf(cutTo) === rightX ? ArrowRightToLine : ArrowLeftToLine;
  const icon = isOneWayCut ? arrow : faultIcons[link.sign ?? 'cut'];

  return (
    <g data-faulty-link={link.key}>
      <path d={`M${left} ${foot}L${left + 6} ${top}H${right - 6}L${right} ${foot}`} stroke="currentColor" />
      <g transform={`translate(${(left + right) / 2 - 6} ${top - 6})`}>
        <circle cx="6" cy="6" r="10" fill="var(--kl-canvas)" stroke="currentColor" />
        <Icon of={icon} size={12} />
      </g>
    </g>
  );
}
