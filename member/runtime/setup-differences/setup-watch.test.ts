import { createHmac } from 'node:crypto';
import { expect, test } from 'vitest';
import { warningKeys } from '../../health/warnings/warning.ts';
import { SetupWatch } from './setup-watch.ts';

const graceMs = 900_000;
const setupOf = (...ids) => ({ tasks: ids.map((id) => ({ id, digest: 'plain', members: [] })), options: [] });

/** Members with a common clock. A call takes one step of two seconds each way, unless it `isQuick`. */
function cluster(setups, { isQuick = false } = {}) {
  const members = Object.keys(setups).map((id) => ({
    record: { id, api: id },
    seen: { status: 'alive' },
  }));
  const world = { setups, members, watches: {}, calls: [], answers: [], observed: [], nowMs: 0, due: new Set() };
  const later = (run) => (world.due.add(run), { cancel: () => world.due.delete(run) });
  const underway = [];
  const travel = isQuick ? (run) => underway.push(run) : later;
  let runs = 0;
  const create = (self) => {
    world.watches[self]?.stop();
    return (world.watches[self] = new SetupWatch({
      self,
      run: `run${++runs}`,
      cluster: { members: () => members, settings: () => ({ redundancy: 0 }), handlers: () => [] },
      clock: { nowMs: () => world.nowMs, startTimer: (_ms, run) => later(() => run()) },
      mac: (key, text) => createHmac('sha256', key).update(text).digest('hex'),
      ownersOf: () => [],
      onScripts: () => undefined,
      scriptTopics: () => undefined,
      sharedTasks: () => new Set(),
      taskChangeTimes: () => new Map(),
      scriptHandlers: () => [],
      observe: ({ kind }) => world.observed.push(`${self} ${kind}`),
      call(to, request, done) {
        world.calls.push(to);
        travel(() => {
          const answer = world.watches[to].answer(self, request);
          world.answers.push(answer);
          travel(() => done(answer));
        });
      },
    }));
  };
  const start = (id) =>
    world.watches[id].start({ key: `key of ${id}`, graceMs, own: () => setups[id], serviceOf: () => null });
  const pass = (ms) => {
    for (const end = world.nowMs + ms; world.nowMs < end;) {
      world.nowMs += 2_000;
      for (const run of Array.from(world.due)) {
        if (world.due.delete(run)) run();
        while (underway.length > 0) underway.shift()();
      }
    }
  };
  for (const id of Object.keys(setups)) {
    create(id);
    start(id);
  }
  pass(20_000);
  return { ...world, create, start, pass };
}

test('makes no call while nothing changes, and sends only keyed digests', () => {
  const { watches, calls, answers, pass } = cluster({ a: setupOf('t'), b: setupOf('t'), c: setupOf('t') });
  expect(watches.a.comparison()).toEqual({ result: 'same', differences: [], unknown: [] });
  calls.length = 0;
  pass(3_600_000);
  expect(calls).toEqual([]);
  const digests = new Set(answers.flatMap(({ tasks }) => tasks.map(({ digest }) => digest)));
  expect([digests.size, digests.has('plain')]).toEqual([3, false]);
});

test('warns at once, but counts and logs each task only after its own 15 minutes', () => {
  const { setups, watches, observed, pass } = cluster({ a: setupOf('t'), b: setupOf() });
  const lasting = () => watches.b.lasting().flatMap(warningKeys);
  expect([watches.b.comparison().result, lasting()]).toEqual(['different', []]);
  pass(840_000);
  setups.a = setupOf('t', 'u');
  pass(20_000);
  expect([lasting(), observed]).toEqual([[], []]);
  pass(40_000);
  expect(lasting()).toEqual(['too few: t']);
  pass(graceMs);
  expect(lasting()).toEqual(['too few: t', 'too few: u']);
  setups.b = setupOf('t', 'u');
  pass(20_000);
  expect(lasting()).toEqual([]);
  expect(observed.filter((line) => line.startsWith('a'))).toEqual(['a health-warning', 'a health-restored']);
});

test('ends on the last setup when changes cross the calls, and is then quiet', () => {
  const { setups, watches, calls, pass } = cluster({ a: setupOf(), b: setupOf() });
  for (const ids of [['t'], ['u'], ['t', 'v']]) {
    [setups.a, setups.b] = [setupOf(...ids), setupOf(...ids)];
    pass(2_000);
  }
  pass(30_000);
  calls.length = 0;
  pass(30_000);
  expect([watches.a.comparison().result, watches.b.comparison().result, calls]).toEqual(['same', 'same', []]);
});

test('a task that all members get at once is never a difference, and one that only one gets is', () => {
  const { setups, watches, pass } = cluster({ a: setupOf(), b: setupOf(), c: setupOf() }, { isQuick: true });
  const results = () => Object.values(watches).map((watch) => watch.comparison().result);
  for (const id of ['a', 'b', 'c']) setups[id] = setupOf('t');
  pass(2_000);
  expect(results()).toEqual(['same', 'same', 'same']);
  setups.a = setupOf('t', 'u');
  pass(2_000);
  expect(results()).toEqual(['different', 'different', 'different']);
});

test('says unknown while it waits for an answer, and warns without it after one step', () => {
  const { setups, watches, pass } = cluster({ a: setupOf(), b: setupOf() });
  setups.a = setupOf('t');
  pass(2_000);
  expect(watches.a.comparison().result).toBe('unknown');
  pass(2_000);
  expect(watches.a.comparison().result).toBe('different');
});

test("another member's restart neither ends a lasting warning nor raises one", () => {
  const { watches, members, create, start, observed, pass } = cluster({ a: setupOf('t', 'u'), b: setupOf('t') });
  pass(graceMs);
  observed.length = 0;
  members[1].seen.status = 'dead';
  create('b');
  pass(60_000);
  expect(watches.a.comparison().unknown).toMatchObject([{ id: 'b', reason: 'it is not answering' }]);
  members[1].seen.status = 'alive';
  pass(60_000);
  start('b');
  pass(60_000);
  expect([watches.a.lasting().flatMap(warningKeys), observed]).toEqual([['too few: u'], []]);
});
