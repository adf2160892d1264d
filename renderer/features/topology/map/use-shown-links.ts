/** Chooses the links that the map draws. */
import { useCallback } from 'react';
import { useSession } from '../../../shared/app/session.ts';
import type { LinkFacts } from '../../../state/selectors/links.ts';
import type { MapModel } from './use-map-model.ts';

interface ShownLinks {
  readonly links: readonly LinkFacts[];
  /** The hovered member, or else the selected one. While a link is hovered, it is that link's key instead. */
  readonly highlighted: string | null;
  readonly isSelected: (link: LinkFacts) => boolean;
}

/**
 * With up to three members, all links are shown. Larger clusters show only links with something to report, plus the
 * hovered member's links. `hovered` is a member's name, or `link:KEY` for a link.
 */
export function useShownLinks({ members, links, places }: MapModel, hovered: string | null): ShownLinks {
  const selection = useSession((state) => state.selection);
  const selectedMember = selection.kind === 'member' ? selection.name : null;
  const highlighted = hovered ?? selectedMember;

  const isSelected = useCallback(
    (link: LinkFacts): boolean => selection.kind === 'link' && selection.a === link.a && selection.b === link.b,
    [selection],
  );

  // Only some layouts have room to draw the links. In a split cluster, links would overlap the areas drawn around the
  // groups of members. In the row layout, a link would pass behind the members between its two ends.
  const hasRoomForLinks = places.kind === 'triangle' || places.kind === 'column' || places.kind === 'circle';
  if (!hasRoomForLinks)
    return { links: links.filter((link) => isSelected(link) || needsFaultLine(link, places)), highlighted, isSelected };
  if (members.length <= 3) return { links, highlighted, isSelected };

  const isHovered = (link: LinkFacts): boolean => `link:${link.key}` === hovered;
  const shownLinks = links.filter(
    (link) => hasTrouble(link) || isSelected(link) || isHovered(link) || isProbedLinkOf(highlighted, link),
  );
  return { links: shownLinks, highlighted, isSelected };
}

/** Whether only a line can show the link's fault. A single row has brackets, and the areas of a split show their own cuts. */
export function needsFaultLine({ a, b, hasFault }: LinkFacts, { kind, areas }: MapModel['places']): boolean {
  if (!hasFault || kind === 'row') return false;
  return kind !== 'blocks' || areas.some(({ side }) => side.includes(a) && side.includes(b));
}

function hasTrouble({ hasFault, there, back }: LinkFacts): boolean {
  return hasFault || there.isUnanswered || back.isUnanswered;
}

/** Whether the link ends at this member, and is probed in at least one direction. */
function isProbedLinkOf(member: string | null, { a, b, there, back }: LinkFacts): boolean {
  return (a === member || b === member) && (there.state !== 'down' || back.state !== 'down');
}
