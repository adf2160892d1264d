import { describe, expect, test } from 'vitest';
import { textHash } from '../../../base/values/murmur3.ts';
import { randomBelow, seededRandom } from '../../../base/cores/random.ts';
import { CopyingScript } from '../../testing/copying-script.ts';

const startMs = 1_799_990_000_000;
const window = '|window().period(2m).every(20s).align()';
const relative = `data|shift(2m)|join(data).as('a', 'b')`;

const pipelines = [
  `data${window}|sum('v')`,
  `data|window().period(2m).every(70s)|sum('v')`,
  `data|window().periodCount(9).everyCount(2)|sum('v')`,
  `stream|from().measurement('m')${window}|count('v')`,
  relative,
  `${relative}.fill(0.0)${window}|sum('a.v')`,
  `var mean = data${window}|mean('v')\nmean|shift(2m)|join(mean).as('a', 'b')`,
  `data${window}|max('v')|join(data).as('a', 'b').tolerance(20s)`,
  `data|derivative('v')${window}|sum('v')`,
  `data|eval(lambda: sigma("v"), lambda: count()).as('s', 'c')|movingAverage('s', 7)`,
  `data|cumulativeSum('big')|difference('cumulativeSum')|elapsed('difference', 1s)`,
  `data|sample(3)|changeDetect('isUp')|cumulativeSum('v')`,
  `data|stateCount(lambda: "v" > 2)|stateDuration(lambda: "state_count" > 1)`,
];

/** With 55, a late point has the series and time of a copied one. */
const seeds = [0, 1, 2, 55];

type Draw = (below: number) => number;

/** Host `b` has two series. Until the last steps, points are also late, tied or misdated. */
function drawWrites(draw: Draw, isMessy: boolean): string[] {
  const line = (tags: string, step: number): string =>
    `m,${tags} v=${draw(50)},big=${2n ** 60n + BigInt(draw(9))}i,isUp=${draw(2) === 0},note="x" ${startMs + 10_000 * step}`;

  return Array.from({ length: 60 }, (_, step) => {
    const lines = ['h=a', 'h=b,cpu=0', 'h=b,cpu=1'].map((tags) => line(tags, step));
    if (step % 7 === 0) lines.push(line('h=rare', step));
    if (isMessy && step < 35 && draw(4) === 0) lines.push(line('h=a', step - [0, 1, 2.5, -9_000][draw(4)]));

    const cut = draw(lines.length);
    return cut === 0 ? [lines.join('\n')] : [lines.slice(0, cut).join('\n'), lines.slice(cut).join('\n')];
  }).flat();
}

/** The requester starts late, and is ahead or behind. Both get writes between the pages. Returns the writes with wrong results. */
function playCopy(nodes: string, seed: number): number[] {
  const random = seededRandom(seed);
  const draw: Draw = (below) => randomBelow(random, below);
  const writes = drawWrites(draw, seed % 2 === 1);
  const undisturbed = new CopyingScript(nodes);
  const expected = writes.map((lines) => undisturbed.write(lines).map(({ text }) => text));

  const donor = new CopyingScript(nodes);
  const requester = new CopyingScript(nodes, true);
  const first = 30 + draw(10);
  const skew = draw(7) - 3;
  const pageLength = [1, 2_000, 1e6][draw(3)];
  const wrong: number[] = [];
  let given = 0;
  let pages: Iterator<string, void> | undefined;
  let isComplete = false;

  donor.world.nowMs = 3_600_000;
  requester.copy.onInvalidated = () => {
    isComplete = false;
    pages = undefined;
    requester.copy.beginTaking();
  };
  requester.copy.beginTaking();

  for (let next = first; next < writes.length; next++) {
    const results = requester.write(writes[next]);
    const warm = results.filter(({ isWarm }) => isWarm).map(({ text }) => text);
    const hasFalseResult = isComplete && !warm.every((text) => expected[next].includes(text));
    const endsOtherwise = next >= writes.length - 10 && warm.join() !== expected[next].join();
    if (hasFalseResult || endsOtherwise) wrong.push(next);

    // A member gives nothing before it has had the requester's first write.
    while (given <= Math.min(next + skew, writes.length - 1)) donor.write(writes[given++]);
    for (let left = given > first ? draw(12) : 0; left > 0 && !isComplete; left--) {
      pages ??= donor.copy.give(requester.copy.missingGroups(), pageLength);
      const result = requester.copy.take(pages.next().value, Infinity);
      expect(result).not.toBe('refused');
      expect(requester.takeResults()).toEqual([]);

      if (result !== 'more') pages = undefined;
      isComplete = result === 'complete';
    }
  }
  return wrong;
}

test.each(pipelines)('after a copy, every warm result is that of an undisturbed run: %s', (nodes) => {
  for (const seed of seeds) expect(playCopy(nodes, seed), `seed ${seed}`).toEqual([]);
});

const point = (step: number, offsetMs = 0): string => `m,h=a v=${step} ${startMs + 10_000 * step + offsetMs}`;
const texts = (results: readonly { text: string }[]): string[] => results.map(({ text }) => text);

/** The donor has had the steps up to 20, and the requester only the last one. */
function openPair(nodes: string, requesterOffsetMs = 0) {
  const donor = new CopyingScript(nodes);
  const requester = new CopyingScript(nodes, true);
  for (let step = 0; step <= 20; step++) donor.write(point(step));

  requester.copy.beginTaking();
  requester.write(point(20, requesterOffsetMs));
  return { donor, requester, page: donor.copy.give([], Infinity).next().value };
}

test.each([pipelines[0], relative, `data|eval(lambda: sigma("v"), lambda: spread("v")).as('a', 'b')`])(
  'taking twice changes nothing: %s',
  (nodes) => {
    const { donor, requester, page } = openPair(nodes);
    expect(requester.copy.take(page, Infinity)).toBe('complete');
    requester.copy.beginTaking();
    expect(requester.copy.take(page, Infinity)).toBe('complete');

    for (let step = 21; step < 40; step++) expect(requester.write(point(step))).toEqual(donor.write(point(step)));
  },
);

test('a second copy keeps the points that the donor lacks, but not those that it has dated otherwise', () => {
  const nodes = `stream|from().measurement('m')${window}|count('v')`;
  const [donor, requester, whole] = [
    new CopyingScript(nodes),
    new CopyingScript(nodes, true),
    new CopyingScript(nodes),
  ];
  const of = (host: string, step: number, offsetMs = 0): string => point(step, offsetMs).replace('h=a', `h=${host}`);
  for (let step = 0; step <= 20; step++) {
    for (const run of [donor, whole]) run.write(`${of('undated', step, -3_000)}\n${point(step)}`);
    requester.write(`${of('undated', step, step % 2 === 0 ? -2_990 : -5_000)}\n${point(step)}`);
    for (const run of step < 19 ? [donor, requester, whole] : [requester, whole]) run.write(of('slow', step));
  }
  for (const run of [donor, requester, whole]) run.write(point(21));

  requester.copy.beginTaking(true);
  expect(requester.copy.take(donor.copy.give([], Infinity).next().value, Infinity)).toBe('complete');
  for (let step = 22; step < 40; step++) expect(requester.write(point(step))).toEqual(whole.write(point(step)));
});

test('a backlog that comes after the copy does not count twice', () => {
  const { donor, requester, page } = openPair(pipelines[0]);
  requester.copy.take(page, Infinity);
  for (const run of [donor, requester]) run.write(point(21));

  requester.write(`${point(18)}\n${point(19)}`);
  expect(requester.write(point(22))).toEqual(donor.write(point(22)));
});

describe.each(['donor', 'requester'] as const)('an edit on the %s', (edited) => {
  test.each([pipelines[0], `data|cumulativeSum('v')`, `data|stateCount(lambda: TRUE)`])(
    'makes a requester that is behind count nothing twice: %s',
    (nodes) => {
      const { donor, requester } = openPair(nodes);
      const ahead = `${point(21)}\n${point(22)}`;
      donor.write(ahead);

      if (edited === 'donor') donor.edit();
      expect(requester.copy.take(donor.copy.give([], Infinity).next().value, Infinity)).toBe('complete');
      if (edited === 'requester') requester.edit();

      requester.write(ahead);
      for (const step of [23, 24]) expect(texts(requester.write(point(step)))).toEqual(texts(donor.write(point(step))));
    },
  );
});

test('a busy requester keeps no points until a copy begins, and takes none that leaves a hole', () => {
  const { donor, requester, page } = openPair(`data|cumulativeSum('v')`);
  const lines = Array.from({ length: 300 }, (_, index) => point(21 + index)).join('\n');
  for (const run of [donor, requester]) run.write(lines);
  expect(requester.copy).toHaveProperty('isRecording', false);

  expect(requester.copy.take(page, Infinity)).toBe('incomplete');
  expect(requester.copy.take(donor.copy.give([], Infinity).next().value, Infinity)).toBe('complete');
  expect(requester.write(point(321))).toEqual(donor.write(point(321)));
});

test.each([-3, 3])('points that the requester has dated %i ms apart leave it cold', (offsetMs) => {
  const { donor, requester, page } = openPair(`data|movingAverage('v', 5)`, offsetMs);
  requester.copy.take(page, Infinity);
  expect(donor.write(point(21))).toMatchObject([{ isWarm: true }]);
  expect(requester.write(point(21, offsetMs)).filter(({ isWarm }) => isWarm)).toEqual([]);
});

test.each([
  ['is cut off', (page: string) => page.slice(0, 200), Infinity],
  ['lacks points', (page: string) => page.replace(/.*"points".*\n/, ''), Infinity],
  ['has values of another type', (page: string) => page.replace('"type":"float"', '"type":"string"'), Infinity],
  ['has another state', (page: string) => page.replace('"values":["m",', '"values":["m",1,'), Infinity],
  ['does not fit into memory', (page: string) => page.replace(/"bytes":[\d.]+/, '"bytes":2e6'), 1e6],
])('a copy that %s is refused, and changes nothing', (_, change, freeBytes) => {
  const { requester, page } = openPair(pipelines[0]);
  expect(requester.copy.take(change(page), freeBytes)).toBe('refused');
  expect(requester.write(point(22))).toEqual([{ text: 'a sum=20 1799990220', isWarm: false }]);
});

test('a large group is split into small pages', () => {
  const { donor, requester } = openPair(pipelines[0]);
  const lines = Array.from({ length: 99 }, (_, i) => point(21, i).replace(' v=', ` note="${'x'.repeat(9_000)}",v=`));
  for (const run of [donor, requester]) run.write(lines.join('\n'));

  const pages = [...donor.copy.give([], 1)];
  expect(Math.max(...pages.map(({ length }) => length))).toBeLessThan(70_000);
  for (const page of pages) requester.copy.take(page, Infinity);
  expect(texts(requester.write(point(22)))).toEqual(texts(donor.write(point(22))));
});

test('a barrier deletes a copied group that never reports again', () => {
  const { donor, requester } = openPair(`data|barrier().idle(30s).delete(TRUE)|cumulativeSum('v')`);
  const countGroups = () =>
    requester.run.stats().nodes.find(({ kind }) => kind === 'cumulativeSum')?.values['working_cardinality'];
  donor.write(point(20).replace('h=a', 'h=gone'));
  requester.copy.take(donor.copy.give([], Infinity).next().value, Infinity);

  expect(countGroups()).toBe(2);
  requester.run.wake(30_000);
  expect(countGroups()).toBe(0);
});

// Rule D49 lists the same.
test.each([
  `data|flatten().on('cpu')`,
  `data|combine(lambda: TRUE, lambda: TRUE).as('a', 'b')`,
  `data|sum('v')`,
  `${relative}.on('h')`,
  `var batches = data${window}\nbatches|shift(2m)|join(batches).as('a', 'b')`,
  `data|union(data|shift(1m))${window}`,
  `data|stats(10s)|derivative('emitted')`,
  `data|stateCount(lambda: count() > 1)`,
  `data|derivative('v')|groupBy('cpu')${window}`,
])('some state stays cold in %s', (nodes) => {
  expect(new CopyingScript(nodes).copiesAll).toBe(false);
});

// If a key changes, the next upgrade blinds such rules. If what is copied changes, raise `copyFormat`.
test('the keys and the format are those of the last release', () => {
  const copies = pipelines.map((nodes) => {
    const donor = new CopyingScript(nodes);
    for (let step = 0; step < 9; step++) donor.write(point(step).replace(' v=', ' big=1i,isUp=true,v='));

    expect(donor.copiesAll).toBe(true);
    const page = donor.copy.give([], Infinity).next().value;
    return `${donor.copy.key} ${textHash(page.replace(/"bytes":[\d.]+/, ''))}`;
  });
  expect(copies).toMatchInlineSnapshot(`
    [
      "84c682edc35a4613 63682c661a7c068f",
      "0c7a450d693ff500 9e1012e67728b915",
      "e3e26f1835baffd4 7d58d11513227044",
      "730b85615e6743ff ebce243b07491a84",
      "989966370ee8fd8a 4c49002635fce2a2",
      "b8661d2515672738 98201303aab03ef8",
      "2df5853bd1614752 67826fefc2b23030",
      "cffa6b3c4f861364 b245b6b295f8e91e",
      "b46fa4e6ed0646ac c8858b114b3c5c01",
      "d0851f8a865f9d16 d53b310827c57181",
      "8c6572c929bef196 aef4242eca402f47",
      "2e27077b56342f5a fefe215b2b83c867",
      "0f7d03d4bec4fe40 e9629f5e6414b8a6",
    ]
  `);
});
