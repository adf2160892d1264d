/** A network partition on the map: an area around each side, and a dotted line between them. */
import { Unlink } from 'lucide-react';
import type { ReactElement } from 'react';
import { useHost } from '../../../shared/app/lab-context.tsx';
import type { Area } from '../../../state/layout/map-geometry.ts';
import { sideCaption } from '../../../state/selectors/member-words.ts';
import { listed } from '../../../state/selectors/words.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { MapModel } from './use-map-model.ts';

type SidesModel = Pick<MapModel, 'places' | 'links'>;

/** In the column layout, the dividing line ends this far above the bottom of the areas. */
const columnLineInsetPx = 128;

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

  // An area's `side` lists its members. The members that don't run have an area too, whose `side` is empty. No line
  // divides it from the others.
  const sides = areas.filter(({ side }) => side.length > 0);

  return (
    <>
      {areas.map((area) => (
        <SideArea key={area.side.join()} area={area} isLarge={isLarge} />
      ))}
      {sides.map((right, index) => {
        const left = sides[index - 1];
        return left && <DividingLine key={right.side.join()} left={left} right={right} model={model} />;
      })}
    </>
  );
}

function SideArea({ area, isLarge }: { readonly area: Area; readonly isLarge: boolean }): ReactElement {
  const { x, y, width, height, side, caption: captionHeight } = area;
  const middleX = x + width / 2;
  const host = useHost((state) => state);

  // The caption names the side, and says what its members believe. It is shortened to fit the area.
  const letterPx = isLarge ? 7.6 : 6;
  const mostLetters = Math.floor((width - 12) / letterPx);
  const [title, belief] = sideCaption(host, side, mostLetters);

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
      {captionHeight > 0 && (
        <g textAnchor="middle">
          <path d={`M${x} ${y + captionHeight + 0.5}h${width}`} stroke="var(--kl-line-2)" />
          <text x={middleX} y={y + 23} fontSize={isLarge ? 16 : 13} fontWeight="600" fill="var(--kl-ink-1)">
            {title}
          </text>
          <text x={middleX} y={y + (isLarge ? 43 : 40)} fontSize={isLarge ? 14 : 12} fill="var(--kl-ink-2)">
            {belief}
          </text>
        </g>
      )}
    </g>
  );
}

function DividingLine({
  left,
  right,
  model,
}: {
  readonly left: Area;
  readonly right: Area;
  readonly model: SidesModel;
}): ReactElement {
  const isColumn = model.places.kind === 'column';
  const x = (left.x + left.width + right.x) / 2;
  const top = Math.min(left.y, right.y);
  const bottom = Math.max(left.y + left.height, right.y + right.height);
  const middleY = model.places.center.y;

  // A partition that the user has caused has the colour of faults.
  const isInjected = model.links.some((link) => link.hasFault);
  const ink = isInjected ? 'var(--kl-fault)' : 'var(--kl-suspect-fill)';

  // The line between the sides has a gap in the middle for a fault icon. The column layout, for three members,
  // leaves out the gap and the icon, because each link has its own icon.
  const path = isColumn
    ? `M${x} ${right.y + 4}V${bottom - columnLineInsetPx}`
    : `M${x} ${top + 10}V${middleY - 18}M${x} ${middleY + 18}V${bottom - 10}`;

  return (
    <g aria-hidden="true" style={{ color: ink }}>
      <path d={path} stroke="currentColor" strokeWidth="1.8" strokeDasharray="2 6" strokeLinecap="round" />
      {!isColumn && (
        <g transform={`translate(${x} ${middleY})`}>
          <circle r="13" fill="var(--kl-canvas)" stroke="currentColor" strokeWidth="1.6" />
          <g transform="translate(-7 -7)">
            <Icon of={Unlink} size={14} />
          </g>
        </g>
      )}
    </g>
  );
}
