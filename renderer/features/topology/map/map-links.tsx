/** The links between the members on the map, with their clicks, menus and drag handles. */
import { useEffect, useState, type MouseEvent, type ReactElement } from 'react';
import { LinkLanes } from '../../../shared/map/link-lanes.tsx';
import { isHealthy, type LinkFacts } from '../../../state/selectors/links.ts';
import type { Drag } from './drag-rules.ts';
import type { OpenAtPointer } from './map-menu.tsx';
import type { MapDrag } from './use-map-drag.ts';
import type { MapModel } from './use-map-model.ts';

interface MapLinksProps {
  readonly model: Pick<MapModel, 'spots' | 'places' | 'members' | 'middleOf'>;
  readonly links: readonly LinkFacts[];
  readonly drag: MapDrag;
  /** The key of what is under the pointer: a member's name, or `link:` and a link's key. */
  readonly hovered: string | null;
  readonly isSelected: (link: LinkFacts) => boolean;
  readonly isTabStop: (key: string) => boolean;
  readonly onHover: (key: string | null) => void;
  readonly onMenu: OpenAtPointer;
  readonly onFocusKey?: (key: string) => void;
  /** Called when the user clicks a link anywhere but on its drag handle. */
  readonly onChoose: (link: LinkFacts, event: MouseEvent<SVGGElement>) => void;
  /** Whether to draw thick lines, so that an audience can see them. */
  readonly isLarge?: boolean;
}

/** A link's drag handle appears once the pointer has hovered over the link for this long. */
const hoverDelayMs = 80;

export function MapLinks(props: MapLinksProps): ReactElement {
  const {
    model,
    links,
    drag,
    hovered,
    isSelected,
    isTabStop,
    onHover,
    onMenu,
    onFocusKey,
    onChoose,
    isLarge = false,
  } = props;

  const longHovered = useDelayedHover(hovered);
  const { spots, places } = model;
  const isMany = model.members.length > 3;

  return (
    <>
      {links.map((link) => {
        const key = `link:${link.key}`;
        const item = { kind: 'link', a: link.a, b: link.b } as const;
        const isHovered = longHovered === key;

        return (
          <LinkLanes
            key={link.key}
            link={link}
            a={spots.get(link.a) ?? places.center}
            b={spots.get(link.b) ?? places.center}
            radius={places.radius}
            label={`Link ${link.a} to ${link.b}, ${link.words}`}
            isThick={isHovered || isLarge}
            hasGrip={isHovered && drag.active?.kind !== 'across'}
            isSelected={isSelected(link)}
            isThin={!isLarge && isMany && isHealthy(link)}
            middle={model.middleOf(link)}
            tabIndex={isTabStop(key) ? 0 : -1}
            draft={pendingCut(drag.active, link)}
            onClick={(event) => {
              if (drag.wasDragged()) return;
              const isOnGrip = event.target instanceof Element && event.target.closest('[data-grip]') !== null;
              if (isOnGrip) onMenu(item, event);
              else onChoose(link, event);
            }}
            onContextMenu={(event) => onMenu(item, event)}
            onGripDown={(event) => {
              if (event.button !== 0) return;
              event.stopPropagation();
              drag.beginAlong(link, event.clientX, event.clientY);
            }}
            onPointerEnter={() => onHover(key)}
            onPointerLeave={() => onHover(null)}
            onFocus={() => onFocusKey?.(key)}
          />
        );
      })}
    </>
  );
}

/** The directions of this link that would be cut if the drag ended now. */
function pendingCut(drag: Drag | null, link: LinkFacts): 'both' | 'there' | 'back' | null {
  if (drag === null) return null;
  if (drag.kind === 'across') return drag.crossed.includes(link.key) ? 'both' : null;
  if (drag.kind === 'along') return drag.link === link.key ? drag.towards : null;

  const endsAtMember = link.a === drag.name || link.b === drag.name;
  return drag.isFar && endsAtMember ? 'both' : null;
}

/**
 * Returns the key of the link under the pointer once the pointer has been on it for `hoverDelayMs`. Null until then.
 */
function useDelayedHover(key: string | null): string | null {
  const [settledKey, setSettledKey] = useState<string | null>(null);

  useEffect(() => {
    const timer = setTimeout(() => setSettledKey(key), key === null ? 0 : hoverDelayMs);
    return () => clearTimeout(timer);
  }, [key]);

  return settledKey === key ? key : null;
}
