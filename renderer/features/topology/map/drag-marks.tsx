/** What the map shows during a drag: the fault that releasing the pointer would cause. */
import type { ReactElement } from 'react';
import type { LinkFacts } from '../../../state/selectors/links.ts';
import { Kbd } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { dragHint, type Drag } from './drag-rules.ts';
import type { MapModel } from './use-map-model.ts';

/** Draws the stroke across the links, or the line from a dragged member back to its place. */
export function DragMarks({
  drag,
  model,
}: {
  readonly drag: Drag;
  readonly model: Pick<MapModel, 'spots' | 'places'>;
}): ReactElement | null {
  if (drag.kind === 'across') {
    return (
      <path
        d={`M${drag.from.x} ${drag.from.y}L${drag.to.x} ${drag.to.y}`}
        stroke="var(--kl-fault)"
        strokeWidth="1.6"
        strokeDasharray="3 4"
        strokeLinecap="round"
      />
    );
  }

  // A drag along a link is drawn by the link itself.
  if (drag.kind !== 'member') return null;

  const { radius } = model.places;
  const home = model.spots.get(drag.name);
  if (home === undefined) return null;

  return (
    <g pointerEvents="none">
      <circle cx={home.x} cy={home.y} r={radius} fill="none" stroke="var(--kl-line-3)" strokeDasharray="4 5" />
      <path
        d={`M${home.x} ${home.y}L${drag.at.x} ${drag.at.y}`}
        stroke="var(--kl-fault)"
        strokeWidth="1.4"
        strokeDasharray="2 3"
      />
      {drag.isFar && (
        <circle
          cx={drag.at.x}
          cy={drag.at.y}
          r={radius + 9}
          fill="var(--kl-fault-soft)"
          stroke="var(--kl-fault)"
          strokeWidth="2"
        />
      )}
    </g>
  );
}

/** Says what the drag will do, before the pointer is released. */
export function DragHint({ drag, links }: { readonly drag: Drag; readonly links: readonly LinkFacts[] }): ReactElement {
  return (
    <div
      role="status"
      className={classes(
        'pointer-events-none absolute bottom-10 left-5 flex h-8 items-center gap-3',
        'rounded-md bg-overlay px-3 whitespace-nowrap shadow-menu',
      )}
    >
      <span className="font-medium text-fault">{dragHint(drag, links)}</span>
      <span className="flex items-center gap-1.5 text-xs text-ink-3">
        <Kbd>Esc</Kbd> cancels
      </span>
    </div>
  );
}
