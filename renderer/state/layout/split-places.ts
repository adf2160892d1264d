/**
 * The map's layout when the cluster has split. Each side gets its own area, largest first. A caption above the members'
 * rings says which members keep running and which members they consider dead. In a cluster of three, the rings stay as
 * close as possible to their usual positions.
 */
import { present } from '../../../member/base/errors/assert.ts';
import type { Area, Frame, Layout, Point, Spot } from './map-geometry.ts';

export interface Group {
  /** The members on this side of the split, which can see each other. Empty for the members that are not running. */
  readonly side: readonly string[];
  /** The members drawn in this area, in order. */
  readonly members: readonly string[];
}

/**
 * Returns the groups of members to draw together, one per side of the split, largest first. Members that are not running
 * are on no side, so they form a last group.
 */
export function mapGroups(
  members: readonly { readonly name: string }[],
  sides: readonly (readonly string[])[],
  ranks: Readonly<Record<string, number>>,
): readonly Group[] {
  const names = members.map((member) => member.name);
  if (sides.length < 2) return [{ side: names, members: names }];
  const down = names.filter((name) => !sides.some((side) => side.includes(name)));
  // With three members, each side's first-ranked owner is drawn at the bottom, where nothing blocks its line to the inbox.
  const rankOf = (name: string): number => (names.length > 3 ? 0 : -(ranks[name] ?? names.length));
  const groups = sides.map((side) => ({ side, members: side.toSorted((a, b) => rankOf(a) - rankOf(b)) }));
  return down.length === 0 ? groups : [...groups, { side: [], members: down }];
}

const above: Point = { x: 0, y: -1 };
const below: Point = { x: 0, y: 1 };
const caption = 52;
/** Space for the legend below the map. */
const foot = 40;

/** The sides on a slide. Their rings are large enough to show the owners' ranks, if there is room for that. */
export function placeStageSides(groups: readonly Group[], frame: Frame): Layout {
  const large = (look: Omit<Fit, 'radius' | 'rows'>): readonly Fit[] =>
    [40, 36, 32].flatMap((radius) => [3, 2, 4].map((rows) => ({ ...look, radius, rows })));
  const look = { gap: 36, hasNames: true, caption, isLarge: true };
  const fits = [
    ...large({ ...look, least: 190 }),
    ...large({ ...look, least: 124 }),
    ...large({ ...look, hasNames: false, least: 0, caption: 0 }),
  ];
  return placeBlocks(groups, { ...frame, left: frame.left - sideMargin }, [...fits, ...fitsFor(false)]);
}

export function placeSides(groups: readonly Group[], frame: Frame): Layout {
  const [first, second, ...more] = groups;
  const isPair = first?.members.length === 2 && second?.members.length === 1 && more.length === 0;
  if (first !== undefined && second !== undefined && isPair && frame.height >= 460 && frame.width >= 700)
    return placePair(first, second, frame);
  return placeBlocks(groups, frame);
}

/**
 * Lays out a cluster of three that has split two against one. The pair is drawn one above the other. The member that is
 * cut off is beside them, next to the inbox.
 */
function placePair(pair: Group, alone: Group, { width, height }: Frame): Layout {
  const radius = 44;
  const cy = (height - foot) / 2 + 27;
  const h = Math.min(118, cy - 160);
  const [x1, x2, half] = [Math.round(0.423 * width), Math.round(0.68 * width), 88];
  const area = (x: number, top: number, bottom: number, { side }: Group): Area => ({
    x: x - half,
    y: top,
    width: 2 * half,
    height: bottom - top,
    side,
    caption,
  });
  const overhead = radius + 106;
  const [top = '', bottom = ''] = pair.members;
  return {
    kind: 'column',
    radius,
    spots: new Map<string, Spot>([
      [top, { x: x1, y: cy - h, out: above, text: above }],
      [bottom, { x: x1, y: cy + h, out: below, text: below }],
      [alone.members[0] ?? '', { x: x2, y: cy, out: above, text: above }],
    ]),
    center: { x: (x1 + x2) / 2, y: cy },
    label: { size: 15, lines: 2, isStrong: true },
    areas: [area(x1, cy - h - overhead, cy + h + radius + 58, pair), area(x2, cy - overhead, cy + radius + 16, alone)],
  };
}

/** How large the rings are, and how much text fits. */
interface Fit {
  readonly radius: number;
  readonly rows: number;
  readonly gap: number;
  readonly hasNames: boolean;
  /** True if the names are large enough for an audience. */
  readonly isLarge?: boolean;
  /** The minimum width that an area needs to fit its caption. */
  readonly least: number;
  readonly caption: number;
}

interface Box {
  readonly group: Group;
  readonly columns: number;
  readonly width: number;
  readonly height: number;
}

const roomy = { gap: 56, hasNames: true, least: 178, caption } as const;
const tight = { gap: 36, hasNames: true, least: 116, caption } as const;
const bare = { gap: 28, hasNames: false, least: 116, caption } as const;

/**
 * The layouts to try, in order of preference: full text, then shorter captions, then without member names, then without
 * captions too. One row of rings is preferred if the map is short (`isLow`), and two rows otherwise.
 */
function fitsFor(isLow: boolean): readonly Fit[] {
  const rows = isLow ? [1, 2, 3, 4, 5] : [2, 3, 1, 4, 5];
  const each = (look: Omit<Fit, 'radius' | 'rows'>, radii: readonly number[]): readonly Fit[] =>
    radii.flatMap((radius) => rows.map((count) => ({ ...look, radius, rows: count })));
  return [
    ...each(roomy, [32, 28, 24, 20]),
    ...each(tight, [32, 28, 24, 20]),
    ...each(bare, [24, 20, 16, 12]),
    ...each({ ...bare, caption: 0, least: 0 }, [20, 16, 12, 10]),
  ];
}

/**
 * The space needed for one member: its ring, the outer ring shown if it delivers alerts, and its name if names are
 * shown.
 */
function cellOf({ radius, hasNames, isLarge }: Fit): { readonly width: number; readonly height: number } {
  if (hasNames && isLarge === true) return { width: 112, height: 2 * radius + 60 };
  if (hasNames) return { width: Math.max(78, 2 * radius + 34), height: 2 * radius + 42 };
  const side = 2 * radius + Math.min(16, radius);
  return { width: side, height: side };
}

function boxesOf(groups: readonly Group[], fit: Fit): readonly Box[] {
  const cell = cellOf(fit);
  return groups.map((group) => {
    const columns = Math.ceil(group.members.length / fit.rows);
    const rows = Math.ceil(group.members.length / columns);
    return {
      group,
      columns,
      width: Math.max(columns * cell.width + 16, fit.least),
      height: fit.caption + 16 + rows * cell.height,
    };
  });
}

const widthOf = (boxes: readonly Box[], gap: number): number =>
  boxes.reduce((sum, box) => sum + box.width, gap * (boxes.length - 1));

/** The horizontal gap between the areas that show the split cluster and the cards beside them, such as the inbox. */
export const sideMargin = 44;

function placeBlocks(groups: readonly Group[], frame: Frame, fits = fitsFor(frame.height < 400)): Layout {
  const isLow = frame.height < 400;
  const room = { width: frame.right - frame.left - 2 * sideMargin, height: frame.height - (isLow ? 8 : foot) };
  const rails = 14 * (groups.length - 1);
  const headroomOf = (fit: Fit): number => rails + (fit.hasNames ? 26 : 12);
  const fit =
    fits.find((each) => {
      const boxes = boxesOf(groups, each);
      const tallest = Math.max(...boxes.map((box) => box.height));
      return widthOf(boxes, each.gap) <= room.width && tallest + headroomOf(each) + 8 <= room.height;
    }) ?? present(fits.at(-1), 'there is always a smallest fit');
  const boxes = boxesOf(groups, fit);
  const center = { x: (frame.left + frame.right) / 2, y: (room.height + headroomOf(fit)) / 2 };
  const spots = new Map<string, Spot>();
  const areas: Area[] = [];
  let x = center.x - widthOf(boxes, fit.gap) / 2;
  for (const box of boxes) {
    const area = { x, y: center.y - box.height / 2, width: box.width, height: box.height };
    areas.push({ ...area, side: box.group.side, caption: fit.caption });
    fillBox(box, area, fit, spots);
    x += box.width + fit.gap;
  }
  return {
    kind: 'blocks',
    radius: fit.radius,
    spots,
    center,
    label: { size: fit.isLarge === true ? 15 : 12, lines: fit.hasNames ? 1 : 0, isStrong: true, isCrowded: true },
    areas,
  };
}

/** Places the rings in rows. An incomplete last row is centred. */
function fillBox({ group, columns, width }: Box, area: Point, fit: Fit, spots: Map<string, Spot>): void {
  const cell = cellOf(fit);
  group.members.forEach((name, index) => {
    const [column, row] = [index % columns, Math.floor(index / columns)];
    const inRow = Math.min(columns, group.members.length - row * columns);
    spots.set(name, {
      x: area.x + width / 2 + (column - (inRow - 1) / 2) * cell.width,
      y: area.y + fit.caption + 16 + fit.radius + row * cell.height,
      out: below,
      text: below,
    });
  });
}
