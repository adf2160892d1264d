import { describe, expect, test } from 'vitest';
import { memberName } from '../../../electron/contract/testing/states.ts';
import type { Owner, OwnerRole } from '../selectors/deliveries.ts';
import { deliveryRoutes, signPlace } from './delivery-routes.ts';
import type { Point, Spot } from './map-geometry.ts';
import { fitMap, placeMap, placeStage, type MapPlaces, type MapRoom } from './map-places.ts';
import { mapGroups, type Group } from './split-places.ts';

/**
 * Map sizes that occur in the real app: with and without the inspector and dock, in narrow or short app windows, and
 * with large text.
 */
const rooms: readonly (readonly [string, MapRoom])[] = [
  ['1440 × 900', { width: 887, height: 525 }],
  ['1440 × 900, inspector closed', { width: 1231, height: 525 }],
  ['1440 × 900, dock closed', { width: 887, height: 701 }],
  ['1280 × 800', { width: 727, height: 601 }],
  ['1024 × 700', { width: 971, height: 501 }],
  ['960 × 620', { width: 907, height: 421 }],
  ['1180 × 900', { width: 627, height: 525 }],
  ['1440 × 900, text 130 %', { width: 1055, height: 493 }],
  ['1024 × 700, text 130 %', { width: 735, height: 339 }],
  ['terminals open', { width: 1231, height: 180 }],
  ['terminals open in a low window', { width: 971, height: 124 }],
];
const counts = Array.from({ length: 20 }, (_, index) => index + 1);
const names = (count: number): readonly string[] => counts.slice(0, count).map(memberName);
const whole = (count: number): readonly Group[] => [{ side: names(count), members: names(count) }];

interface Box {
  readonly what: string;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

const grow = (part: number): number => Math.max(-1, Math.min(1, 1.6 * part));

/**
 * The bounding box of the label beside a member's ring, positioned as in map-labels.tsx and sized for the name `what`.
 */
function labelBox(what: string, spot: Spot, { radius, label }: MapPlaces): Box {
  const { x: ux, y: uy } = spot.text;
  const width = what.length * (label.size === 15 ? 7.7 : label.size === 12 ? 6.2 : 5.7);
  const height = label.lines === 1 ? (label.size === 11 ? 14 : 16) : label.size === 15 ? 38 : 32;
  const x = spot.x + ux * (radius + 8) + (grow(ux) * width) / 2;
  const y = spot.y + uy * (radius + 8) + (grow(uy) * height) / 2;
  return { what, left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 };
}

function ringBox(what: string, { x, y }: Point, radius: number): Box {
  return { what: `ring ${what}`, left: x - radius, right: x + radius, top: y - radius, bottom: y + radius };
}

function cardBox(what: string, { x, y }: Point, { width, height }: MapPlaces['card']): Box {
  return { what, left: x, right: x + width, top: y - height / 2, bottom: y + height / 2 };
}

/** Lists which rings, labels and cards touch each other. */
function overlaps(places: MapPlaces): readonly string[] {
  const { spots, radius, label, data, inbox, card } = places;
  const rings = [...spots].map(([name, spot]) => ({ name, spot }));
  const texts = label.lines === 0 ? [] : rings.map(({ name, spot }) => labelBox(name, spot, places));
  const cards = [...(data === null ? [] : [cardBox('data', data, card)]), cardBox('inbox', inbox, card)];
  const found: string[] = [];
  rings.forEach(({ name, spot }, index) => {
    for (const other of rings.slice(index + 1))
      if (Math.hypot(spot.x - other.spot.x, spot.y - other.spot.y) < 2 * radius + 4)
        found.push(`${name} on ${other.name}`);
    for (const box of [...cards, ...texts.filter((text) => text.what !== name)])
      if (reach(box, spot) < radius) found.push(`ring ${name} on ${box.what}`);
  });
  texts.forEach((text, index) => {
    for (const box of [...cards, ...texts.slice(index + 1)])
      if (text.left < box.right && box.left < text.right && text.top < box.bottom && box.top < text.bottom)
        found.push(`${text.what} on ${box.what}`);
  });
  return found;
}

function reach(box: Box, { x, y }: Point): number {
  return Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom));
}

function outside(places: MapPlaces, { width, height }: MapRoom): readonly string[] {
  const boxes = [...places.spots].flatMap(([name, spot]) => [
    ringBox(name, spot, places.radius),
    ...(places.label.lines === 0 ? [] : [labelBox(name, spot, places)]),
  ]);
  return boxes
    .filter((box) => box.left < 0 || box.right > width || box.top < 0 || box.bottom > height)
    .map((box) => box.what);
}

describe.each(rooms)('a canvas of %s', (_, size) => {
  const { room } = fitMap(size);

  test.each(counts)('%i members: nothing overlaps, nothing is cut off, and text has at least 11 px', (count) => {
    const places = placeMap(whole(count), room);
    expect([overlaps(places), outside(places, room)]).toEqual([[], []]);
    expect(places.spots.size).toBe(count);
    expect(places.label.size).toBeGreaterThanOrEqual(11);
  });
});

/**
 * The box for a member's name and its next-delivery text. That text is `delivers host-12 in 9.9 s`, or just `in 9.9 s`
 * on a crowded map.
 */
function newsBox(what: string, spot: Spot, { radius, label }: MapPlaces): Box {
  const [width, height] = label.isCrowded === true ? [92, 38] : [184, 48];
  const x = spot.x + spot.text.x * (radius + 8) + (grow(spot.text.x) * width) / 2;
  const y = spot.y + spot.text.y * (radius + 8) + (grow(spot.text.y) * height) / 2;
  return { what, left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 };
}

test.each(rooms.filter(([, { height }]) => height >= 400))(
  "on a canvas of %s an owner's countdown touches no other ring",
  (_, room) => {
    const covered = counts.slice(0, 7).flatMap((count) => {
      const places = placeMap(whole(count), room);
      if (places.label.size !== 15) return [];
      return [...places.spots].flatMap(([name, spot]) => {
        const box = newsBox(name, spot, places);
        const others = [...places.spots].filter(([other]) => other !== name);
        return others
          .filter(([, at]) => reach(box, at) < places.radius)
          .map(([other]) => `${name} of ${count} on ${other}`);
      });
    });
    expect(covered).toEqual([]);
  },
);

const owner = (name: string, rank: number, role: OwnerRole): Owner => ({
  name,
  rank,
  role,
  wait: null,
  tookOver: null,
});

/** A path's corners. Its curves are small, so their endpoints are a good enough approximation. */
function corners(d: string): readonly Point[] {
  const points: Point[] = [];
  for (const [, command = '', numbers = ''] of d.matchAll(/([MHVLQ])([^MHVLQ]*)/g)) {
    const values = numbers.trim().split(/[ ,]+/).map(Number);
    const last = points.at(-1) ?? { x: 0, y: 0 };
    const value = values.at(0) ?? 0;
    if (command === 'H') points.push({ x: value, y: last.y });
    else if (command === 'V') points.push({ x: last.x, y: value });
    else points.push({ x: values.at(-2) ?? 0, y: values.at(-1) ?? 0 });
  }
  return points;
}

/** The members whose rings are touched by the SVG path `d`. */
function touched(d: string, { spots, radius }: MapPlaces): readonly string[] {
  const way = corners(d);
  return [...spots].flatMap(([name, spot]) => {
    const near = way.slice(1).some((end, index) => {
      const start = way[index] ?? end;
      return Array.from({ length: 101 }, (_, step) => step / 100).some(
        (part) =>
          Math.hypot(start.x + (end.x - start.x) * part - spot.x, start.y + (end.y - start.y) * part - spot.y) <
          radius + 2,
      );
    });
    return near ? [name] : [];
  });
}

describe.each(rooms)('deliveries on a canvas of %s', (_, room) => {
  test.each(counts)('%i members: no delivery line passes another member, and one reaches the inbox', (count) => {
    const places = placeMap(whole(count), room);
    for (const sender of names(count)) {
      const standby = names(count).filter((name) => name !== sender)[0];
      const owners = [owner(sender, 0, 'delivers'), ...(standby === undefined ? [] : [owner(standby, 1, 'standby')])];
      const routes = deliveryRoutes(places, owners);
      expect(routes.flatMap(({ d }) => touched(d, places))).toEqual([]);
      expect(routes.filter((route) => route.hasHead)).toHaveLength(places.kind === 'rows' ? 0 : 1);
    }
  });
});

test.each(rooms)('in one row, on a canvas of %s, two lines of text fit below a ring', (_, room) => {
  const { kind, spots, radius } = placeMap(whole(3), room);
  const lowest = Math.max(...[...spots.values()].map(({ y }) => y + radius + 8 + 32));
  expect(kind === 'row' ? lowest : 0).toBeLessThanOrEqual(room.height);
});

test('on a circle, no member is ever between the topic and the inbox', () => {
  const inTheWay = counts.slice(3).flatMap((count) => {
    const { spots, center, radius } = placeMap(whole(count), { width: 887, height: 525 });
    return [...spots.values()].filter((spot) => spot.x > center.x && Math.abs(spot.y - center.y) <= radius);
  });
  expect(inTheWay).toEqual([]);
});

test('at 887 × 525 rings shrink only with more than five members', () => {
  const radius = (count: number): number => placeMap(whole(count), { width: 887, height: 525 }).radius;
  expect([3, 4, 5, 7, 12, 20].map(radius)).toEqual([44, 44, 44, 35, 32, 21]);
});

const splits: readonly (readonly [string, readonly (readonly number[])[]])[] = [
  ['1 3 | 2', [[1, 3], [2]]],
  ['1 2 | 3', [[1, 2], [3]]],
  ['1 | 2 | 3', [[1], [2], [3]]],
  [
    '1 2 | 3 4',
    [
      [1, 2],
      [3, 4],
    ],
  ],
  [
    '1 3 5 | 2 4',
    [
      [1, 3, 5],
      [2, 4],
    ],
  ],
  [
    '1 2 5 7 | 3 4 6',
    [
      [1, 2, 5, 7],
      [3, 4, 6],
    ],
  ],
  ['12 and 8', [counts.slice(0, 12), counts.slice(12)]],
];

describe.each(splits)('a split into %s', (_, groups) => {
  const sides = groups.map((group) => group.map(memberName));
  const members = sides
    .flat()
    .toSorted()
    .map((name) => ({ name }));

  test.each(rooms)('on a canvas of %s each side has its own area with its members in it', (_name, room) => {
    const places = placeMap(mapGroups(members, sides, { [memberName(2)]: 0, [memberName(1)]: 1 }), room);
    expect([overlaps(places), outside(places, room)]).toEqual([[], []]);
    for (const area of places.areas) {
      for (const [name, { x, y }] of places.spots) {
        const isInside = x > area.x && x < area.x + area.width && y > area.y && y < area.y + area.height;
        expect([name, isInside]).toEqual([name, area.side.includes(name)]);
      }
    }
    const sorted = places.areas.toSorted((a, b) => a.x - b.x);
    sorted.slice(1).forEach((area, index) => {
      const before = sorted[index];
      expect(area.x).toBeGreaterThan((before?.x ?? 0) + (before?.width ?? 0));
    });
  });
});

describe('kapacitor-1 has crashed, and the other two have lost each other', () => {
  const [one, two, three] = [memberName(1), memberName(2), memberName(3)];
  const groups = mapGroups(
    [one, two, three].map((name) => ({ name })),
    [[three], [two]],
    { [one]: 0, [three]: 1 },
  );

  test('it is drawn on neither side', () => {
    expect(groups).toEqual([
      { side: [three], members: [three] },
      { side: [two], members: [two] },
      { side: [], members: [one] },
    ]);
  });

  test('the remaining owner has a line to the inbox', () => {
    const owner = { name: three, rank: 1, role: 'delivers', wait: null, tookOver: null } as const;
    const places = placeMap(groups, { width: 887, height: 525 });
    expect(deliveryRoutes(places, [owner]).map(({ key }) => key)).toEqual([three]);
  });
});

test('at 1280 × 720, a split in three keeps large rings and names beside a card', () => {
  const sides = ['a', 'b', 'c'].map((name) => ({ side: [name], members: [name] }));
  const { radius, label, areas, inbox } = placeMap(sides, { width: 727, height: 470 });
  expect([radius, label.lines]).toEqual([32, 1]);
  expect(areas.every(({ x, width }) => x > 0 && x + width < inbox.x)).toBe(true);
});

describe('presenter mode', () => {
  test.each([
    [1440, 900, false, 820, 650],
    [1280, 720, false, 710, 578],
    [1024, 700, true, 555, 530],
    [960, 620, true, 520, 450],
  ])('%i × %i: nothing overlaps', (_width, _height, isSmall, width, height) => {
    for (const count of counts) {
      const places = placeStage(whole(count), { width, height }, isSmall);
      // `overlaps` always checks the data card, but presenter mode doesn't show one. Move its position off the map.
      const found = overlaps({ ...places, data: { x: -500, y: 0 } });
      expect([count, found]).toEqual([count, []]);
    }
  });
});

test('a sign is in the middle of its link unless a line of the topic passes there', () => {
  const [a, b] = [
    { x: 0, y: 0 },
    { x: 200, y: 0 },
  ];
  expect(signPlace(a, b, []).x).toBe(100);
  expect(
    signPlace(a, b, [
      [
        { x: 100, y: -50 },
        { x: 100, y: 50 },
      ],
    ]).x,
  ).toBe(64);
});

test.each([
  [3, 230, 'triangle'],
  [3, 296, 'triangle'],
  [5, 296, 'circle'],
  [7, 296, 'circle'],
])('%i members in a map of %i px form a %s', (count, height, kind) => {
  const members = Array.from({ length: count }, (_, index) => `kapacitor-${index + 1}`);
  expect(placeMap([{ members }], { width: 592, height }).kind).toBe(kind);
});
