import { expect, test } from 'vitest';
import { ScriptNodes } from './editor/script-nodes.ts';
import { costWarnings, growthOf, heldPoints, withReading, type SeriesReading } from './task-costs.ts';

const readings = (counts: readonly number[]): readonly SeriesReading[] =>
  counts.reduce<readonly SeriesReading[]>(
    (all, count, index) => withReading(all, { atMs: index * 10_000, series: { window2: count } }),
    [],
  );

const aNode = (stats: Readonly<Record<string, number>>) => ({ name: 'window2', title: 'window', stats, passed: 0 });

test('a window whose series never stop growing is flagged', () => {
  const growth = growthOf(readings([10, 40, 70, 100, 130, 160, 190]), 'window2');
  expect(growth).toBe(180);
  expect(costWarnings({ node: aNode({ working_cardinality: 190 }), growth, held: null })).toEqual([
    expect.stringMatching(/^grows without bound: 190 series, 180 more each minute\./),
  ]);
});

test('a window that has seen all its hosts is not', () => {
  expect(growthOf(readings([0, 6, 6, 6, 6, 6, 6]), 'window2')).toBeNull();
  expect(growthOf(readings([0, 6]), 'window2')).toBeNull();
  expect(costWarnings({ node: aNode({ working_cardinality: 6 }), growth: null, held: 300 })).toEqual([]);
});

test('many series and large windows are flagged, but not one slow stretch', () => {
  const node = aNode({ working_cardinality: 12_000, avg_exec_time_ns: 2_000_000 });
  expect(costWarnings({ node, growth: null, held: 5_000_000 })).toEqual([
    expect.stringMatching(/^handles 12.000 series/),
    expect.stringMatching(/^keeps about 5.000.000 points/),
  ]);
});

test('estimates what a window keeps from its period and the points that arrive', () => {
  const script = new ScriptNodes('stream|from()|window().period(1h).every(1m)|log()', new Map());
  expect(heldPoints(script.get('window2'), 30)).toBe(108_000);
  expect(heldPoints(script.get('from1'), 30)).toBeNull();
});
