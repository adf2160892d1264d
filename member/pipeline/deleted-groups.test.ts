import { expect, onTestFinished, test, vi } from 'vitest';
import { GroupTable } from './engine/groups.ts';
import { postedRows } from './testing/random-series.ts';
import { RunningScript } from './testing/run-script.ts';
import { wholeOutput } from './testing/whole-output.ts';

const deleting = '|barrier().idle(2s).delete(TRUE)';

function running(nodes: string, { a = ".groupBy('h')", b = a, afterB = deleting } = {}) {
  const script = new RunningScript(`var a = stream|from().measurement('a')${a}${deleting}
    var b = stream|from().measurement('b')${b}${afterB}
    ${nodes}|httpOut('o')|httpPost('http://collector/o')`);
  return {
    script,
    groups: () => wholeOutput(script.run, 'o')?.series?.filter(Boolean).length ?? 0,
    passTo: (ms: number) => {
      script.passTo(ms);
      script.world.answerAll();
    },
    posted: () =>
      postedRows(script.posted('o'))
        .flat()
        .map(({ values }) => values),
  };
}

const byName = { a: ".groupBy('h').groupByMeasurement()" };

test.each([
  ["a|join(b).as('a', 'b')", {}],
  ["a|join(b).as('a', 'b')|eval(lambda: 1).as('v')|groupBy('h')", {}],
  ["a|join(b).as('a', 'b').on('h').deleteAll(TRUE)", { a: ".groupBy('h', 'disk')", b: ".groupBy('h')" }],
  ["a|join(a).as('a', 'b').streamName('c')", byName],
  ['a|union(b)', {}],
  ['a|union(b)', { afterB: '' }],
  ["a|union(b).rename('c')", byName],
])('a deleted group leaves %s and the nodes after it (%j)', (nodes, options) => {
  const { script, groups, passTo } = running(nodes, options);
  script.write('a,h=x,disk=1 v=1 1000000000', 'b,h=x v=2 1000000000');
  const before = groups();
  passTo(2_000);
  expect([before, groups()]).toEqual([1, 0]);
});

test('a union passes on its waiting points before it deletes their group', () => {
  const { script, groups, passTo, posted } = running('a|union(b)');
  script.write('a,h=x v=1 1000000000', 'b,h=y v=2 2000000000', 'b,h=y v=3 2500000000');
  passTo(2_000);
  expect([posted().map(({ v }) => v), groups()]).toEqual([[1, 2, 3], 0]);
});

test('an outer join fills a point whose partner has fallen silent, before it deletes the group', () => {
  const { script, passTo, posted } = running("a|join(b).as('a', 'b').fill(0.0)");
  script.write('a,h=x v=1 1000000000', 'b,h=x v=2 1000000000');
  passTo(1_000);
  script.write('a,h=x v=3 2000000000');
  passTo(2_000);
  expect([posted().at(-1), script.stat('join6', 'working_cardinality')]).toMatchObject([{ 'a.v': 3, 'b.v': 0 }, 0]);
});

test('flatten emits its waiting point at a barrier', () => {
  const { script, passTo, posted } = running("a|flatten().on('disk')");
  script.write('a,h=x,disk=1 v=1 1000000000', 'a,h=x,disk=2 v=2 1000000000');
  passTo(2_000);
  expect(posted()).toMatchObject([{ '1.v': 1, '2.v': 2 }]);
});

/** Ten hosts begin each second, and report for three seconds. Their names come round again, and one host stays. */
function churned(nodes: string) {
  const { script, passTo } = running(nodes);
  for (let second = 0; second < 45; second++) {
    const hosts = ['stays', ...Array.from({ length: 30 }, (_, at) => `h${(10 * second + at) % 400}`)];
    for (const name of 'ab') script.write(...hosts.map((h, v) => `${name},h=${h},disk=1 v=${v} ${second}000000000`));
    passTo(1000 * (second + 1));
  }
  return JSON.stringify(script.posted('o'));
}

test.each([
  "a|default().tag('rack', 'r1')|derivative('v')|stateCount(lambda: count() > 1)",
  "a|window().period(2s).every(1s)|mean('v')|cumulativeSum('mean')",
  "a|join(b).as('a', 'b').on('h')",
  "a|union(b)|flatten().on('disk')",
  `a|alert().crit(lambda: "v" > 15).stateChangesOnly().idTag('id')`,
  'a|stats(1s)|barrier().idle(2s).delete(TRUE)',
])('the numbers of deleted groups are used again, and %s computes the same', (nodes) => {
  onTestFinished(() => void vi.restoreAllMocks());
  const sweep = vi.spyOn(GroupTable.prototype, 'sweep');
  const swept = churned(nodes);
  expect(sweep.mock.contexts.at(-1).size).toBeLessThan(150);
  vi.spyOn(GroupTable.prototype, 'isSweepDue', 'get').mockReturnValue(false);
  expect(swept).toBe(churned(nodes));
});
