import { describe, expect, test } from 'vitest';
import { warningTexts } from '../health/warnings/warning.ts';
import { CoreWorld, type CoreBox, type CoreOverrides } from './testing/core-world.ts';
import { ownVersionRanges } from './versions.ts';

const add = (box: CoreBox) => ({ kind: 'add-member', rpc: box.rpc }) as const;

function pair(world: CoreWorld): { a: CoreBox; b: CoreBox } {
  return { a: world.start('a'), b: world.start('b') };
}

/**
 * Expects both members to agree: either they are in one cluster, or neither lists the other. No invitations may remain.
 */
function expectAllOrNothing(a: CoreBox, b: CoreBox): void {
  const isFull = a.up.identity.clusterId === b.up.identity.clusterId;
  expect({
    states: [a.up.state, b.up.state],
    lists: [a, b].map((box) => [...box.list()].sort()),
    invitations: [a, b].map((box) => box.rows.get('cluster-invitations')?.size ?? 0),
  }).toEqual({
    states: isFull ? ['initialized', 'initialized'] : ['uninitialized', 'uninitialized'],
    lists: isFull
      ? [
          ['a alive', 'b alive'],
          ['a alive', 'b alive'],
        ]
      : [['a alive'], ['b alive']],
    invitations: [0, 0],
  });
}

describe('adding a member', () => {
  test('a single member founds the cluster, keeps its cluster ID, and both members list both as alive', () => {
    const world = new CoreWorld();
    const { a, b } = pair(world);
    const founded = a.up.identity.clusterId;
    const reply = world.ask(a, add(b));
    expect(reply).toEqual({
      ok: true,
      value: { kind: 'added', member: b.id, wasAlreadyThere: false, handlersSetAside: [] },
    });
    expect(a.up.identity.clusterId).toBe(founded);
    expectAllOrNothing(a, b);
    expect(a.up.state).toBe('initialized');
    expect(a.up.identity.key).toBe(b.up.identity.key);
  });

  test('every member learns of a new member, whoever added it', () => {
    const world = new CoreWorld();
    const { a, b } = pair(world);
    const c = world.start('c');
    world.ask(a, add(b));
    world.ask(b, add(c));
    world.runFor(200);
    for (const box of [a, b, c]) expect(box.list().length).toBe(3);
    expect(a.observations.filter(({ kind }) => kind === 'member-added')).toEqual([
      { kind: 'member-added', member: b.id, by: a.id },
      { kind: 'member-added', member: c.id, by: b.id },
    ]);
  });

  test.each(['nobody there', 'cut off'])(
    'an address that does not answer (%s) gives an error within 10 s and changes nothing on either side',
    (how) => {
      const world = new CoreWorld();
      const { a, b } = pair(world);
      const before = [a.dump(), b.dump()];
      const startMs = world.nowMs;
      if (how === 'cut off') world.cut(a, b);
      const rpc = how === 'cut off' ? b.rpc : 'nowhere:9091';
      const reply = world.ask(a, { kind: 'add-member', rpc });
      expect(reply.ok ? null : reply.error.code).toBe('unreachable');
      expect(reply.ok ? null : reply.error.message).toContain(`member at ${rpc} does not answer`);
      expect(world.nowMs - startMs).toBeLessThan(10_000);
      expect([a.dump(), b.dump()]).toEqual(before);
    },
  );

  test("the member's own address gives an error, even under another name", () => {
    const world = new CoreWorld();
    const { a } = pair(world);
    const own = world.ask(a, add(a));
    expect(own.ok ? null : own.error).toEqual({
      code: 'bad-request',
      message: 'cannot add a:9091: it is this member itself',
    });
    const alias = world.start('alias');
    alias.core = a.core;
    const other = world.ask(a, add(alias));
    expect(other.ok ? null : other.error.message).toBe('cannot add alias:9091: it is this member itself');
  });

  test.each(['', 'b', 'b:', 'b:0', 'b:70000', 'http://b:9091', 'b c:9091'])('%j is not an RPC address', (rpc) => {
    const world = new CoreWorld();
    const { a } = pair(world);
    const reply = world.ask(a, { kind: 'add-member', rpc });
    expect(reply.ok ? null : reply.error).toEqual({
      code: 'bad-request',
      message: `invalid RPC address ${JSON.stringify(rpc)}: expected host:port`,
    });
  });

  test('adding a member that is already in this cluster succeeds and changes nothing', () => {
    const world = new CoreWorld();
    const { a, b } = pair(world);
    world.ask(a, add(b));
    world.runFor(100);
    const before = [a.dump(), b.dump()];
    const reply = world.ask(a, add(b));
    expect(reply.ok && reply.value.kind === 'added' && reply.value.wasAlreadyThere).toBe(true);
    world.runFor(100);
    expect([a.dump(), b.dump()]).toEqual(before);
  });

  test('adding a member of another cluster gives an error that names that cluster, and changes nothing', () => {
    const world = new CoreWorld();
    const { a, b } = pair(world);
    const c = world.start('c');
    world.ask(b, add(c));
    world.runFor(100);
    const before = [a.dump(), b.dump(), c.dump()];
    const reply = world.ask(a, add(c));
    expect(reply.ok ? null : reply.error).toEqual({
      code: 'conflict',
      message: `member ${c.id} is already part of another cluster: ${b.up.identity.clusterId}`,
    });
    expect([a.dump(), b.dump(), c.dump()]).toEqual(before);
  });

  test('if the adding member crashes at any step, the new member either joins fully or stays uninitialized', () => {
    const outcomes = new Set<string>();
    for (let lastStep = 2; lastStep < 14; lastStep++) {
      const world = new CoreWorld(lastStep);
      const { a, b } = pair(world);
      world.beforeStep = (box) => {
        if (box === a && a.core !== undefined && a.steps >= lastStep) world.crash(a);
      };
      world.command(a, add(b));
      world.runFor(20_000);
      world.beforeStep = () => undefined;
      // There must be no intermediate state: b lists either both members or only itself.
      expect([1, 2]).toContain(b.list().length);
      if (a.core === undefined) world.start('a');
      world.runFor(40_000);
      expectAllOrNothing(a, b);
      outcomes.add(a.up.state);
    }
    expect([...outcomes].sort()).toEqual(['initialized', 'uninitialized']);
  });

  test('if the new member crashes at any step, it either joins fully or stays uninitialized', () => {
    const outcomes = new Set<string>();
    for (let lastStep = 1; lastStep < 8; lastStep++) {
      const world = new CoreWorld(lastStep);
      const { a, b } = pair(world);
      world.beforeStep = (box) => {
        if (box === b && b.core !== undefined && b.steps >= lastStep) world.crash(b);
      };
      world.command(a, add(b));
      world.runFor(20_000);
      world.beforeStep = () => undefined;
      if (b.core === undefined) world.start('b');
      world.runFor(40_000);
      expectAllOrNothing(a, b);
      outcomes.add(b.up.state);
    }
    expect([...outcomes].sort()).toEqual(['initialized', 'uninitialized']);
  });

  test('D8: an invitation whose answer was lost is completed at the next contact', () => {
    const world = new CoreWorld();
    const { a, b } = pair(world);
    let isLossy = true;
    // Everything `b` sends is lost, so `a` must retry on its own.
    world.fate = (from, _to, call) => {
      if (from === b) return 'lose-request';
      return isLossy && call.request.kind === 'invite' ? 'lose-answer' : 'deliver';
    };
    const reply = world.ask(a, add(b));
    isLossy = false;
    expect(reply.ok ? null : reply.error.code).toBe('unreachable');
    expect(b.up.state).toBe('initialized');
    world.runFor(20_000);
    expectAllOrNothing(a, b);
    expect(a.up.state).toBe('initialized');
  });

  test('D8: an invitation that never arrived is withdrawn at the next contact, and does not work later', () => {
    const world = new CoreWorld();
    const { a, b } = pair(world);
    world.fate = (_from, _to, call) => (call.request.kind === 'invite' ? 'lose-request' : 'deliver');
    world.ask(a, add(b));
    world.runFor(20_000);
    expectAllOrNothing(a, b);
    expect(b.up.state).toBe('uninitialized');
    world.fate = () => 'deliver';
    const late = {
      kind: 'invite',
      adder: a.id,
      clusterId: a.up.identity.clusterId,
      keys: a.up.identity.keys,
      sendingKey: a.up.identity.keys[0]?.id ?? '',
      epoch: b.up.identity.lastEpoch,
      versions: ownVersionRanges,
      membership: { members: a.up.members().map(({ record }) => record), removed: [] },
      handlers: [],
    } as const;
    const answers: unknown[] = [];
    b.answers.set(-1, (answer) => answers.push(answer));
    world.feed(b, { kind: 'call', token: -1, credentials: null, isAdder: true, request: late });
    expect(answers).toEqual([{ ok: true, value: { kind: 'invite', outcome: { kind: 'stale' } } }]);
  });

  test('if two members add the same new member at once, one succeeds and the other learns that it has joined', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const world = new CoreWorld(seed);
      const { a, b } = pair(world);
      world.ask(a, add(b));
      world.runFor(100);
      const c = world.start('c');
      const first = world.command(a, add(c));
      const second = world.command(b, add(c));
      world.runUntil(() => a.replies.has(first) && b.replies.has(second), 20_000);
      const replies = [a.replies.get(first), b.replies.get(second)];
      const there = replies.map(
        (reply) => reply?.ok === true && reply.value.kind === 'added' && reply.value.wasAlreadyThere,
      );
      expect(there.filter(Boolean).length).toBe(1);
      world.runFor(1_000);
      for (const box of [a, b, c]) expect(box.list().length).toBe(3);
    }
  });

  test('if two clusters add the same new member at once, one succeeds and the other is told which cluster won', () => {
    const world = new CoreWorld();
    const { a, b } = pair(world);
    const c = world.start('c');
    const first = world.command(a, add(c));
    const second = world.command(b, add(c));
    world.runUntil(() => a.replies.has(first) && b.replies.has(second), 20_000);
    const replies = [a.replies.get(first), b.replies.get(second)];
    expect(replies.filter((reply) => reply?.ok === true).length).toBe(1);
    const refused = replies.find((reply) => reply?.ok === false);
    expect(refused?.ok === false ? refused.error.message : '').toBe(
      `member ${c.id} is already part of another cluster: ${c.up.identity.clusterId}`,
    );
  });

  test('if two single members add each other at once, they form one cluster with the lower cluster ID, whatever the order of messages', () => {
    for (let seed = 1; seed <= 40; seed++) {
      const world = new CoreWorld(seed);
      const { a, b } = pair(world);
      const clusters = [a.up.identity.clusterId, b.up.identity.clusterId];
      const lower = [...clusters].sort()[0] ?? '';
      const first = world.command(a, add(b));
      const isTogether = seed % 2 === 0;
      if (!isTogether) world.runFor(seed % 5);
      const second = world.command(b, add(a));
      world.runUntil(() => a.replies.has(first) && b.replies.has(second), 20_000);
      expect([a.replies.get(first)?.ok, b.replies.get(second)?.ok]).toEqual([true, true]);
      world.runFor(1_000);
      expectAllOrNothing(a, b);
      expect(a.up.state).toBe('initialized');
      expect(isTogether ? [lower] : clusters).toContain(a.up.identity.clusterId);
    }
  });

  test('three single members that add each other in a ring form one cluster or get a clear refusal', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const world = new CoreWorld(seed);
      const boxes = ['a', 'b', 'c'].map((name) => world.start(name));
      const [a, b, c] = boxes;
      if (a === undefined || b === undefined || c === undefined) throw new Error('three');
      const asked = [
        [a, world.command(a, add(b))],
        [b, world.command(b, add(c))],
        [c, world.command(c, add(a))],
      ] as const;
      world.runUntil(() => asked.every(([box, request]) => box.replies.has(request)), 20_000);
      world.runFor(2_000);
      const clusters = new Map<string, string[]>();
      for (const box of boxes)
        clusters.set(box.up.identity.clusterId, [...(clusters.get(box.up.identity.clusterId) ?? []), box.name]);
      for (const box of boxes) {
        const mates = clusters.get(box.up.identity.clusterId) ?? [];
        expect(box.list().length).toBe(mates.length);
        expect(box.up.state).toBe(mates.length > 1 ? 'initialized' : 'uninitialized');
      }
    }
  });

  test('a new member with another join secret refuses, and one with the same secret joins', () => {
    const world = new CoreWorld();
    const a = world.start('a', { joinSecret: 'sesame' });
    const b = world.start('b', { joinSecret: 'other' });
    const c = world.start('c', { joinSecret: 'sesame' });
    const refused = world.ask(a, add(b));
    expect(refused.ok ? null : refused.error).toEqual({
      code: 'conflict',
      message:
        `cannot add member ${b.id}: its join secret differs from this member's. ` +
        'To allow it, set [rpc] join-secret to the same text on both members and restart them',
    });
    expect(b.up.state).toBe('uninitialized');
    expect(world.ask(a, add(c)).ok).toBe(true);
  });

  test('D28: an uninitialized member that is reachable without a join secret logs a warning at every start', () => {
    const world = new CoreWorld();
    const a = world.start('a', { isReachableFromOutside: true });
    expect(a.observations.filter(({ kind }) => kind === 'health-warning').length).toBe(1);
    expect(a.up.warnings().length).toBe(1);
    world.crash(a);
    world.start('a');
    expect(a.observations.filter(({ kind }) => kind === 'health-warning').length).toBe(2);
  });

  test('D28: without a join secret, strangers may add a member only while it is new and empty', () => {
    const handler = { id: 'h', topic: 't', kind: 'log', options: null, match: '' };
    const cases: readonly [string | null, CoreOverrides, (world: CoreWorld, box: CoreBox) => unknown][] = [
      [null, {}, () => undefined],
      ['it has tasks', { belongings: () => 'it has tasks' }, () => undefined],
      [
        'it has topic handlers',
        {},
        (world, box) =>
          world.ask(box, { kind: 'change-handler', change: { kind: 'create', definition: handler }, owners: [] }),
      ],
      ['it was started more than an hour ago', {}, (world) => world.runFor(3_600_000)],
      [null, { joinSecret: 'sesame', belongings: () => 'it has tasks' }, (world) => world.runFor(3_600_000)],
      [null, { isReachableFromOutside: false, belongings: () => 'it has tasks' }, () => undefined],
    ];
    for (const [reason, overrides, prepare] of cases) {
      const world = new CoreWorld();
      const adder = world.start('a', { joinSecret: overrides.joinSecret ?? '' });
      const victim = world.start('b', { isReachableFromOutside: true, ...overrides });
      prepare(world, victim);
      const added = world.ask(adder, add(victim));
      expect(added.ok ? null : added.error.message).toBe(
        reason === null
          ? null
          : `member ${victim.id} refuses: ${reason}. Set [rpc] join-secret to the same text on both members and restart them`,
      );
      expect(victim.up.state).toBe(reason === null ? 'initialized' : 'uninitialized');
    }
  });

  test('D5: without a licence a member can neither add others nor be added, and gives the reason', () => {
    const world = new CoreWorld();
    const a = world.start('a');
    const b = world.start('b', { clusteringRefusal: 'license-path cannot be read' });
    const there = world.ask(a, add(b));
    const back = world.ask(b, add(a));
    expect([there, back].map((reply) => (reply.ok ? null : reply.error.message))).toEqual([
      `member ${b.id} cannot join a cluster: license-path cannot be read`,
      'this member cannot join a cluster: license-path cannot be read',
    ]);
  });

  test('D7: members without a common version refuse each other with one line that names both ranges', () => {
    const world = new CoreWorld();
    const a = world.start('a');
    const b = world.start('b', { versions: { ...ownVersionRanges, metadata: { min: 2, max: 3 } } });
    const reply = world.ask(a, add(b));
    expect(reply.ok ? null : reply.error.message).toBe(
      `cannot add member ${b.id}: no common metadata version: this member speaks 1, the other one 2 to 3`,
    );
  });

  test('D6: the largest setting applies everywhere, redundancy 0 means every member, and the difference is reported', () => {
    const world = new CoreWorld();
    const a = world.start('a', { redundancy: 2, delayPerMemberMs: 2_000 });
    const b = world.start('b', { redundancy: 3, delayPerMemberMs: 5_000 });
    world.ask(a, add(b));
    expect([a.up.settings(), b.up.settings()]).toEqual([
      { redundancy: 3, delayPerMemberMs: 5_000 },
      { redundancy: 3, delayPerMemberMs: 5_000 },
    ]);
    expect(a.observations).toContainEqual({
      kind: 'settings-mismatch',
      setting: 'redundancy',
      values: { [a.id]: 2, [b.id]: 3 },
    });
    expect(b.observations).toContainEqual({
      kind: 'settings-mismatch',
      setting: 'redundancy',
      values: { [a.id]: 2, [b.id]: 3 },
    });
    expect(warningTexts(a.up.warnings())).toEqual([
      'members differ in redundancy, and the largest value applies: a:9091 has 2, b:9091 has 3',
      'members differ in delay-per-member, and the largest value applies: a:9091 has 2s, b:9091 has 5s',
    ]);
    const c = world.start('c', { redundancy: 0, delayPerMemberMs: 1_000 });
    world.ask(a, add(c));
    world.runFor(100);
    expect(b.up.settings()).toEqual({ redundancy: 0, delayPerMemberMs: 5_000 });
    expect(b.up.warnings().length).toBe(2);
  });

  test("D20: a new member may own topics once it has caught up, and all members agree on the owners' version", () => {
    const world = new CoreWorld();
    const { a, b } = pair(world);
    world.ask(a, add(b));
    world.runFor(100);
    const mayOwn = (box: CoreBox): boolean[] => box.up.members().map(({ record }) => record.mayOwn);
    expect(a.up.members().find(({ record }) => record.id === b.id)?.record.mayOwn).toBe(false);
    const before = a.up.ownersVersion();
    expect(b.up.ownersVersion()).toBe(before);
    world.feed(b, { kind: 'topics-synced' });
    world.runFor(100);
    expect([mayOwn(a), mayOwn(b)]).toEqual([
      [true, true],
      [true, true],
    ]);
    expect(a.up.ownersVersion()).toBeGreaterThan(before);
    expect(b.up.ownersVersion()).toBe(a.up.ownersVersion());
  });

  test('a restarted member finds the others through its store, even after its address has changed', () => {
    const world = new CoreWorld();
    const { a, b } = pair(world);
    world.ask(a, add(b));
    world.crash(b);
    world.runFor(60_000);
    expect(a.list().filter((line) => line.startsWith('b'))).toEqual(['b dead']);
    world.start('b');
    world.runFor(500);
    expectAllOrNothing(a, b);
    expect(a.up.state).toBe('initialized');
  });

  test('members that have all changed their addresses find each other when one is added again', () => {
    const world = new CoreWorld();
    const { a, b } = pair(world);
    world.ask(a, add(b));
    world.crash(a);
    world.crash(b);
    // A copy of the store, started under another name, acts as the same member at a new address.
    const [movedA, movedB] = [world.startCopy(a, 'c'), world.startCopy(b, 'd')];
    world.runFor(1_000);
    world.ask(movedA, add(movedB));
    world.runFor(1_000);
    for (const member of [movedA, movedB]) expect([...member.list()].sort()).toEqual(['c alive', 'd alive']);
  });
});
