/** A cluster has one version, and keeps out whoever is below it (rule D7). */
import { expect, test } from 'vitest';
import { ownVersion, releaseOf } from '../base/cluster-version.ts';
import { version } from '../base/version.ts';
import { warningTexts } from '../health/warnings/warning.ts';
import { CoreWorld } from './testing/core-world.ts';
import { ownVersionRanges } from './versions.ts';

const at = (max: number) => ({ versions: { ...ownVersionRanges, rpc: { min: 2, max } }, release: `release ${max}` });
const needy = { neededVersion: ({ kind }) => (kind === 'new' ? { version: 5, what: 'the kind "new"' } : null) };
const create = {
  kind: 'change-handler',
  change: { kind: 'create', definition: { topic: 't', id: 'h', kind: 'new', options: null, match: '' } },
  owners: [],
};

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
  const { world, boxes, install, releases } = cluster(4, 4, 4);
  const [a, b, c] = boxes;
  world.crash(c);
  for (const box of [a, b]) install(box, 6);
  expect([a.up.version(), releases(a)]).toEqual([4, ['a release 6', 'b release 6', 'c 0.3.0']]);
  install(c, 6);
  expect(boxes.map(({ up }) => up.version())).toEqual([6, 6, 6]);
});

test('a member may go back while another one still has its release', () => {
  const { boxes, install, releases } = cluster(5, 5);
  const [a, b] = boxes;
  for (const max of [6, 5]) install(b, max);
  expect([releases(a), warningTexts(a.up.warnings()), warningTexts(b.up.versionMismatches())]).toEqual([
    ['a 0.4.0', 'b 0.4.0'],
    [],
    [],
  ]);
});

test('a member that goes back below the version is kept out, and only it is unhealthy', () => {
  const { boxes, install, releases } = cluster(6, 6, 6);
  const [a, b, c] = boxes;
  install(c, 5);
  expect([a.up.version(), warningTexts(a.up.versionMismatches()), warningTexts(b.up.versionMismatches())]).toEqual([
    6,
    [],
    [],
  ]);
  expect(warningTexts(a.up.warnings())).toEqual([
    expect.stringMatching(/^the member at c:9091 is too old, .* It runs 0.4.0, and this cluster needs 0.5.0 or later/),
  ]);
  expect(releases(a)).toContain('c 0.4.0');
  expect(warningTexts(c.up.versionMismatches())).toEqual([
    expect.stringContaining('this member speaks 5, the other one 6. Alerts may arrive twice; upgrade this member'),
    expect.anything(),
  ]);
  install(c, 6);
  expect([warningTexts(a.up.warnings()), warningTexts(c.up.versionMismatches()), releases(a)[2]]).toEqual([
    [],
    [],
    'c release 6',
  ]);
});

test('a call that names no versions is refused once every member names them', () => {
  const { boxes, install } = cluster(6, 5);
  const [a, b] = boxes;
  const admit = () => a.up.admit({ ...b.up.credentials(), versions: undefined }, null);
  expect(admit()).toBeNull();
  install(b, 6);
  expect(admit()).toEqual({ kind: 'versions', service: 'rpc', ours: { min: 2, max: 5 }, theirs: { min: 6, max: 6 } });
});

test('a cluster adds members of its version, and no older ones', () => {
  const { world, boxes, add } = cluster(6, 5);
  expect(add(boxes[0], world.start('d', at(4)))).toContain('It runs 0.3.0, and this cluster needs 0.4.0 or later');
  expect(add(boxes[0], world.start('e', at(5)))).toBe('added');
});

test.for(['adder', 'newcomer'])("no join brings the %s's handler to a member that doesn't know it", (who) => {
  const world = new CoreWorld();
  const [newer, older] = [world.start('a', { ...at(6), ...needy }), world.start('b', at(4))];
  expect(world.ask(newer, create).ok).toBe(true);
  const [by, { rpc }] = who === 'adder' ? [newer, older] : [older, newer];
  expect(world.ask(by, { kind: 'add-member', rpc }).error?.message).toContain(
    `the handler h of topic t uses the kind "new", which 0.3.0 doesn't know: upgrade all members first`,
  );
});

test('a newcomer that shares the handlers in its scripts is not added to an older cluster', () => {
  const world = new CoreWorld();
  const [{ rpc }, older] = [world.start('a', { ...at(8), sharesScripts: () => true }), world.start('b', at(7))];
  expect(world.ask(older, { kind: 'add-member', rpc }).error?.message).toContain(
    "share-script-handlers, which 0.6.0 doesn't know",
  );
});

test('a member that looks for a cluster that is too new for it is unhealthy', () => {
  const world = new CoreWorld();
  const seeking = { joinSecret: 'sesame', joinAddresses: ['a:9091', 'b:9091', 'c:9091'] };
  const [a] = ['a', 'b'].map((name) => world.start(name, { ...seeking, ...at(7) }));
  world.runFor(20_000);
  const c = world.start('c', { ...seeking, ...at(6) });
  world.runFor(20_000);
  expect([a.up.members().length, warningTexts(a.up.versionMismatches())]).toEqual([2, []]);
  expect(warningTexts(c.up.versionMismatches())[0]).toMatch(
    /^cannot join the cluster at a:9091: .* Upgrade this member$/,
  );
});
