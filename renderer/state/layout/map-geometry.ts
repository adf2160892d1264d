/** Points, lines and areas on the map, in canvas pixels. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Spot extends Point {
  /** Unit vector pointing away from the centre of the map. */
  readonly out: Point;
  /** The direction from the member's ring to its label. The label also extends that way. Usually the same as `out`. */
  readonly text: Point;
}

/**
 * The horizontal space available to the members, from the data card (`left`) to the inbox card (`right`), and the size
 * of the whole canvas.
 */
export interface Frame {
  readonly left: number;
  readonly right: number;
  readonly width: number;
  readonly height: number;
}

/**
 * The style of the label next to a member's ring (the circle that represents it): the font size in px and the number of
 * lines. With 0 lines, the member is identified only by the number in its ring.
 */
export interface LabelLook {
  readonly size: 15 | 12 | 11;
  readonly lines: 0 | 1 | 2;
  /** Whether member names are bold. They are bold only when there are few members. */
  readonly isStrong: boolean;
  /** True if a line of text below a member's name would touch the next member's ring. */
  readonly isCrowded?: boolean;
  /** True if there is room for only one line above and below the rings, so a state stands beside its name. */
  readonly isLow?: boolean;
}

/** The map area for one side of a split cluster. */
export interface Area extends Point {
  readonly width: number;
  readonly height: number;
  /** Empty for the area of the members that are not running. */
  readonly side: readonly string[];
  /** Height of the area's two-line caption. 0 if there is no room for a caption. */
  readonly caption: number;
}

/** How the members are arranged. `column` and `blocks` are used when a cluster of three or more members is split. */
export type MapKind = 'triangle' | 'circle' | 'row' | 'rows' | 'column' | 'blocks';

export interface Layout {
  readonly kind: MapKind;
  readonly radius: number;
  readonly spots: ReadonlyMap<string, Spot>;
  readonly center: Point;
  readonly label: LabelLook;
  /** One map area for each side of a split cluster. Empty if the cluster is not split. */
  readonly areas: readonly Area[];
}

/** Half the distance between a link's two lanes: the parallel lines drawn for its two directions. */
const laneOffset = 3.5;
/** The gap between a member's ring and the end of a lane. */
const laneGap = 9;

/** A link is drawn as two parallel lines (lanes), one per direction. Returns the ends of the lane from `a` to `b`. */
export function laneBetween(a: Point, b: Point, radius: number): { readonly from: Point; readonly to: Point } {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [ux, uy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const [nx, ny] = [-uy * laneOffset, ux * laneOffset];
  const inset = radius + laneGap;
  return {
    from: { x: a.x + ux * inset + nx, y: a.y + uy * inset + ny },
    to: { x: b.x - ux * inset + nx, y: b.y - uy * inset + ny },
  };
}

export function midpoint(a: Point, b: Point): Point {
  return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
}

/** Whether two segments cross. The user cuts links by drawing a line across them. */
export function crosses(a: Point, b: Point, c: Point, d: Point): boolean {
  const side = (p: Point, q: Point, r: Point): number => (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
  return side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0;
}

/** The nearest candidate that lies roughly in the direction `towards`, or null. Used for arrow-key navigation. */
export function nearestTowards<T extends Point>(from: Point, towards: Point, candidates: readonly T[]): T | null {
  let best: T | null = null;
  let bestCost = Infinity;
  for (const candidate of candidates) {
    const [dx, dy] = [candidate.x - from.x, candidate.y - from.y];
    const along = dx * towards.x + dy * towards.y;
    const across = Math.abs(dx * towards.y - dy * towards.x);
    if (along <= 4 || across > along * 2.4) continue;
    const cost = along + across * 1.6;
    if (cost < bestCost) [best, bestCost] = [candidate, cost];
  }
  return best;
}
