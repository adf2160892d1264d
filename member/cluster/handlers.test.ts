import { describe, expect, test } from 'vitest';
import { ok } from '../base/errors/result.ts';
import type { HandlerChange } from './cluster-io.ts';
import { definitionDigest, mostReplaced } from './replaced-definitions.ts';
import type { HandlerDefinition } from './table-entry.ts';
import { CoreWorld, type CoreBox, type CoreOverrides } from './testing/core-world.ts';

function three(world: CoreWorld, overrides: CoreOverrides = {}): { a: CoreBox; b: CoreBox; c: CoreBox } {
  const a = world.start('a');
  const b = world.start('b', overrides);
  const c = world.start('c');
  for (const other of [b, c]) expect(world.ask(a, { kind: 'add-member', rpc: other.rpc }).ok).toBe(true);
  world.runFor(500);
  return { a, b, c };
}

const definition = (id: string, kind = 'log'): HandlerDefinition => ({
  id,
  topic: 'cpu',
  kind,
  options: { path: '/tmp/x' },
  match: '',
});
const change = (wanted: HandlerChange, owners: readonly CoreBox[] = []) =>
  ({ kind: 'change-handler', change: wanted, owners: owners.map(({ id }) => id) }) as const;
const create = (id: string, kind?: string): HandlerChange => ({ kind: 'create', definition: definition(id, kind) });
const replace = (id: string, kind: string): HandlerChange => ({
  kind: 'replace',
  topic: 'cpu',
  id,
  definition: definition(id, kind),
});
const remove = (id: string): HandlerChange => ({ kind: 'delete', topic: 'cpu', id });
const held = (box: CoreBox): string =>
  box.up
    .handlers()
    .map(({ id, kind }) => `${id}=${kind}`)
    .join(' ');

describe('standalone handlers', () => {
  test('a handler created on one member is on all of them when the answer arrives', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    expect(world.ask(b, change(create('x'), [a, b, c]))).toEqual({ ok: true, value: { kind: 'handler-changed' } });
    expect([a, b, c].map(held)).toEqual(['x=log', 'x=log', 'x=log']);
    expect(a.observations).toContainEqual({
      kind: 'handler-changed',
      topic: 'cpu',
      handler: 'x',
      change: 'created',
      by: b.id,
    });
    world.ask(c, change(replace('x', 'post')));
    world.ask(a, change(create('y')));
    expect([a, b, c].map(held)).toEqual(['x=post y=log', 'x=post y=log', 'x=post y=log']);
    world.ask(b, change(remove('x')));
    expect([a, b, c].map(held)).toEqual(['y=log', 'y=log', 'y=log']);
  });

  test("error messages match the original's", () => {
    const world = new CoreWorld();
    const { a } = three(world);
    world.ask(a, change(create('x')));
    world.ask(a, change(create('y')));
    const renamed: HandlerChange = { kind: 'replace', topic: 'cpu', id: 'x', definition: definition('y') };
    const errors = [create('x'), replace('z', 'log'), renamed, remove('z')].map((wanted) =>
      world.ask(a, change(wanted)),
    );
    expect(errors.map((reply) => (reply.ok ? 'ok' : `${reply.error.code}: ${reply.error.message}`))).toEqual([
      'failed: cannot register handler, handler with ID "x" already exists',
      'not-found: unknown handler: "z"',
      'failed: handler spec already exists',
      'ok',
    ]);
  });

  test('renaming a handler deletes the old one everywhere', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    world.ask(a, change(create('x')));
    world.ask(b, change({ kind: 'replace', topic: 'cpu', id: 'x', definition: definition('z') }));
    expect([a, b, c].map(held)).toEqual(['z=log', 'z=log', 'z=log']);
  });

  test('D24: if owners do not answer, the change is refused with their names', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    const [dead, cut] = [b.id, c.id];
    world.crash(b);
    world.cut(a, c);
    world.runFor(50);
    const request = world.command(a, { kind: 'change-handler', change: create('x'), owners: [a.id, dead, cut] });
    world.runUntil(() => a.replies.has(request), 10_000);
    const reply = a.replies.get(request);
    const silent = [dead, cut]
      .sort()
      .map((id) => `status of ${id} is dead`)
      .join(', ');
    expect(reply?.ok === false ? reply.error.message : '').toBe(`could not verify liveness of topic owners: ${silent}`);
    expect(held(a)).toBe('');
  });

  test("D24: a file's new handler needs only half of the members, and its change all owners", () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    const owners = [a.id, b.id, c.id];
    const load = (wanted: HandlerChange) =>
      world.ask(a, { kind: 'change-handler', change: { ...wanted, isFromFile: true }, owners }).ok;

    world.crash(c);
    world.runFor(50);
    expect([load(create('x')), load(replace('x', 'post'))]).toEqual([true, false]);
    expect([a, b].map(held)).toEqual(['x=log', 'x=log']);

    world.crash(b);
    world.runFor(50);
    expect(load(create('y'))).toBe(false);

    for (const name of ['b', 'c']) world.start(name);
    world.runFor(1_000);
    expect([a, b, c].map(held)).toEqual(['x=log', 'x=log', 'x=log']);
  });

  test('D24: members that do not own the topic need not answer, and get the change later', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    world.crash(c);
    world.runFor(50);
    expect(world.ask(a, change(create('x'), [a, b])).ok).toBe(true);
    world.start('c');
    world.runFor(1_000);
    expect([a, b, c].map(held)).toEqual(['x=log', 'x=log', 'x=log']);
  });

  test('for concurrent changes on both sides of a cut, the later one wins everywhere', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    world.ask(a, change(create('x')));
    world.cut(a, b);
    world.cut(a, c);
    world.runFor(100);
    world.ask(a, change(replace('x', 'tcp')));
    world.runFor(3_000);
    world.ask(b, change(replace('x', 'post')));
    world.ask(a, change(create('only-a')));
    world.ask(b, change(create('only-b')));
    world.heal();
    world.runFor(30_000);
    const all = 'only-a=log only-b=log x=post';
    expect([a, b, c].map(held)).toEqual([all, all, all]);
  });

  test('changes at the same instant are ordered by member ID', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    world.ask(a, change(create('x')));
    world.command(a, change(replace('x', 'tcp')));
    world.command(b, change(replace('x', 'post')));
    world.runFor(60_000);
    const winner = a.id > b.id ? 'x=tcp' : 'x=post';
    expect([a, b, c].map(held)).toEqual([winner, winner, winner]);
  });

  test.each([
    ['ahead', 86_400_000, '24h0m0s ahead of'],
    ['behind', -86_400_000, '24h0m0s behind'],
  ])(
    'a member whose clock is a day %s refuses changes until the clock is right',
    (_name, clockOffsetMs, difference) => {
      const world = new CoreWorld();
      const { a, b, c } = three(world, { clockOffsetMs });
      const refusal = world.ask(b, change(create('x'), [a, b, c]));
      expect(refusal.ok ? '' : refusal.error.message).toContain(`the clock of this member is ${difference}`);
      expect([a, b, c].map(held)).toEqual(['', '', '']);
      expect(world.ask(a, change(create('y'), [a, b, c])).ok).toBe(true);
      expect([a, b, c].map(held)).toEqual(['y=log', 'y=log', 'y=log']);
      b.clockOffsetMs = 0;
      expect(world.ask(b, change(create('x'), [a, b, c])).ok).toBe(true);
      expect([a, b, c].map(held)).toEqual(['x=log y=log', 'x=log y=log', 'x=log y=log']);
    },
  );

  test("if two members' clocks differ, neither changes a handler, because nobody knows which is right", () => {
    const world = new CoreWorld();
    const a = world.start('a');
    const b = world.start('b', { clockOffsetMs: 660_000 });
    world.ask(a, { kind: 'add-member', rpc: b.rpc });
    expect([a, b].map((box) => world.ask(box, change(create('x'), [a, b])).ok)).toEqual([false, false]);
    const seen = a.observations.find(({ kind }) => kind === 'clock-differs');
    expect(seen).toMatchObject({ member: b.id });
  });

  test('a handler created with a wrong clock before its member joined blocks no later change', () => {
    const world = new CoreWorld();
    const a = world.start('a');
    const b = world.start('b', { clockOffsetMs: 86_400_000 });
    world.ask(b, change(create('x')));
    b.clockOffsetMs = 0;
    world.ask(a, { kind: 'add-member', rpc: b.rpc });
    world.runFor(35_000);
    expect([a, b].map(held)).toEqual(['x=log', 'x=log']);
    world.ask(a, change(replace('x', 'post'), [a, b]));
    world.ask(b, change(create('y'), [a, b]));
    expect([a, b].map(held)).toEqual(['x=post y=log', 'x=post y=log']);
  });

  test('a member whose clock is behind can still change handlers that it knows', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world, { clockOffsetMs: -400_000 });
    world.ask(a, change(create('x')));
    world.ask(b, change(replace('x', 'post')));
    expect([a, b, c].map(held)).toEqual(['x=post', 'x=post', 'x=post']);
  });

  test('D12: a handler that was deleted while a member was away does not return with it', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    world.ask(a, change(create('x')));
    world.crash(c);
    world.runFor(50);
    world.ask(a, change(remove('x')));
    world.runFor(100_000);
    world.start('c');
    world.runFor(100_000);
    expect([a, b, c].map(held)).toEqual(['', '', '']);
  });

  test('D12: restoring members from backups does not bring back a deleted handler', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    const restore = (box: CoreBox, rows: CoreBox['rows']): void => {
      world.crash(box);
      box.rows.clear();
      for (const [table, content] of rows) box.rows.set(table, content);
      world.start(box.name);
      world.runFor(100_000);
    };
    const withoutHandlers = structuredClone(b.rows);
    world.ask(a, change(create('x')));
    const withHandler = structuredClone(c.rows);
    world.ask(a, change(remove('x')));
    world.runFor(100_000);
    restore(b, withoutHandlers);
    restore(c, withHandler);
    expect([a, b, c].map(held)).toEqual(['', '', '']);
  });

  test('D12: a late answer to an earlier deletion does not acknowledge a newer one', () => {
    const world = new CoreWorld();
    const { a, c } = three(world);
    world.ask(a, change(create('x')));
    const lost: number[] = [];
    world.fate = (_from, to, { call, request }) => {
      if (to !== c || request.kind !== 'push-handlers') return 'deliver';
      lost.push(call);
      return 'lose-request';
    };
    for (const wanted of [remove('x'), create('x'), remove('x')]) {
      world.command(a, change(wanted));
      world.runFor(20);
    }
    expect(lost).toHaveLength(3);
    const stored = (): string => JSON.stringify([...(a.rows.get('cluster-handlers') ?? [])]);
    const answer = (call = 0): void => world.feed(a, { kind: 'called', call, result: ok({ kind: 'push-handlers' }) });
    answer(lost[0]);
    expect(stored()).not.toContain(c.id);
    answer(lost[2]);
    expect(stored()).toContain(c.id);
  });

  test('D12: only the latest 500 tombstones stay, except those that a member has not acknowledged', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    const deleteOthers = (from: number): void => {
      for (let i = from; i < from + 510; i++)
        for (const wanted of [create(`h${i}`), remove(`h${i}`)]) world.ask(a, change(wanted));
    };
    const sizes = (): readonly unknown[] => [a, b].map((box) => box.rows.get('cluster-handlers')?.size);
    deleteOthers(0);
    world.runFor(100_000);
    expect(sizes()).toEqual([500, 500]);
    const member = c.id;
    world.crash(c);
    world.runFor(50);
    deleteOthers(1_000);
    world.runFor(100_000);
    expect(sizes()).toEqual([510, 510]);
    world.ask(b, { kind: 'remove-member', id: member });
    world.runFor(100_000);
    expect(sizes()).toEqual([500, 500]);
  });

  test('D9: a new member brings handlers with new IDs; equal ones are merged, and different ones are named and set aside', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    const d = world.start('d');
    for (const wanted of [create('same'), create('differs', 'post')]) world.ask(a, change(wanted));
    for (const wanted of [create('same'), create('differs', 'tcp'), create('new')]) world.ask(d, change(wanted));
    const reply = world.ask(b, { kind: 'add-member', rpc: d.rpc });
    expect(reply.ok && reply.value.kind === 'added' ? reply.value.handlersSetAside : null).toEqual(['cpu/differs']);
    world.runFor(35_000);
    for (const box of [a, b, c, d]) expect(held(box)).toBe('differs=post new=log same=log');
    expect(d.setAside.map(({ name }) => name)).toEqual([
      `${a.up.identity.clusterId}.${d.up.credentials().epoch}.conflicts`,
    ]);
    expect(d.observations).toContainEqual({
      kind: 'handler-set-aside',
      topic: 'cpu',
      handler: 'differs',
      reason: 'the cluster has a different handler with this ID',
    });
  });

  test('four hundred handlers (3 MB) reach a member that was away, in several messages', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    world.crash(c);
    world.runFor(50);
    const long = 'x'.repeat(7_500);
    for (let i = 0; i < 400; i++) {
      const wanted = { id: `h${i}`, topic: 'cpu', kind: 'log', options: { path: long }, match: '' };
      world.ask(a, change({ kind: 'create', definition: wanted }));
    }
    let largest = 0;
    world.fate = (_from, _to, call) => {
      if (call.request.kind === 'push-handlers')
        largest = Math.max(largest, JSON.stringify(call.request.entries).length);
      return 'deliver';
    };
    world.start('c');
    world.runFor(35_000);
    expect([b, c].map((box) => box.up.handlers().length)).toEqual([400, 400]);
    expect(largest).toBeLessThanOrEqual(1024 * 1024);
  });
});

describe('D52: the definitions that the API has replaced', () => {
  const digests = (...kinds: string[]) => kinds.map((kind) => definitionDigest(definition('x', kind)));
  const replaced = (box: CoreBox) => box.up.replacedByApi('cpu', 'x');
  const byFile = (wanted: HandlerChange) => change({ ...wanted, isFromFile: true });

  test('reach every member, and outlast a deletion and a restart', () => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    world.ask(a, byFile(create('x')));
    expect(replaced(b)).toEqual([]);

    world.ask(b, change(replace('x', 'post')));
    world.ask(c, change(remove('x')));
    world.crash(a);
    for (const box of [world.start('a'), b, c]) expect(replaced(box)).toEqual(digests('log', 'post'));
  });

  test.for([
    ['changed', replace('x', 'post'), replace('x', 'tcp')],
    ['removed after the handler was deleted', remove('x'), remove('x')],
  ])('are forgotten when the file is %s', ([, edit, fileChange]) => {
    const world = new CoreWorld();
    const { a, b, c } = three(world);
    world.ask(a, byFile(create('x')));
    world.ask(b, change(edit));
    expect(replaced(c)).toEqual(digests('log'));

    world.ask(a, byFile(fileChange));
    expect([a, b, c].map(replaced)).toEqual([[], [], []]);
  });

  test("keep the file's definition and the latest ones when the list is full", () => {
    const world = new CoreWorld();
    const { a, c } = three(world);
    const kinds = Array.from({ length: 20 }, (_, index) => `kind${index}`);
    world.ask(a, byFile(create('x')));
    for (const kind of kinds) world.ask(a, change(replace('x', kind)));

    expect(replaced(c)).toEqual(digests('log', ...kinds.slice(-mostReplaced, -1)));
  });

  test('keep a new member from reviving a deleted handler, but not from bringing another version', () => {
    const world = new CoreWorld();
    const { a, b } = three(world);
    const d = world.start('d');
    for (const id of ['x', 'y']) {
      world.ask(a, byFile(create(id)));
      world.ask(a, change(remove(id)));
    }
    for (const wanted of [create('x'), create('y', 'tcp')]) world.ask(d, byFile(wanted));

    const reply = world.ask(b, { kind: 'add-member', rpc: d.rpc });
    world.runFor(35_000);
    expect(reply).toMatchObject({ value: { handlersSetAside: ['cpu/x'] } });
    expect([a, d].map(held)).toEqual(['y=tcp', 'y=tcp']);
    expect(d.observations).toContainEqual(expect.objectContaining({ reason: 'it was deleted in the cluster' }));
  });
});
