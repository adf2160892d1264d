/** The lines from the map’s data card to the members. */
import type { ReactElement } from 'react';
import type { Point } from '../../../state/layout/map-geometry.ts';
import { mapCard } from '../../../state/layout/map-places.ts';
import type { MemberFacts } from '../../../state/selectors/members.ts';
import { inWords } from '../../../state/selectors/words.ts';
import type { MapModel } from './use-map-model.ts';

/** `places.data` is where the data card is. It is null if the layout has no room for the card. */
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
function SingleFeeds({ model: { members, places, spots, isLost }, data }: FeedProps): ReactElement {
  const { radius } = places;
  const from = data.x + mapCard.width;

  const curveTo = ({ name }: MemberFacts): string => {
    const at = spots.get(name) ?? places.center;
    const end = at.x - radius - 14;
    const isLevel = Math.abs(at.y - data.y) < 2;
    if (isLevel) return `M${from} ${data.y}H${end}`;

    // The curves leave the card a little apart, each on the side of its member.
    const start = data.y + (at.y - data.y) * 0.11;

    const turn = (from + end) / 2;
    return `M${from} ${start}C${turn} ${start} ${turn} ${at.y} ${end} ${at.y}`;
  };

  return (
    <g aria-hidden="true" fill="none">
      {members.map((member) => {
        const isFlowing = member.isFed && !isLost;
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
            {hasDot && (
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
function SharedFeed({ model: { places, members, isLost }, data }: FeedProps): ReactElement | null {
  const { radius, areas, kind, spots } = places;
  const from = data.x + mapCard.width + 8;
  const left = Math.min(...[...spots.values()].map((spot) => spot.x)) - radius;
  const end = (areas[0]?.x ?? left) - 12;
  if (end - from < 14) return null;

  const isFlowing = !isLost && members.some((member) => member.isFed);

  // A member's label on its left side would lie where the arrow's words go. `text` is the label's
  // direction from its member, so an `x` of -1 is straight left.
  const hasLabelInTheWay = [...spots.values()].some((spot) => spot.text.x <= -0.99);
  const hasRoom = end - from > 76 && !hasLabelInTheWay;
  const hasWords = hasRoom && members.length > 1 && (kind === 'circle' || kind === 'row');

  return (
    <g aria-hidden="true">
      <path
        d={`M${from} ${data.y}H${end}`}
        stroke={isFlowing ? 'var(--kl-link)' : 'var(--kl-line-3)'}
        strokeWidth="1.5"
        {...(isFlowing ? { markerEnd: 'url(#map-arrow)' } : dots)}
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
