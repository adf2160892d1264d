/** The lines from the map’s data card to the members. */
import type { ReactElement } from 'react';
import type { Point } from '../../../state/layout/map-geometry.ts';
import { mapCard } from '../../../state/layout/map-places.ts';
import type { MemberFacts } from '../../../state/selectors/members.ts';
import { inWords } from '../../../state/selectors/words.ts';
import type { MapModel } from './use-map-model.ts';

export function FeedLines({ model }: { readonly model: MapModel }): ReactElement | null {
  // The card has no place if the layout has no room for it.
  const { data: card, kind } = model.places;
  if (card === null) return null;

  switch (kind) {
    case 'triangle':
    case 'column':
      return <SingleFeeds model={model} card={card} />;
    case 'rows':
      return null;
    default:
      return <SharedFeed model={model} card={card} />;
  }
}

interface FeedProps {
  readonly model: MapModel;
  /** The middle of the data card's left edge. */
  readonly card: Point;
}

/** The room that a line leaves before the member or the area at which it ends. */
const endGapPx = { curve: 14, arrow: 12 };
/** The least length of the shared arrow, without and with words above it. */
const leastArrowPx = { bare: 14, withWords: 76 };
/** The curves leave the card a little apart: each starts this share of the way towards its member's height. */
const fanOutShare = 0.11;

const dots = { strokeDasharray: '1.5 6', strokeLinecap: 'round' } as const;

/**
 * Draws a curve from the map's data source card to each member. Used for up to three members. A curve is dotted if its
 * member is not receiving data.
 */
function SingleFeeds({ model: { members, places, spots, isLost }, card }: FeedProps): ReactElement {
  const { radius } = places;
  const dotGapPx = places.kind === 'column' ? 22 : 42;
  const startX = card.x + mapCard.width;

  const curveTo = ({ name }: MemberFacts): string => {
    const at = spots.get(name) ?? places.center;
    const endX = at.x - radius - endGapPx.curve;
    const isLevel = Math.abs(at.y - card.y) < 2;
    if (isLevel) return `M${startX} ${card.y}H${endX}`;

    const startY = card.y + (at.y - card.y) * fanOutShare;
    const turnX = (startX + endX) / 2;
    return `M${startX} ${startY}C${turnX} ${startY} ${turnX} ${at.y} ${endX} ${at.y}`;
  };

  return (
    <g aria-hidden="true" fill="none">
      {members.map((member) => {
        const isFlowing = member.isFed && !isLost;

        // A dot on the line shows that data flows. The layout for a low map leaves it out.
        const hasDot = isFlowing && !places.label.isLow;
        const at = spots.get(member.name) ?? places.center;

        return (
          <g key={member.name}>
            <path
              d={curveTo(member)}
              stroke={isFlowing ? 'var(--kl-link-soft)' : 'var(--kl-line-3)'}
              strokeWidth="1.5"
              {...(isFlowing ? {} : dots)}
            />
            {hasDot && <circle cx={at.x - radius - dotGapPx} cy={at.y} r="2.2" fill="var(--kl-ink-3)" />}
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
function SharedFeed({ model: { places, members, isLost }, card }: FeedProps): ReactElement | null {
  const { radius, areas, kind, spots } = places;
  const startX = card.x + mapCard.width + 8;
  const left = Math.min(...[...spots.values()].map((spot) => spot.x)) - radius;
  const endX = (areas[0]?.x ?? left) - endGapPx.arrow;
  if (endX - startX < leastArrowPx.bare) return null;

  const isFlowing = !isLost && members.some((member) => member.isFed);

  // A member's label on its left side would lie where the arrow's words go. `text` is the label's
  // direction from its member, so an `x` of -1 is straight left.
  const hasLabelInTheWay = [...spots.values()].some((spot) => spot.text.x <= -0.99);
  const hasRoom = endX - startX > leastArrowPx.withWords && !hasLabelInTheWay;
  const hasWords = hasRoom && members.length > 1 && (kind === 'circle' || kind === 'row');

  return (
    <g aria-hidden="true">
      <path
        d={`M${startX} ${card.y}H${endX}`}
        stroke={isFlowing ? 'var(--kl-link)' : 'var(--kl-line-3)'}
        strokeWidth="1.5"
        {...(isFlowing ? { markerEnd: 'url(#map-arrow)' } : dots)}
      />
      {hasWords && members.every((member) => member.isFed) && (
        <text
          x={(startX + endX) / 2}
          y={card.y - 8}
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
