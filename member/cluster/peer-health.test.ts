import { expect, test } from 'vitest';
import { warningTexts } from '../health/warnings/warning.ts';
import { CoreWorld, type CoreBox, type CoreOverrides } from './testing/core-world.ts';

function pair(overrides: CoreOverrides = {}): { world: CoreWorld; a: CoreBox; b: CoreBox } {
  const world = new CoreWorld();
  const [a, b] = [world.start('a'), world.start('b', overrides)];
  expect(world.ask(a, { kind: 'add-member', rpc: b.rpc }).ok).toBe(true);
  world.runFor(60_000);
  return { world, a, b };
}

const told = (box: CoreBox): readonly string[] =>
  box.observations.flatMap(({ kind }) => (kind.startsWith('health-') ? [kind] : []));

test('warns about a member that gossip sees but that does not answer calls, until it answers', () => {
  const { world, a, b } = pair();
  expect([warningTexts(a.up.warnings()), warningTexts(b.up.warnings())]).toEqual([[], []]);
  world.fate = (from) => (from === a ? 'lose-request' : 'deliver');
  world.runFor(60_000);
  expect(warningTexts(a.up.warnings())).toEqual([
    expect.stringContaining("the RPC service at b:9091 can't be reached from here"),
  ]);
  expect(b.up.warnings()).toEqual([]);
  world.fate = () => 'deliver';
  world.runFor(30_000);
  expect(a.up.warnings()).toEqual([]);
  expect(told(a)).toEqual(['health-warning', 'health-restored']);
});

test('does not warn about a dead member, because its status already shows that', () => {
  const { world, a, b } = pair();
  world.crash(b);
  world.runFor(60_000);
  expect([warningTexts(a.up.warnings()), told(a)]).toEqual([[], []]);
});

test('does not warn about a member that has just come back and is not answering yet', () => {
  const { world, a, b } = pair();
  // Make a call from member a to member b fail before gossip has detected that b is down.
  let isLost = false;
  world.fate = (from) => {
    isLost ||= from === a;
    return 'lose-request';
  };
  world.runUntil(() => isLost, 60_000);
  world.runFor(4_000);
  world.crash(b);
  world.runFor(60_000);
  world.start('b');
  world.runFor(3_000);
  expect([warningTexts(a.up.warnings()), told(a)]).toEqual([[], []]);
});

test('warns about an address that leads to a different member', () => {
  const { world, a, b } = pair();
  world.resolve = (from, address) => (from === a && address === b.rpc ? a.rpc : address);
  world.runFor(60_000);
  expect(warningTexts(a.up.warnings())).toEqual([
    expect.stringContaining(`the address b:9091 belongs to member ${b.id}, but leads to this member itself from here`),
  ]);
  expect(b.up.warnings()).toEqual([]);
});

test.each([
  [60_000, 'behind'],
  [-60_000, 'ahead of'],
])(
  'a clock that differs by %i ms causes a warning on both members until it is corrected',
  (clockOffsetMs, difference) => {
    const { world, a, b } = pair({ clockOffsetMs });
    expect(warningTexts(a.up.warnings())).toEqual([
      `the clock of this member is 1m0s ${difference} that of the member at b:9091: synchronize the clocks of both hosts with NTP`,
    ]);
    expect(b.up.warnings()).toHaveLength(1);
    b.clockOffsetMs = 0;
    world.runFor(60_000);
    expect([warningTexts(a.up.warnings()), warningTexts(b.up.warnings())]).toEqual([[], []]);
  },
);

test('does not mistake a pause during a clock comparison for a wrong clock', () => {
  const { world, a, b } = pair();
  let isAsking = false;
  world.fate = (from, _to, { request }) => {
    isAsking ||= from === a && request.kind === 'probe';
    return 'deliver';
  };
  world.beforeStep = (box) => {
    if (!isAsking || box !== a) return;
    isAsking = false;
    world.nowMs += 10_000;
    world.wallMs += 10_000;
  };
  world.runFor(60_000);
  expect([told(a), told(b)]).toEqual([[], []]);
});
