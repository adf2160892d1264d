import { describe, expect, test } from 'vitest';
import { warningTexts } from '../health/warnings/warning.ts';
import { CoreWorld, type CoreBox } from './testing/core-world.ts';

/** A and B form a cluster. A2 runs on a copy of A's data folder. */
function withCopy(isHidden = false): { world: CoreWorld; a: CoreBox; b: CoreBox; a2: CoreBox } {
  const world = new CoreWorld();
  const [a, b] = [world.start('a'), world.start('b')];
  expect(world.ask(a, { kind: 'add-member', rpc: b.rpc }).ok).toBe(true);
  world.runFor(500);
  if (isHidden) hideOriginals(world);
  return { world, a, b, a2: world.startCopy(a, 'a2') };
}

/** Drops all requests to and from the copies (members whose names end in 2), until the test changes `world.fate`. */
function hideOriginals(world: CoreWorld): void {
  world.fate = (from, to) => (from.name.endsWith('2') || to?.name.endsWith('2') ? 'lose-request' : 'deliver');
}

describe('two members with the same member ID', () => {
  test('the copy stays out and says why, while the original warns and stays in the cluster', () => {
    const { world, a, b, a2 } = withCopy();
    const before = b.up.wayTo(a.id)?.address;
    world.runFor(1_000);
    expect(a2.stayedOut).toContain('the member at a:9091 is running and has the same member ID');
    expect(warningTexts(a.up.warnings())).toEqual([
      expect.stringContaining('the member at a2:9091 has the same member ID'),
    ]);
    expect(b.up.wayTo(a.id)?.address).toBe(before);
    expect(b.list().toSorted()).toEqual(['a alive', 'b alive']);
  });

  test('the copy also stays out when it is started again', () => {
    const { world, a2 } = withCopy();
    world.runFor(1_000);
    a2.stayedOut = undefined;
    world.start('a2');
    world.runFor(1_000);
    expect(a2.stayedOut).toContain('the member at a:9091 is running and has the same member ID');
  });

  test('the copy may run once the original has ended', () => {
    const { world, a, b, a2 } = withCopy();
    world.runFor(1_000);
    world.crash(a);
    a2.stayedOut = undefined;
    world.start('a2');
    world.runFor(10_000);
    expect(a2.stayedOut).toBeUndefined();
    expect(b.up.wayTo(a2.id)?.address).toBe(a2.rpc);
  });

  test('if both were started recently, only the later one stays out', () => {
    const { world, a, a2 } = withCopy(true);
    world.runFor(10_000);
    world.fate = () => 'deliver';
    world.runFor(60_000);
    expect([a.stayedOut, a2.stayedOut]).toEqual([undefined, expect.stringContaining('the member at a:9091')]);
  });

  test('the original stays out if its copy was started while it was down', () => {
    const { world, a, a2 } = withCopy();
    world.crash(a);
    world.crash(a2);
    world.start('a2');
    world.runFor(1_000);
    world.start('a');
    world.runFor(1_000);
    expect(a.stayedOut).toContain('the member at a2:9091 is running and has the same member ID');
    expect(a2.up.warnings()).toHaveLength(1);
  });

  test('if they find each other long after their start, both continue and report it once in the log', () => {
    const { world, a, a2 } = withCopy(true);
    world.runFor(100_000);
    world.fate = () => 'deliver';
    world.runFor(300_000);
    const isOfIt = (reason: string): boolean => reason.includes('has the same member ID');
    for (const box of [a, a2]) {
      const told = box.observations.flatMap((one) => (one.kind === 'health-warning' ? [one.reason] : []));
      expect(told.filter(isOfIt)).toHaveLength(1);
      expect(warningTexts(box.up.warnings()).filter(isOfIt)).toHaveLength(1);
    }
  });

  test('the warning ends some time after one of them was stopped', () => {
    const { world, a, a2 } = withCopy();
    world.runFor(1_000);
    world.crash(a2);
    world.runFor(180_000);
    expect(a.up.warnings()).toEqual([]);
  });

  test('a member that has moved to another address causes no warning', () => {
    const { world, a, a2 } = withCopy();
    world.crash(a);
    world.crash(a2);
    const moved = world.startCopy(a, 'a3');
    world.runFor(60_000);
    expect(moved.up.warnings()).toEqual([]);
  });

  test("a copy can't join the cluster of its original", () => {
    const world = new CoreWorld();
    const a = world.start('a');
    const b = world.start('b');
    hideOriginals(world);
    const b2 = world.startCopy(b, 'b2');
    const a2 = world.startCopy(a, 'a2');
    world.runFor(3_000);
    world.fate = () => 'deliver';
    world.ask(a, { kind: 'add-member', rpc: b.rpc });
    world.runFor(500);
    const texts = [a2, b2].map((copy) => {
      const reply = world.ask(a, { kind: 'add-member', rpc: copy.rpc });
      return reply.ok ? 'added' : reply.error.message;
    });
    expect(texts).toEqual([
      expect.stringContaining('cannot add a2:9091: it has the same member ID as this member'),
      expect.stringContaining('cannot add b2:9091: it has the same member ID as the member at b:9091'),
    ]);
  });
});
