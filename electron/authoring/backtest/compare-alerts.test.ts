import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareAlerts, longestWindow, type RaisedAlert } from './compare-alerts.ts';

const second = 1_000_000_000n;
const alert = (at: number, id: string, level: RaisedAlert['level']): RaisedAlert => ({
  id,
  level,
  timeNs: BigInt(at) * second,
});

test('says which alerts were gained, lost, moved, and which are the same', () => {
  const before = [
    alert(40, 'web-03', 'WARNING'),
    alert(45, 'web-03', 'CRITICAL'),
    alert(70, 'web-02', 'WARNING'),
    alert(105, 'web-03', 'OK'),
  ];
  const after = [
    alert(35, 'web-03', 'WARNING'),
    alert(40, 'web-03', 'CRITICAL'),
    alert(105, 'web-03', 'OK'),
    alert(120, 'web-05', 'CRITICAL'),
  ];
  const rows = compareAlerts(before, after, 10n * second);
  expect(rows.map(({ change, ...pair }) => [change, (pair.before ?? pair.after)?.id])).toEqual([
    ['moved', 'web-03'],
    ['moved', 'web-03'],
    ['lost', 'web-02'],
    ['same', 'web-03'],
    ['gained', 'web-05'],
  ]);
});

test('an alert is matched with the nearer of two candidates', () => {
  const [near, far] = [alert(12, 'a', 'OK'), alert(5, 'a', 'OK')];
  const rows = compareAlerts([alert(10, 'a', 'OK')], [far, near], 10n * second);
  expect(rows).toEqual([
    { change: 'gained', before: null, after: far },
    { change: 'moved', before: alert(10, 'a', 'OK'), after: near },
  ]);
});

const alerts = fc.array(
  fc
    .tuple(fc.nat(60), fc.constantFrom('a', 'b'), fc.constantFrom('OK', 'CRITICAL' as const))
    .map(([at, id, level]) => alert(at, id, level)),
  { maxLength: 12 },
);

test('each alert is in one row, and both directions find the same pairs', async () => {
  await fc.assert(
    fc.property(alerts, alerts, fc.nat(20), (before, after, seconds) => {
      const rows = compareAlerts(before, after, BigInt(seconds) * second);
      expect(new Set(rows.flatMap((row) => row.before ?? []))).toEqual(new Set(before));
      expect(rows.filter((row) => row.before !== null)).toHaveLength(before.length);
      expect(rows.filter((row) => row.after !== null)).toHaveLength(after.length);
      const paired = (all: readonly { readonly change: string }[]): number =>
        all.filter(({ change }) => change === 'same').length;
      expect(paired(compareAlerts(after, before, BigInt(seconds) * second))).toBe(paired(rows));
      expect(compareAlerts(before, before, 0n).every(({ change }) => change === 'same')).toBe(true);
    }),
  );
});

test('uses the longest window in either script, even if its length comes from a variable', () => {
  const of = (period: string): string =>
    `var length = ${period}\nstream|from()|window().period(length).every(5s)|alert()`;
  expect(longestWindow(of('30s'), of('1m'))).toBe(60n * second);
  expect(longestWindow('stream|from()|alert()')).toBe(10n * second);
});
