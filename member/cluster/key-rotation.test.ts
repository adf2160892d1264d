import { describe, expect, test } from 'vitest';
import { CoreWorld, type CoreBox } from './testing/core-world.ts';

function three(world: CoreWorld): readonly [CoreBox, CoreBox, CoreBox] {
  const [a, b, c] = [world.start('a'), world.start('b'), world.start('c')];
  for (const other of [b, c]) expect(world.ask(a, { kind: 'add-member', rpc: other.rpc }).ok).toBe(true);
  world.runFor(1_000);
  return [a, b, c];
}

function keysOf(boxes: readonly CoreBox[]): readonly string[] {
  return [...new Set(boxes.map((box) => JSON.stringify(box.up.identity.keys)))];
}

/** Expects every member to be able to call every other one. */
function expectOneCluster(boxes: readonly CoreBox[]): void {
  for (const caller of boxes)
    for (const callee of boxes)
      expect(callee.up.identity.keys.map(({ secret }) => secret)).toContain(caller.up.identity.key);
}

describe("D28: replacing a cluster's keys", () => {
  test('all members end up with one new key, and stay connected throughout', () => {
    const world = new CoreWorld();
    const boxes = three(world);
    const [a, b] = boxes;
    const old = a.up.identity.key;
    world.beforeStep = () => expectOneCluster(boxes);
    expect(world.ask(b, { kind: 'rotate-keys' })).toEqual({
      ok: true,
      value: { kind: 'keys-rotated', waitingFor: [] },
    });
    world.runFor(1_000);
    expect(keysOf(boxes).length).toBe(1);
    expect(a.up.identity.keys.map(({ secret }) => secret)).toEqual([a.up.identity.key]);
    expect(a.up.identity.key).not.toBe(old);
  });

  test('members that replace the key at the same moment agree on one', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const world = new CoreWorld(seed);
      const boxes = three(world);
      world.beforeStep = () => expectOneCluster(boxes);
      for (const box of boxes) world.command(box, { kind: 'rotate-keys' });
      world.runFor(5_000);
      expect(keysOf(boxes).length).toBe(1);
      expect(boxes[0].up.identity.keys.length).toBe(1);
    }
  });

  test('while a member is down the old key stays valid, and it gets the new one when it returns', () => {
    const world = new CoreWorld();
    const boxes = three(world);
    const [a, b, c] = boxes;
    const { id } = c;
    const old = a.up.identity.key;
    world.crash(c);
    expect(world.ask(a, { kind: 'rotate-keys' })).toEqual({
      ok: true,
      value: { kind: 'keys-rotated', waitingFor: [id] },
    });
    expect([a, b].map((box) => box.up.identity.key)).toEqual([old, old]);
    world.start('c');
    world.runFor(15_000);
    expect(keysOf(boxes).length).toBe(1);
    expect(a.up.identity.key).not.toBe(old);
  });

  test('removing the member that is down completes the change, and its old key becomes useless', () => {
    const world = new CoreWorld();
    const [a, b, c] = three(world);
    const { id } = c;
    world.crash(c);
    world.ask(a, { kind: 'rotate-keys' });
    world.ask(a, { kind: 'remove-member', id });
    world.runFor(5_000);
    expect(keysOf([a, b]).length).toBe(1);
    world.start('c');
    expect(a.up.identity.keys.map(({ secret }) => secret)).not.toContain(c.up.identity.key);
    world.runFor(15_000);
    // Despite its outdated key, the member learns that it was removed, and keeps none of the cluster's keys (rule D10).
    expect([c.up.state, c.list()]).toEqual(['uninitialized', ['c alive']]);
    expect(JSON.stringify([...c.rows])).not.toContain(a.up.identity.key);
  });

  test('a member that returns with data from before the change refuses to join and says why, instead of running alone', () => {
    const world = new CoreWorld();
    const [a, , c] = three(world);
    const backup = new Map([...c.rows].map(([table, rows]) => [table, new Map(rows)]));
    expect(world.ask(a, { kind: 'rotate-keys' }).ok).toBe(true);
    world.runFor(1_000);
    world.crash(c);
    for (const [table, rows] of backup) c.rows.set(table, rows);
    world.start('c');
    world.runFor(5_000);
    expect(c.stayedOut).toContain('as in an old backup');
    expect(a.list()).toContain('c dead');
  });

  test('a crash at any moment of the change leaves one cluster with one key', () => {
    for (let steps = 1; steps <= 40; steps++) {
      const world = new CoreWorld();
      const boxes = three(world);
      const [, b, c] = boxes;
      const crashAt = c.steps + steps;
      world.beforeStep = (box) => {
        if (box === c && c.core !== undefined && c.steps === crashAt) world.crash(c);
      };
      world.command(b, { kind: 'rotate-keys' });
      world.runFor(3_000);
      world.beforeStep = () => undefined;
      if (c.core === undefined) world.start('c');
      world.runFor(20_000);
      expectOneCluster(boxes);
      expect([keysOf(boxes).length, b.up.identity.keys.length]).toEqual([1, 1]);
    }
  });

  test('opens a store from a version that could not replace keys; its key had been sent unencrypted and is replaced', () => {
    const world = new CoreWorld();
    const boxes = three(world);
    const old = '0123456789abcdef'.repeat(4);
    for (const box of boxes) {
      const rows = box.rows.get('cluster-identity');
      const { memberId, clusterId, state, lastEpoch } = box.up.identity;
      world.crash(box);
      rows?.set('self', { memberId, clusterId, state, lastEpoch, key: old });
    }
    for (const box of boxes) {
      world.start(box.name);
      expect(box.up.identity.key).toBe(old);
    }
    world.runFor(20_000);
    expect(boxes.map((box) => box.list().length)).toEqual([3, 3, 3]);
    expect(keysOf(boxes).length).toBe(1);
    expect(boxes[0].up.identity.keys.map(({ secret }) => secret)).not.toContain(old);
  });
});
