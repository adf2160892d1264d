/**
 * The lines that show alerts going from their owners to the inbox. Their shape depends on the layout of the map. No
 * line passes behind another member.
 */
import type { Owner, OwnerRole } from '../selectors/deliveries.ts';
import type { Point, Spot } from './map-geometry.ts';
import type { MapPlaces } from './map-places.ts';
import { numberOf } from '../selectors/words.ts';

export interface DeliveryRoute {
  readonly key: string;
  readonly d: string;
  /** `inline`: the member has sent an alert by itself, without a topic. `refused`: the inbox fails for this owner. */
  readonly role: OwnerRole | 'inline' | 'refused';
  readonly isTakeover: boolean;
  /**
   * Whether the line has an arrowhead. Lines that end at the inbox have one. Lines from an owner to the topic in the
   * centre of the map do not.
   */
  readonly hasHead: boolean;
  /**
   * Whether this delivery line crosses links between members. If so, it is drawn with a blank margin on both sides, so
   * that it stands out against those links.
   */
  readonly clearsWay: boolean;
  readonly word: { readonly text: string; readonly at: Point } | null;
}

/**
 * The distance from the centre of an owner's ring on the map to the start of its delivery line. It is larger if the
 * owner is waiting or has taken over, so that the line does not touch the arc that is then drawn around the ring.
 */
function outside(owner: Owner, radius: number): number {
  const hasArc = owner.role === 'waits' || owner.tookOver !== null;
  return radius + (hasArc ? 14 : 10) + (radius > 50 ? 3 : 0);
}

const bend = 12;

/** `inlineSenders` are the members whose inline handlers have sent the latest alert. */
export function deliveryRoutes(
  places: MapPlaces,
  owners: readonly Owner[],
  inlineSenders: readonly string[] = [],
): readonly DeliveryRoute[] {
  return [...inlineSenders.flatMap((name) => inlineRoute(places, name)), ...ownerRoutes(places, owners)];
}

/** The distance between a member's inline line and its line as an owner. */
const inlineGap = 16;

/** An inline handler's line runs beside the line that the member would have as an owner. */
function inlineRoute(places: MapPlaces, name: string): readonly DeliveryRoute[] {
  const { kind, spots, radius, inbox, center } = places;
  const at = spots.get(name);
  if (at === undefined || kind === 'rows' || kind === 'blocks') return [];
  const out = radius + 14;
  const paths = {
    triangle: () => pathToInbox(places, at, out, inlineGap).d,
    column: () => pathToInbox(places, at, out, inlineGap).d,
    circle: () =>
      `M${at.x - at.out.x * out} ${at.y - at.out.y * out}L${center.x + inlineGap} ${center.y + inlineGap}H${inbox.x - 5}`,
    row: () => overRow(places, { x: at.x + inlineGap / 2, y: at.y - out + 6 }, inlineGap),
  };
  return [
    {
      key: `inline ${name}`,
      d: paths[kind](),
      role: 'inline',
      isTakeover: false,
      hasHead: true,
      clearsWay: false,
      word: null,
    },
  ];
}

function ownerRoutes(places: MapPlaces, owners: readonly Owner[]): readonly DeliveryRoute[] {
  switch (places.kind) {
    case 'triangle':
      return owners.flatMap((owner) =>
        fromRing(places, owner, owner.role === 'idle' || owners.some(isUp) ? restingWord(owner) : null),
      );
    case 'column':
      return fromPair(places, owners);
    case 'circle':
      return throughTopic(places, owners);
    case 'row':
      return overHeads(places, owners);
    case 'blocks':
      return fromAreas(places, owners);
    case 'rows':
      return [];
  }
}

function route(owner: Owner, d: string, word: DeliveryRoute['word'] = null): DeliveryRoute {
  const { name, tookOver, isRefused } = owner;
  const role = isRefused && isUp(owner) && owner.role !== 'idle' ? 'refused' : owner.role;
  const hasHead = role === 'delivers' || role === 'waits';
  return { key: name, d, role, isTakeover: tookOver !== null, hasHead, clearsWay: false, word };
}

function restingWord({ role, isRefused }: Owner): string | null {
  if (role === 'idle') return 'no handlers';
  if (isRefused && role !== 'silent') return 'refused';
  return role === 'standby' || role === 'silent' ? role : null;
}

/**
 * The line is straight if the member is level with the inbox. Otherwise it goes sideways, then up or down into the
 * inbox card. It starts `out` pixels from the ring's centre, and runs `aside` pixels beside the usual way.
 */
function pathToInbox(
  { radius, inbox, card, labelPx }: MapPlaces,
  at: Point,
  out: number,
  aside = 0,
): { readonly d: string; readonly from: Point; readonly isStraight: boolean } {
  const isStraight = Math.abs(at.y - inbox.y) < 29;
  const side = at.y > inbox.y && !isStraight ? 1 : -1;
  // If the member is only slightly below the inbox, start the line lower on the member's ring, so that it passes below
  // the neighbouring member's label.
  const dip = side === 1 ? Math.max(0, Math.min(0.6 * out, radius + labelPx - (at.y - inbox.y))) : 0;
  const down = dip + side * aside;
  const from = { x: at.x + Math.sqrt(Math.max(0, out * out - down * down)), y: at.y + down };
  if (isStraight) return { d: `M${from.x} ${from.y}H${inbox.x - 5}`, from, isStraight };
  const x = inbox.x + card.width / 2 + aside * 1.5;
  const end = inbox.y + side * (card.height / 2 + 9);
  // There may be no room to turn towards a tall card. The line then curves to the card's side.
  if (side * (from.y - end) < bend) {
    const y = inbox.y + side * Math.min(Math.abs(from.y - inbox.y), card.height / 2 - 2 * bend + aside);
    const middle = (from.x + inbox.x) / 2;
    return {
      d: `M${from.x} ${from.y}C${middle} ${from.y} ${middle} ${y} ${inbox.x - 20} ${y}H${inbox.x - 5}`,
      from,
      isStraight,
    };
  }
  return { d: `M${from.x} ${from.y}H${x - bend}Q${x} ${from.y} ${x} ${from.y - side * bend}V${end}`, from, isStraight };
}

function fromRing(places: MapPlaces, owner: Owner, text: string | null): readonly DeliveryRoute[] {
  const { spots, radius, inbox, areas } = places;
  const at = spots.get(owner.name);
  if (at === undefined) return [];
  const { d, from, isStraight } = pathToInbox(places, at, outside(owner, radius));
  if (text === null || (isStraight && text === 'standby')) return [route(owner, d)];
  const area = areas.find(({ side }) => side.includes(owner.name));
  const word = isStraight
    ? { x: ((area === undefined ? from.x : area.x + area.width) + inbox.x) / 2, y: at.y - 10 }
    : { x: (from.x + inbox.x) / 2 + 20, y: from.y + (at.y > inbox.y ? 19 : -9) };
  return [route(owner, d, { text, at: word })];
}

/**
 * During a split, the delivering owner's line is labelled "at once", because it delivers without waiting: each side
 * considers the other dead, and nobody waits for a dead owner (rule D18).
 */
const splitWord = ({ role }: Owner): string | null => (role === 'delivers' ? 'at once' : null);

const isUp = ({ role }: Owner): boolean => role !== 'silent';
const sends = ({ role }: Owner): boolean => role === 'delivers' || role === 'waits';

function fromPair(places: MapPlaces, owners: readonly Owner[]): readonly DeliveryRoute[] {
  return owners
    .filter((owner) => sends(owner) && (places.spots.get(owner.name)?.y ?? 0) >= places.inbox.y)
    .flatMap((owner) => fromRing(places, owner, splitWord(owner)));
}

/**
 * Routes the lines through the topic in the centre. Each owner has a line to the topic, and one line continues to the
 * inbox.
 */
function throughTopic({ spots, radius, center, inbox }: MapPlaces, owners: readonly Owner[]): readonly DeliveryRoute[] {
  const spokes = owners.flatMap((owner) => {
    const at = spots.get(owner.name);
    if (at === undefined) return [];
    const out = outside(owner, radius);
    const d = `M${at.x - at.out.x * out} ${at.y - at.out.y * out}L${center.x} ${center.y}`;
    return [{ ...route(owner, d), hasHead: false, clearsWay: true }];
  });
  const sender = owners.find(sends);
  if (sender === undefined) return spokes;
  const last = { ...route(sender, `M${center.x} ${center.y}H${inbox.x - 5}`), key: 'topic', clearsWay: true };
  return [...spokes.toSorted((a, b) => Number(a.role === 'delivers') - Number(b.role === 'delivers')), last];
}

/** A path that goes up, runs sideways above everything else, and drops into the inbox. */
function overhead(from: Point, rail: number, to: Point): string {
  const top = Math.min(bend, Math.max(2, from.y - rail));
  return (
    `M${from.x} ${from.y}V${rail + top}Q${from.x} ${rail} ${from.x + bend} ${rail}` +
    `H${to.x - bend}Q${to.x} ${rail} ${to.x} ${rail + bend}V${to.y}`
  );
}

function overRow({ radius, inbox, card, center }: MapPlaces, from: Point, aside = 0): string {
  const rail = Math.max(4, Math.min(center.y - radius - 28, inbox.y - card.height / 2 - 24) - aside / 2);
  return overhead(from, rail, { x: inbox.x + card.width / 2 + aside, y: inbox.y - card.height / 2 - 4 });
}

function overHeads(places: MapPlaces, owners: readonly Owner[]): readonly DeliveryRoute[] {
  const sender = owners.find(sends);
  const at = sender === undefined ? undefined : places.spots.get(sender.name);
  if (sender === undefined || at === undefined) return [];
  return [route(sender, overRow(places, { x: at.x, y: at.y - outside(sender, places.radius) + 4 }))];
}

function fromAreas({ areas, inbox, card }: MapPlaces, owners: readonly Owner[]): readonly DeliveryRoute[] {
  const top = Math.min(...areas.map((area) => area.y));
  return areas.flatMap((area, index) => {
    const owner = owners.find((each) => sends(each) && area.side.includes(each.name));
    if (owner === undefined) return [];
    if (index === areas.length - 1) return [route(owner, `M${area.x + area.width + 5} ${inbox.y}H${inbox.x - 5}`)];
    const rail = Math.max(4, top - 26 - 14 * (areas.length - 2 - index));
    const into = { x: inbox.x + card.width / 2 + 14 * (areas.length - 2 - index), y: inbox.y - card.height / 2 - 9 };
    const from = { x: area.x + area.width / 2, y: area.y - 5 };
    const text = `${numberOf(owner.name)} delivers ${splitWord(owner) ?? ''}`;
    const hasRoom = index === 0 && rail > 26;
    return [
      route(
        owner,
        overhead(from, rail, into),
        hasRoom ? { text, at: { x: (from.x + into.x) / 2 - 40, y: rail - 9 } } : null,
      ),
    ];
  });
}

/**
 * Where the fault icon for the link from `a` to `b` is drawn. It goes in the middle of the link, but is moved along the
 * link if that keeps it more than 26 px from the delivery lines in `avoid`.
 */
export function signPlace(a: Point, b: Point, avoid: readonly (readonly [Point, Point])[]): Point {
  const at = (part: number): Point => ({ x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part });
  const isFree = (point: Point): boolean => avoid.every(([from, to]) => distance(point, from, to) > 26);
  // A link across the circle runs along the owners' lines, and the topic's label would hide a sign in its middle.
  return at([0.5, 0.4, 0.6, 0.32, 0.68, 0.26, 0.74].find((part) => isFree(at(part))) ?? 0.26);
}

/** Distance from a point to a segment. */
function distance(point: Point, from: Point, to: Point): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const along = ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy || 1);
  const part = Math.max(0, Math.min(1, along));
  return Math.hypot(point.x - from.x - part * dx, point.y - from.y - part * dy);
}

/**
 * The line segments that a link's fault icon must not cover in the circle layout (see `signPlace`): from each owner to
 * the topic in the centre, and from there to the inbox.
 */
export function topicLines(
  { spots, center, inbox }: MapPlaces,
  owners: readonly Owner[],
): readonly (readonly [Point, Point])[] {
  const spokes = owners.flatMap(({ name }) => spots.get(name) ?? []).map((at: Spot) => [at, center] as const);
  return [...spokes, [{ x: center.x - 60, y: center.y }, inbox]];
}
