/**
 * Lays out members to fit the map's actual size. Only a very small map is scaled, along with its text. Up to three
 * members form a triangle that points at the inbox. Larger clusters form a circle, with a gap facing the inbox for
 * outgoing alerts. If there is no room for a circle, the members form rows. During a split, each side has its own area.
 */
import type { Frame, LabelLook, Layout, Point, Spot } from './map-geometry.ts';
import { placeSides, placeStageSides, sideMargin, type Group } from './split-places.ts';

export interface MapPlaces extends Layout {
  /** The left edge and vertical centre of the data and inbox cards. `data` is null if there is no room for it. */
  readonly data: Point | null;
  readonly inbox: Point;
  readonly card: { readonly width: number; readonly height: number };
  /** How far a member's label can reach below its ring. */
  readonly labelPx: number;
}

export interface MapRoom {
  readonly width: number;
  readonly height: number;
}

export const mapCard = { width: 128, height: 74 } as const;
const edge = { left: 20, right: 16 };
/** Space for the legend below the map. */
const foot = 40;
/** If the map is less than this many pixels high, rings shrink, and labels leave out "alive". */
const lowBelow = 400;
const lowLabel: LabelLook = { size: 12, lines: 1, isStrong: true, isLow: true };
/** The room for such a label, and for a countdown arc between it and its ring. */
const lowLabelPx = 34;
const ringLimits = { least: 20, most: 44 };

const above: Point = { x: 0, y: -1 };
const below: Point = { x: 0, y: 1 };
const spot = (x: number, y: number, out: Point): Spot => ({ x, y, out, text: out });

/** In less room than this, the members would overlap. */
const leastRoom: MapRoom = { width: 590, height: 190 };

/** A map with too little room is drawn smaller. Returns its zoom, and the room in which to lay it out. */
export function fitMap({ width, height }: MapRoom): { readonly zoom: number; readonly room: MapRoom } {
  const isHidden = width === 0 || height === 0;
  const zoom = isHidden ? 1 : Math.min(1, width / leastRoom.width, height / leastRoom.height);
  return { zoom, room: { width: width / zoom, height: height / zoom } };
}

/**
 * Lays out the map. If the network is split, `groups` has one entry per side, listing the members on that side.
 * Otherwise it has a single entry.
 */
export function placeMap(groups: readonly Group[], room: MapRoom): MapPlaces {
  const names = groups.flatMap((group) => group.members);
  const { width, height } = room;
  const frame: Frame = { left: edge.left + mapCard.width, right: width - edge.right - mapCard.width, width, height };
  const usual = groups.length > 1 ? placeSides(groups, frame) : placeTogether(names, frame);
  // The sides of a split take the data card's room if their rings would be small or have no names otherwise.
  const isCramped = usual.kind === 'blocks' && (usual.radius < 32 || usual.label.lines === 0);
  const wider = isCramped ? placeSides(groups, { ...frame, left: edge.left - sideMargin }) : usual;
  const isWider = wider.radius > usual.radius || wider.label.lines > usual.label.lines;
  const layout = isWider ? wider : usual;
  const { y } = layout.center;
  return {
    ...layout,
    data: isWider ? null : { x: edge.left, y },
    inbox: { x: frame.right, y },
    card: mapCard,
    labelPx: layout.label.isLow ? 48 : 68,
  };
}

/** Below this window width, presenter mode uses smaller rings and text. */
export const smallStageBelow = 1224;

/**
 * Lays out the map in presenter mode, to the right of the presentation text. With up to three members, each is drawn
 * large. Larger clusters are arranged in a circle, or side by side during a split. The inbox is on the right.
 */
export function placeStage(groups: readonly Group[], { width, height }: MapRoom, isSmall: boolean): MapPlaces {
  const names = groups
    .flatMap(({ members }) => members)
    .toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const card = isSmall || names.length > 3 ? { width: 196, height: 172 } : { width: 236, height: 200 };
  const inbox = { x: width - card.width, y: height / 2 };
  const frame: Frame = { left: 0, right: inbox.x - 24, width, height };
  const layout =
    names.length <= 3
      ? placeStageTriangle(names, frame, isSmall)
      : groups.length > 1
        ? placeStageSides(groups, { ...frame, right: inbox.x + 14 })
        : placeTogether(names, frame);
  return { ...layout, data: null, inbox: { ...inbox, y: layout.center.y }, card, labelPx: isSmall ? 88 : 104 };
}

/** With up to six members, names fit above and below the rings, so the circle can use the room that they would take. */
function placeWideCircle(names: readonly string[], frame: Frame): Layout | null {
  if (names.length > 6) return null;
  const spare = nameRoom[15] - 24;
  const wide = placeCircle(names, { ...frame, left: frame.left - spare, right: frame.right + spare });
  const [one, next] = wide?.spots.values() ?? [];
  if (wide === null || one === undefined || next === undefined) return null;
  // In a small circle, such a name would touch the next ring.
  if (Math.hypot(one.x - next.x, one.y - next.y) < 2 * wide.radius + 56) return null;
  const spots = [...wide.spots.values()].map((at) => ({ ...at, text: at.out.y < -0.1 ? above : below }));
  return { ...wide, spots: named(names, spots) };
}

function placeStageTriangle(names: readonly string[], { right, height }: Frame, isSmall: boolean): Layout {
  const radius = height < 430 ? 40 : isSmall || height < 620 ? 52 : 68;
  // Space above the upper member and below the lower one, for each member's name and current activity.
  const words = isSmall ? 82 : 92;
  const [top, bottom] = [words + radius, height - words - radius];
  const center = { x: right / 2, y: (top + bottom) / 2 };
  const x1 = radius + (isSmall ? 30 : 60);
  // The widest label, such as "delivers web-03 in 1.2 s", must fit between the lowest ring and the inbox.
  const x2 = right - (isSmall ? 84 : 112);
  const spots: readonly Spot[] =
    names.length === 1
      ? [spot((x1 + x2) / 2, center.y, below)]
      : [spot(x1, top, above), spot(x2, center.y, below), spot(x1, bottom, below)];
  return {
    kind: 'triangle',
    radius,
    spots: named(names, spots),
    center,
    label: { size: 15, lines: 2, isStrong: true },
    areas: [],
  };
}

function placeTogether(names: readonly string[], frame: Frame): Layout {
  if (frame.height < lowBelow) return placeCompactly(names, frame);
  if (names.length <= 3) return placeTriangle(names, frame);
  const [usual, wide] = [placeCircle(names, frame), placeWideCircle(names, frame)];
  return (wide !== null && wide.radius > (usual?.radius ?? 0) ? wide : usual) ?? placeRows(names, frame);
}

/** Lays out the members alone, for the card between a connection's data and its receivers. */
export function placeMemberCard(names: readonly string[], { width, height }: MapRoom): MapPlaces {
  const layout = placeCompactly(names, { left: 0, right: width, width, height });
  const { x, y } = layout.center;
  const pair = [spot(x, y - height / 4, above), spot(x, y + height / 4, below)];
  const spots = names.length === 2 ? named(names, pair) : layout.spots;

  return { ...layout, spots, data: null, inbox: { x: width, y }, card: mapCard, labelPx: lowLabelPx };
}

function placeCompactly(names: readonly string[], frame: Frame): Layout {
  if (names.length <= 3) return placeSmallTriangle(names, frame);
  return placeSmallCircle(names, frame) ?? placeRows(names, frame);
}

function placeSmallTriangle(names: readonly string[], { left, right, height }: Frame): Layout {
  const radius = Math.round(Math.min(34, Math.max(ringLimits.least, (height - 100) / 7)));
  const center = { x: (left + right) / 2, y: height / 2 };
  const halfHeight = Math.max(radius + 4, center.y - radius - lowLabelPx);
  const halfWidth = Math.min(Math.max(64, 0.75 * halfHeight), (right - left) / 2 - radius - 32);

  const corners = [
    spot(center.x - halfWidth, center.y - halfHeight, above),
    // This name is moved aside, because a link passes below the ring.
    { ...spot(center.x + halfWidth, center.y, below), text: { x: 0.1, y: 1 } },
    spot(center.x - halfWidth, center.y + halfHeight, below),
  ];
  const spots = names.length === 1 ? [spot(center.x, center.y, below)] : corners;
  return { kind: 'triangle', radius, spots: named(names, spots), center, label: lowLabel, areas: [] };
}

/** Half the width of the topic's label in the middle of a circle. */
const hubPx = 60;

/** Returns null if the rings would touch each other or the topic's label. Names are left out if they don't fit. */
function placeSmallCircle(names: readonly string[], { left, right, height }: Frame): Layout | null {
  const count = names.length;
  const radius = count <= 5 ? 24 : ringLimits.least;
  const center = { x: (left + right) / 2, y: height / 2 };
  const halfWidth = (right - left) / 2;
  const around = Math.min(center.y - lowLabelPx, halfWidth - 24) - radius;
  const pitch = 2 * around * Math.sin(Math.PI / count);
  if (around - radius < hubPx || pitch < 2 * radius + 8) return null;

  const fitsBeside = halfWidth - around - radius >= nameRoom[12];
  const spots = circleDirections(count).map((out): Spot => {
    const beside = out.x > -0.99 ? out : { x: -1, y: -0.4 };
    const upright = out.y < -0.1 ? above : below;
    return { x: center.x + around * out.x, y: center.y + around * out.y, out, text: fitsBeside ? beside : upright };
  });
  const label: LabelLook = { ...lowLabel, lines: fitsBeside || count <= 6 ? 1 : 0 };
  return { kind: 'circle', radius, spots: named(names, spots), center, label, areas: [] };
}

/** Member 1 is at the top or just left of it. No member is at 3 o'clock, so the path to the inbox stays clear. */
function circleDirections(count: number): readonly Point[] {
  const first = Math.ceil(count / 4 + 0.5);
  return Array.from({ length: count }, (_, index) => {
    const angle = (Math.PI / count) * (2 * (index - first) + 1);
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
}

function placeTriangle(names: readonly string[], { left, right, width, height }: Frame): Layout {
  const radius = ringLimits.most;
  const cy = (height - foot) / 2 + 6;
  // Above the top ring, there must be room for its name and for "took over".
  const h = Math.min(128, cy - radius - 72);
  const x2 = Math.min(Math.round(0.675 * width), right - 100);
  const x1 = Math.max(Math.min(Math.round(0.455 * width), x2 - 138), left + radius + 20);
  const spots: readonly Spot[] =
    names.length === 1
      ? [spot((x1 + x2) / 2, cy, below)]
      : [spot(x1, cy - h, above), spot(x2, cy, below), spot(x1, cy + h, below)];
  return {
    kind: 'triangle',
    radius,
    spots: named(names, spots),
    center: { x: (x1 + x2) / 2, y: cy },
    label: { size: 15, lines: 2, isStrong: true },
    areas: [],
  };
}

/**
 * The width of the widest name, `kapacitor-20`, at each font size. It includes the gap between the name and the data or
 * inbox card beside it.
 */
const nameRoom: Readonly<Record<LabelLook['size'], number>> = { 15: 108, 12: 88, 11: 82 };

/**
 * Lays out members in a circle. Returns null if the members' rings would touch each other, or their names would touch
 * the data or inbox card.
 */
function placeCircle(names: readonly string[], { left, right, height }: Frame): Layout | null {
  const count = names.length;
  const isFew = count < 8;
  const size = isFew ? 15 : count <= 12 ? 12 : 11;
  const center = { x: (left + right) / 2, y: (height - foot) / 2 + 2 };
  const tallest = center.y - (isFew ? 38 + 16 : 16 + 24);
  const outer = Math.min(tallest, (right - left) / 2 - nameRoom[size]);
  const half = Math.sin(Math.PI / count);
  const wanted = (outer * half) / (half + (isFew ? 1.9 : 1.4));
  const radius = Math.round(Math.max(ringLimits.least, Math.min(isFew ? ringLimits.most : 34, wanted)));
  const around = outer - radius;
  const pitch = 2 * around * half;
  if (pitch < 2 * radius + 8) return null;
  const hasRoomBelow = pitch > 2 * radius + 12 + (isFew ? 38 : 16);
  const spots = circleDirections(count).map((out): Spot => {
    // A name normally sits beside its ring, on the outside of the circle. The arrow for incoming data is in the way of
    // the leftmost member's name, so that name goes below the ring, or above the arrow if the next ring is too close.
    const text = out.x > -0.99 ? out : hasRoomBelow ? below : { x: -1, y: -0.4 };
    return { x: center.x + around * out.x, y: center.y + around * out.y, out, text };
  });
  return {
    kind: 'circle',
    radius,
    spots: named(names, spots),
    center,
    label: { size, lines: isFew ? 2 : 1, isStrong: isFew, isCrowded: count > 4 },
    areas: [],
  };
}

const perRow = 8;

/** Lays out members in one row with name labels, or in several rows without labels. Rings are as large as possible. */
function placeRows(names: readonly string[], { left, right, height }: Frame): Layout {
  const rows = Math.ceil(names.length / perRow);
  const columns = Math.ceil(names.length / rows);
  const gap = rows === 1 ? 34 : 24;
  const pitch = { x: (right - left - 2 * gap) / columns, y: Math.min(72, (height - 24) / rows) };
  const lines = rows > 1 || pitch.x < 74 ? 0 : 1;
  // Below each ring there must be room for a suspect's countdown arc, the name and one more line.
  const tallest = rows === 1 ? height / 2 - 50 : pitch.y / 2 - 4;
  const radius = Math.round(Math.max(12, Math.min(rows === 1 ? 36 : 26, pitch.x / 2 - 9, tallest)));
  const center = { x: (left + right) / 2, y: height / 2 };
  const spots = names.map((_, index): Spot => {
    const [column, row] = [index % columns, Math.floor(index / columns)];
    return spot(left + gap + pitch.x * (column + 0.5), center.y + pitch.y * (row - (rows - 1) / 2), below);
  });
  return {
    kind: rows === 1 ? 'row' : 'rows',
    radius,
    spots: named(names, spots),
    center,
    label: { size: 12, lines, isStrong: true },
    areas: [],
  };
}

function named(names: readonly string[], spots: readonly Spot[]): ReadonlyMap<string, Spot> {
  return new Map(names.flatMap((name, index) => (spots[index] === undefined ? [] : [[name, spots[index]] as const])));
}
