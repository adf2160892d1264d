/**
 * The rules of dragging on the map: what a drag has reached so far, and the hint that says so. They have no side
 * effects.
 */
import { crosses, type Point } from '../../../state/layout/map-geometry.ts';
import type { LinkFacts } from '../../../state/selectors/links.ts';
import { counted, numberOf } from '../../../state/selectors/words.ts';

export type Drag =
  /** A stroke over the map. `crossed` has the keys of the links that it would cut. */
  | { readonly kind: 'across'; readonly from: Point; readonly to: Point; readonly crossed: readonly string[] }
  /** A link's handle, pulled along the link. `there` is from its first member to its second, and null is too short. */
  | { readonly kind: 'along'; readonly link: string; readonly towards: 'there' | 'back' | null }
  /** A member, pulled from its place. Once it `isFar`, it would be cut off. */
  | { readonly kind: 'member'; readonly name: string; readonly at: Point; readonly isFar: boolean };

/** What can be dragged, in map pixels. */
export interface DragTargets {
  /** Where each member is, by its name. */
  readonly spots: ReadonlyMap<string, Point>;
  readonly links: readonly LinkFacts[];
  readonly center: Point;
}

/** A shorter movement is a click. */
const shortestDragPx = 6;
/** How far a handle must be pulled to cut its link. */
const alongPx = 24;
/** How far a member must be pulled away from the centre to cut it off. */
const outwardPx = 60;

const distance = (a: Point, b: Point): number => Math.hypot(b.x - a.x, b.y - a.y);

/** Null while the movement is still a click. */
export function dragAcross({ links, spots }: DragTargets, from: Point, to: Point): Drag | null {
  if (distance(from, to) < shortestDragPx) return null;

  const crossedLinks = links.filter((link) => {
    const a = spots.get(link.a);
    const b = spots.get(link.b);
    return a !== undefined && b !== undefined && crosses(from, to, a, b);
  });

  return { kind: 'across', from, to, crossed: crossedLinks.map((link) => link.key) };
}

export function dragAlong({ spots }: DragTargets, link: LinkFacts, from: Point, to: Point): Drag {
  const undecided = { kind: 'along', link: link.key, towards: null } as const;
  const a = spots.get(link.a);
  const b = spots.get(link.b);
  if (a === undefined || b === undefined) return undecided;

  // Only the part of the movement that runs along the link counts.
  const dotProduct = (to.x - from.x) * (b.x - a.x) + (to.y - from.y) * (b.y - a.y);
  const pulledPx = dotProduct / (distance(a, b) || 1);
  if (Math.abs(pulledPx) < alongPx) return undecided;

  return { ...undecided, towards: pulledPx > 0 ? 'there' : 'back' };
}

/** Null while the movement is still a click, or if the member has gone. */
export function dragMember({ spots, center }: DragTargets, name: string, from: Point, to: Point): Drag | null {
  const home = spots.get(name);
  if (home === undefined || distance(from, to) < shortestDragPx) return null;

  const at = { x: home.x + to.x - from.x, y: home.y + to.y - from.y };
  const pulledOutPx = distance(center, at) - distance(center, home);
  return { kind: 'member', name, at, isFar: pulledOutPx > outwardPx };
}

/** Says what releasing the pointer would do, or how to go on. */
export function dragHint(drag: Drag, links: readonly LinkFacts[]): string {
  if (drag.kind === 'member') {
    return drag.isFar
      ? `Cut ${drag.name} off from the other members`
      : `Pull ${drag.name} outward for a network partition`;
  }

  if (drag.kind === 'along') {
    const link = links.find(({ key }) => key === drag.link);
    if (link === undefined || drag.towards === null) return 'Drag toward a member to cut the link in that direction';
    return `Cut towards ${numberOf(drag.towards === 'there' ? link.b : link.a)}`;
  }

  const first = links.find(({ key }) => key === drag.crossed[0]);
  if (first === undefined) return 'Drag across a link to cut it';
  if (drag.crossed.length === 1) return `Cut the link between ${numberOf(first.a)} and ${numberOf(first.b)}`;
  return `Cut ${counted(drag.crossed.length, 'link')} in both directions`;
}
