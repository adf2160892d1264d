import { describe, expect, test } from 'vitest';
import { randomBelow, seededRandom, shuffle } from '../base/cores/random.ts';
import { warningTexts } from '../health/warnings/warning.ts';
import { inFoundingOrder } from './founding.ts';
import { CoreWorld, type CoreBox } from './testing/core-world.ts';

const three = ['a', 'b', 'c'];
const seeking = (names: readonly string[]) => ({
  joinSecret: 'sesame',
  joinAddresses: names.map((name) => `${name}:9091`),
});

function formed(): { world: CoreWorld; boxes: CoreBox[] } {
  const world = new CoreWorld();
  const boxes = three.map((name) => world.start(name, seeking(three)));
  world.runFor(2_000);
  return { world, boxes };
}

const sizes = (boxes: readonly CoreBox[]) => boxes.map((box) => box.up.members().length);
const clusters = (world: CoreWorld) =>
  new Set(
    [...world.boxes.values()].flatMap(({ core }) => (core?.state === 'initialized' ? [core.identity.clusterId] : [])),
  );
const logged = ({ observations }: CoreBox) =>
  observations.flatMap((one) => (one.kind === 'health-warning' ? [one.reason] : []));

describe('D37: founding', () => {
  test('three members that start at once form one cluster, without a warning', () => {
    const { world, boxes } = formed();
    expect([sizes(boxes), clusters(world).size]).toEqual([[3, 3, 3], 1]);
    world.runFor(120_000);
    expect(boxes.flatMap((box) => [...warningTexts(box.up.warnings()), ...logged(box)])).toEqual([]);
  });

  test('members behind one name form one cluster, although it lists each of them alone at first', () => {
    const world = new CoreWorld();
    const all: string[] = [];
    const boxes = three.map((name) =>
      world.start(name, { ...seeking(['all']), lookUpJoinName: () => (all.length > 0 ? all : [`${name}:9091`]) }),
    );
    world.runFor(2_000);
    all.push(...seeking(three).joinAddresses);
    world.runFor(3_000);
    expect([sizes(boxes), clusters(world).size]).toEqual([[3, 3, 3], 1]);
  });

  test('members that get older and newer answers from DNS in turn never form a second cluster', () => {
    for (let seed = 1; seed <= Number(process.env['DISCOVERY_SEEDS'] ?? 8); seed++) {
      const random = seededRandom(seed);
      const world = new CoreWorld(seed);
      const names = ['a', 'b', 'c', 'd', 'e'];
      shuffle(random, names);
      const seen = new Set<string>();
      world.beforeStep = () => clusters(world).forEach((id) => seen.add(id));
      const boxes = names.map((name, index) => {
        // An answer lists the members that had started when a cache stored it. The first two see only each other.
        let least = Math.max(2, index + 1);
        const lookUpJoinName = () => {
          if (randomBelow(random, 8) === 0) least++;
          return seeking(names.slice(0, least - randomBelow(random, 2) * Number(least > 2))).joinAddresses;
        };
        return world.start(name, { ...seeking(['all']), lookUpJoinName });
      });
      world.runUntil(() => sizes(boxes).every((size) => size === names.length), 60_000);
      expect({ seed, sizes: sizes(boxes), seen: seen.size }).toEqual({ seed, sizes: [5, 5, 5, 5, 5], seen: 1 });
    }
  });

  test('in any order, and with lost calls, cut links and crashes, there is never a second cluster', () => {
    for (let seed = 1; seed <= Number(process.env['DISCOVERY_SEEDS'] ?? 8); seed++) {
      const random = seededRandom(seed);
      const world = new CoreWorld(seed);
      const names = ['a', 'b', 'c', 'd', 'e'].slice(0, 2 + (seed % 4));
      const seen = new Set<string>();
      world.beforeStep = () => clusters(world).forEach((id) => seen.add(id));
      world.fate = () => ['lose-request', 'lose-answer'][randomBelow(random, 10)] ?? 'deliver';
      shuffle(random, names);
      const boxes: CoreBox[] = [];
      const any = () => boxes[randomBelow(random, boxes.length)];
      for (const name of names) {
        const listed = [...names];
        shuffle(random, listed);
        boxes.push(world.start(name, seeking(listed)));
        world.cut(any(), any());
        world.runFor([0, 0, 3, 12_000][randomBelow(random, 4)]);
      }
      for (const waitMs of [3, 2, 500, 11_000]) {
        world.runFor(waitMs);
        const box = any();
        world.crash(box);
        world.start(box.name);
      }
      world.heal();
      world.fate = () => 'deliver';
      world.runUntil(() => sizes(boxes).every((size) => size === names.length), 60_000);
      expect({ seed, sizes: sizes(boxes), seen: seen.size }).toEqual({
        seed,
        sizes: names.map(() => names.length),
        seen: 1,
      });
    }
  });

  test('two of three wait ten seconds for the third, which joins later', () => {
    const world = new CoreWorld();
    const boxes = ['b', 'c'].map((name) => world.start(name, seeking(three)));
    world.runFor(9_000);
    const early = sizes(boxes);
    world.runFor(2_000);
    const late = sizes(boxes);
    boxes.push(world.start('a', seeking(three)));
    world.runFor(1_000);
    expect([early, late, sizes(boxes)]).toEqual([
      [1, 1],
      [2, 2],
      [3, 3, 3],
    ]);
  });

  test.each([
    ['one member', () => ['a']],
    ['only the others', (name: string) => three.filter((other) => other !== name)],
  ])('the list may name %s', (_, listOf) => {
    const world = new CoreWorld();
    const boxes = three.map((name) => world.start(name, seeking(listOf(name))));
    world.runFor(5_000);
    expect(sizes(boxes)).toEqual([3, 3, 3]);
  });

  test('a member recognizes itself under another name', () => {
    const world = new CoreWorld();
    world.resolve = (_from, address) => address.replace('.example', '');
    const boxes = three.map((name) => world.start(name, seeking(three.map((one) => `${one}.example`))));
    world.runFor(2_000);
    expect(sizes(boxes)).toEqual([3, 3, 3]);
  });

  test('numbers in names are compared as numbers, so that a larger cluster has the same founders', () => {
    expect(inFoundingOrder(['k-10:1', 'k-2:1', 'k-1:1', 'k-2:1'])).toEqual(['k-1:1', 'k-2:1', 'k-10:1']);
  });
});

describe('D37: joining', () => {
  test('a cluster that was formed by hand adds a member that it has no address for', () => {
    const world = new CoreWorld();
    const [a, b] = ['a', 'b'].map((name) => world.start(name, { joinSecret: 'sesame' }));
    world.ask(a, { kind: 'add-member', rpc: b.rpc });
    const d = world.start('d', seeking(three));
    world.runFor(1_000);
    expect(sizes([a, b, d])).toEqual([3, 3, 3]);
  });

  test('a new member takes no data until it has joined, or has looked for 15 s', () => {
    const { world } = formed();
    const boxes = [world.start('d', seeking(three)), world.start('e', seeking(['f', 'g']))];
    const after = (ms: number) => {
      world.runFor(ms);
      return boxes.map(({ isSettled }) => isSettled);
    };
    expect([after(0), after(14_000), after(2_000)]).toEqual([
      [false, false],
      [true, false],
      [true, true],
    ]);
  });

  test('a member with another secret stays alone, and says why', () => {
    const { world, boxes } = formed();
    const d = world.start('d', { ...seeking(['a', 'e']), joinSecret: 'other' });
    world.runFor(30_000);
    const warning = expect.stringContaining('(a:9091: has another join secret; e:9091: connection refused)');
    expect([sizes([...boxes, d]), warningTexts(d.up.warnings()), logged(d)]).toEqual([
      [3, 3, 3, 1],
      [warning],
      [warning],
    ]);
  });

  test('D10: a removed member stays out, also after a restart, until a user adds it', () => {
    const { world, boxes } = formed();
    const [a, , c] = boxes;
    world.ask(a, { kind: 'remove-member', id: c.id });
    world.runFor(70_000);
    world.crash(c);
    world.start('c');
    world.runFor(70_000);
    expect([sizes(boxes), warningTexts(c.up.warnings())]).toEqual([
      [2, 2, 1],
      [expect.stringContaining('it was removed')],
    ]);
    world.ask(a, { kind: 'add-member', rpc: c.rpc });
    world.runFor(1_000);
    expect(sizes(boxes)).toEqual([3, 3, 3]);
  });

  test('D10: a removed member stays out on a backup from before it joined', () => {
    const world = new CoreWorld();
    const boxes = three.map((name) => world.start(name, seeking(three)));
    const [a, , c] = boxes;
    const backup = structuredClone(c.rows);
    world.runFor(2_000);
    world.ask(a, { kind: 'remove-member', id: c.id });
    world.crash(c);
    c.rows.clear();
    for (const [table, rows] of backup) c.rows.set(table, rows);
    world.start('c');
    world.runFor(5_000);
    expect([sizes(boxes), logged(a)]).toEqual([[2, 2, 1], [expect.stringContaining('was removed')]]);
  });

  test('a member that has lost its data joins under a new ID, and removes its old one', () => {
    const { world, boxes } = formed();
    const [a] = boxes;
    world.crash(a);
    world.runFor(100);
    a.rows.clear();
    world.start('a');
    world.runFor(45_000);
    const ids = boxes.map(({ id }) => id).toSorted();
    expect(boxes.map((box) => box.up.members().map(({ record }) => record.id))).toEqual([ids, ids, ids]);
  });

  test('members warn if their list spans two clusters', () => {
    const { world, boxes } = formed();
    const [a, b, c] = boxes;
    for (const box of boxes) world.crash(box);
    for (const box of [b, c]) box.rows.clear();
    for (const name of ['b', 'c']) world.start(name);
    world.runFor(12_000);
    world.start('a');
    world.runFor(61_000);
    for (const box of [a, b])
      expect(warningTexts(box.up.warnings())).toContainEqual(expect.stringContaining('belongs to another cluster'));
  });
});

describe('D2: IP addresses', () => {
  /** Each member announces the address 10.0.0.N, and `at` says who really has it. */
  function announced(at: Record<string, string>) {
    const world = new CoreWorld();
    const calls: string[] = [];
    world.resolve = (_from, address) => at[address] ?? address;
    world.fate = (from, _to, { address, request }) => {
      if (from.name === 'a' && request.kind === 'probe') calls.push(address);
      return 'deliver';
    };
    const boxes = three.map((name, index) => world.start(name, { ...seeking(three), ip: `10.0.0.${index + 1}` }));
    world.runFor(60_000);
    calls.length = 0;
    world.runFor(120_000);
    return { boxes, called: [...new Set(calls)].toSorted() };
  }
  const right = { '10.0.0.1:9091': 'a:9091', '10.0.0.2:9091': 'b:9091', '10.0.0.3:9091': 'c:9091' };

  test('members are called at the addresses that they announce', () => {
    expect(announced(right).called).toEqual(['10.0.0.2:9091', '10.0.0.3:9091']);
  });

  test.for(['nobody:9091', 'c:9091', 'a:9091'])('a member whose address leads to %s is called by name', (other) => {
    const { boxes, called } = announced({ ...right, '10.0.0.2:9091': other });
    expect([called, sizes(boxes)]).toEqual([
      ['10.0.0.3:9091', 'b:9091'],
      [3, 3, 3],
    ]);
  });
});
