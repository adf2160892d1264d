import { expect, test } from 'vitest';
import { differenceOf, withDifference, type Json } from './difference.ts';

/** A small seeded random generator, so that failures are reproducible. */
function drawer(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

function drawn(draw: (below: number) => number, depth: number): Json {
  const kind = draw(depth === 0 ? 4 : 7);
  if (kind === 0) return null;
  if (kind === 1) return draw(3);
  if (kind === 2) return `text ${draw(3)}`;
  if (kind === 3) return draw(2) === 0;
  if (kind < 6) return Array.from({ length: draw(5) }, () => drawn(draw, depth - 1));
  const names = ['key', 'name', 'since', 'views'].filter(() => draw(3) > 0);
  return Object.fromEntries(names.map((name) => [name, drawn(draw, depth - 1)]));
}

/** Randomly changes, moves, inserts and removes some parts of the value. */
function changed(draw: (below: number) => number, value: Json, depth: number): Json {
  if (depth === 0 || value === null || typeof value !== 'object') return draw(2) === 0 ? value : drawn(draw, depth);
  if (Array.isArray(value)) {
    const items = (value as readonly Json[]).flatMap((item) =>
      draw(5) === 0 ? [] : [draw(3) === 0 ? changed(draw, item, depth - 1) : item],
    );
    if (draw(3) === 0) items.splice(draw(items.length + 1), 0, drawn(draw, depth - 1));
    return draw(4) === 0 ? items.toReversed() : items;
  }
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, draw(3) === 0 ? changed(draw, item, depth - 1) : item]),
  );
}

test('applying the difference between two values to the first always gives the second', () => {
  for (let seed = 1; seed <= 3_000; seed++) {
    const draw = drawer(seed);
    const before = drawn(draw, 4);
    const after = changed(draw, before, 4);
    const difference = differenceOf(before, after);
    const written = difference === null ? null : JSON.parse(JSON.stringify(difference));
    expect(written === null ? before : withDifference(before, written), `seed ${seed}`).toEqual(after);
  }
});

test('the difference stays small when one item in a long list is added, one changed and one removed', () => {
  const alert = (key: number, steps: number) => ({
    key: `alert ${key}`,
    steps: Array.from({ length: steps }, (_, step) => String(step)),
  });
  const before = Array.from({ length: 1_000 }, (_, index) => alert(index, 3));
  const after = [alert(1_000, 1), ...before.slice(0, -1).with(7, alert(7, 4))];
  expect(differenceOf(before, after)).toEqual({
    items: [
      { new: alert(1_000, 1) },
      [0, 7],
      { at: 7, by: { keys: { steps: { items: [[0, 3], { new: '3' }] } } } },
      [8, 991],
    ],
  });
  expect(differenceOf(before, structuredClone(before))).toBeNull();
});
