/** A cluster has one version, and keeps out whoever is below it (rule D7). */
import { expect, test } from 'vitest';
import { oldestVersion, ownVersion, releaseOf } from '../base/cluster/cluster-version.ts';
import { version } from '../base/commands/version.ts';
import { warningTexts } from '../health/warnings/warning.ts';
import { CoreWorld } from './testing/core-world.ts';
import { ownVersionRanges } from './versions.ts';

/** A member of an earlier release accepts every version from 2 on. */
const at = (max: number) => ({
  versions: { ...ownVersionRanges, rpc: { min: max < ownVersion ? 2 : oldestVersion, max } },
  release: `release ${max}`,
});

function cluster(...versions: number[]) {
  const world = new CoreWorld();
  const boxes = versions.map((max, index) => world.start('abc'[index], at(max)));
  for (const { rpc } of boxes.slice(1)) expect(world.ask(boxes[0], { kind: 'add-member', rpc }).ok).toBe(true);
  world.runFor(5_000);
  const install = (box, max: number): void => {
    world.crash(box);
    Object.assign(box.overrides, at(max));
    world.start(box.name);
    world.runFor(60_000);
  };
  const add = (by, { rpc }) => world.ask(by, { kind: 'add-member', rpc }).error?.message ?? 'added';
  const releases = ({ up }) => up.members().map(({ record }) => `${record.api[0]} ${up.releaseOf(record)}`);
  return { world, boxes, install, add, releases: (box) => releases(box).sort() };
}

test('a release has a name for its own version', () => {
  expect(releaseOf(ownVersion).localeCompare(version.product, 'en', { numeric: true })).toBeLessThanOrEqual(0);
});

test('the version rises with the last upgrade, and a dead member holds it back', () => {
  const { world, boxes, install, releases } = cluster(11, 11, 11);
  const [a, b, c] = boxes;
  world.crash(c);
  for (const box of [a, b]) install(box, 12);
  expect([a.up.version(), releases(a)]).toEqual([11, ['a release 12', 'b release 12', 'c release 11']]);
  install(c, 12);
  expect(boxes.map(({ up }) => up.version())).toEqual([12, 12, 12]);
});

test('a member may go back while another one still has its release', () => {
  const { boxes, install, releases } = cluster(11, 11);
  const [a, b] = boxes;
  for (const max of [12, 11]) install(b, max);
  expect([releases(a), warningTexts(a.up.warnings()), warningTexts(b.up.versionMismatches())]).toEqual([
    ['a release 11', 'b release 11'],
    [],
    [],
  ]);
});

test('a member that goes back below the version is kept out, and only it is unhealthy', () => {
  const { boxes, install, releases } = cluster(12, 12, 12);
  const [a, b, c] = boxes;
  install(c, 11);
  expect([a.up.version(), warningTexts(a.up.versionMismatches()), warningTexts(b.up.versionMismatches())]).toEqual([
    12,
    [],
    [],
  ]);
  expect(warningTexts(a.up.warnings())).toEqual([
    expect.stringMatching(
      /^the member at c:9091 is too old, .* It runs 0.10.0 or 0.11.0, and this cluster needs 1.0.0 or later/,
    ),
  ]);
  expect(releases(a)).toContain('c 0.10.0 or 0.11.0');
  expect(warningTexts(c.up.versionMismatches())).toEqual([
    expect.stringContaining('this member speaks 11, the other one 12. Alerts may arrive twice; upgrade this member'),
    expect.anything(),
  ]);
  install(c, 12);
  expect([warningTexts(a.up.warnings()), warningTexts(c.up.versionMismatches()), releases(a)[2]]).toEqual([
    [],
    [],
    'c release 12',
  ]);
});

test('a member that starts beside one below the oldest version names it, until that one is upgraded', () => {
  const { boxes, install } = cluster(10, 10);
  const [a, b] = boxes;
  install(a, 12);
  expect(warningTexts(a.up.warnings())).toEqual([
    expect.stringMatching(/^the member at b:9091 is too old, .* It runs 0.9.0: upgrade to 0.11.0 first/),
  ]);
  install(b, 11);
  expect([a.up.version(), warningTexts(a.up.warnings()), warningTexts(b.up.versionMismatches())]).toEqual([11, [], []]);
});

test('a cluster that was stopped below the oldest version forms again', () => {
  const { world, boxes, install } = cluster(4, 4, 4);
  for (const box of boxes) world.crash(box);
  for (const box of boxes) install(box, 12);
  for (const { up } of boxes) expect([up.version(), up.members().length, up.warnings()]).toEqual([12, 3, []]);
});

test('a call that names no versions is refused', () => {
  const [a, b] = cluster(12, 11).boxes;
  expect(a.up.admit({ ...b.up.credentials(), versions: undefined }, null)).toEqual({
    kind: 'versions',
    service: 'rpc',
    ours: { min: 2, max: 5 },
    theirs: { min: 11, max: 12 },
  });
});

test('a cluster adds members of its version, and no older ones', () => {
  const { world, boxes, add } = cluster(12, 11);
  expect(add(boxes[0], world.start('d', at(10)))).toContain('It runs 0.9.0: upgrade to 0.11.0 first');
  expect(add(boxes[0], world.start('e', at(11)))).toBe('added');
});

test('a newcomer joins no cluster that works with a member below the oldest version', () => {
  const { world, boxes, add } = cluster(11, 10);
  expect(add(boxes[0], world.start('c', at(12)))).toContain('the member at b:9091 runs 0.9.0: upgrade to 0.11.0 first');
});

test('a dead member of an old release keeps no newcomer out of an upgraded cluster', () => {
  const { world, boxes, install, add } = cluster(10, 10);
  const [a, b] = boxes;
  world.crash(b);
  install(a, 12);
  expect(add(a, world.start('c', at(12)))).toBe('added');
});

function seekAsThird(clusterVersion: number, version: number) {
  const world = new CoreWorld();
  const seeking = { joinSecret: 'sesame', joinAddresses: ['a:9091', 'b:9091', 'c:9091'] };
  const [first] = ['a', 'b'].map((name) => world.start(name, { ...seeking, ...at(clusterVersion) }));
  world.runFor(20_000);
  const third = world.start('c', { ...seeking, ...at(version) });
  world.runFor(120_000);
  return [first.up, third.up];
}

test('a member that looks for a cluster that is too new for it is unhealthy', () => {
  const [first, third] = seekAsThird(12, 11);
  expect([first.members().length, warningTexts(first.versionMismatches())]).toEqual([2, []]);
  expect(warningTexts(third.versionMismatches())[0]).toMatch(
    /^cannot join the cluster at a:9091: .* Upgrade this member$/,
  );
});

test('a member that finds a cluster below the oldest version says how to upgrade it', () => {
  const [first, third] = seekAsThird(10, 12);
  expect(first.members()).toHaveLength(2);
  expect(warningTexts(third.warnings()).join()).toMatch(/a:9091 is too old, .* It runs 0.9.0: upgrade to 0.11.0 first/);
});
