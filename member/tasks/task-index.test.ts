import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LineProtocolParser } from '../influx/line-protocol/parse.ts';
import { definePipeline } from '../pipeline/define.ts';
import { FakeWorld } from '../pipeline/testing/fake-world.ts';
import { TaskRunner } from './task-runner.ts';

/** Without the index, `from` also finds fields in the points that are meant for other tasks. */
const comparable = (stats) => ({
  ...stats,
  nodes: stats.nodes.map((node) => (node.name.startsWith('from') ? { ...node, neverFound: undefined } : node)),
});

function member(scripts: readonly string[], isIndexed: boolean) {
  const [runner, world, parser] = [new TaskRunner(), new FakeWorld(), new LineProtocolParser()];
  const start = (id: string, script: string) => {
    const dbrps = [{ db: 'd', rp: 'r' }, ...(id === 't1' ? [{ db: 'other', rp: 'r' }] : [])];
    runner.stop(id);
    runner.start({ id, dbrps }, definePipeline(script).value, world.environment(id), null);
  };
  for (const [at, script] of scripts.entries()) start(`t${at}`, script);
  return {
    reload: (at: number) => start(`t${at % scripts.length}`, scripts[at % scripts.length]),
    write: (lines: string, database = 'd') => {
      const request = { database, retentionPolicy: 'r', precision: 's', nowNs: 0n };
      const body = parser.parse(new TextEncoder().encode(lines), request).value;
      const targets = isIndexed ? runner.beginWrite(database, 'r', body, world.nowMs) : runner.targets(database, 'r');
      for (const id of targets) runner.deliver(id, body);
      return targets;
    },
    pass(ms: number) {
      world.nowMs += ms;
      runner.wake(world.nowMs);
    },
    neverFound: (id: string) => runner.stats(id).nodes.flatMap(({ neverFound = [] }) => neverFound),
    seen: () => ({
      alerts: world.publications.map(({ task, event, level, timeNs }) => [task, event, level, timeNs]),
      errors: world.logs,
      tasks: runner
        .executingIds()
        .map((id) => [id, comparable(runner.stats(id)), runner.counters(id), runner.working(id)]),
    }),
  };
}

const host = fc.constantFrom('a', 'b', 'c', 'd');
const measurement = fc.constantFrom('cpu', 'mem');
const part = fc.oneof(
  { weight: 5, arbitrary: host.map((one) => `"host" == '${one}'`) },
  host.map((one) => `'${one}' == "host"`),
  fc.tuple(host, host).map(([one, other]) => `("host" == '${one}' OR "host" == '${other}')`),
  fc.constantFrom(`"dc" == 'x'`, `"dc" != 'x'`, `"dc" =~ /y/`, `("dc" == 'x' OR "host" == 'a')`, `"host" == ''`),
  fc.constantFrom('"v" > 0', '"missing" > 0', 'count() > 2', `"v" == 'text'`, 'isPresent("w")', `"v" + 'a' == 'b'`),
);
const from = fc
  .tuple(fc.oneof({ weight: 9, arbitrary: measurement }, fc.constant('')), fc.array(part, { maxLength: 3 }))
  .map(([name, parts]) => {
    const where = parts.length === 0 ? '' : `.where(lambda: ${parts.join(' AND ')})`;
    return `stream|from().measurement('${name}').groupBy('host')${where}`;
  });
const rule = fc.constantFrom(
  '|alert().crit(lambda: "v" > 0)',
  '|window().period(2s).every(1s)|alert().crit(lambda: "v" > 0)',
  '|deadman(0.0, 1s)',
);
const script = fc.oneof(
  { weight: 6, arbitrary: fc.tuple(from, rule).map(([source, rest]) => `${source}${rest}.topic('t')`) },
  fc
    .tuple(from, from)
    .map(([one, other]) => `var a = ${one}\n${other}|union(a)|alert().crit(lambda: "v" > 0).topic('t')`),
  from.map((source) => `${source}|log()\nstream|deadman(1.0, 1s).topic('t')`),
);
const point = fc.tuple(
  measurement,
  fc.oneof({ weight: 12, arbitrary: host.map((one) => `,host=${one}`) }, fc.constant('')),
  fc.oneof({ weight: 6, arbitrary: fc.constantFrom(',dc=x', ',dc=y') }, fc.constant('')),
  fc.oneof(
    { weight: 12, arbitrary: fc.constantFrom(' v=0', ' v=1') },
    fc.constantFrom(' w=1', ' v=1,host="a"', ' v=1,dc=1'),
  ),
);
const step = fc.record({
  points: fc.array(point, { minLength: 1, maxLength: 3 }),
  database: fc.constantFrom('d', 'd', 'd', 'other'),
  afterMs: fc.constantFrom(0, 300, 1_100, 5_000),
  act: fc.constantFrom('', '', '', 'read', 'reload'),
});

test('the index changes no alert, error or counter', async () => {
  let skipped = 0;
  const steps = fc.array(step, { minLength: 5, maxLength: 20 });
  const property = fc.property(fc.array(script, { minLength: 16, maxLength: 24 }), steps, (scripts, all) => {
    const [plain, indexed] = [member(scripts, false), member(scripts, true)];
    const reads = [[], []];
    for (const [at, { points, database, afterMs, act }] of all.entries()) {
      const lines = points.map((one) => `${one.join('')} ${at}`).join('\n');
      skipped += plain.write(lines, database).length - indexed.write(lines, database).length;
      for (const [side, one] of [plain, indexed].entries()) {
        one.pass(afterMs);
        if (act === 'reload') one.reload(at);
        if (act === 'read' || at === all.length - 1) reads[side].push(one.seen());
      }
    }
    expect(reads[1]).toEqual(reads[0]);
  });
  await fc.assert(property, { numRuns: Number(process.env.INDEX_RUNS ?? 15) });
  expect(skipped).toBeGreaterThan(100);
});

test("a host's write visits only its own tasks, unless it lacks the tag", () => {
  const scripts = ['a', 'b', 'c', 'a'].map(
    (name) =>
      `stream|from().measurement('cpu').where(lambda: "cpu" == 'total' AND "host" == '${name}' AND "v" > 0)|log()`,
  );
  const { write } = member([...scripts, `stream|from().measurement('mem')|log()`], true);
  expect(write('cpu,cpu=total,host=a v=1 1')).toEqual(['t0', 't3']);
  expect(write('cpu,cpu=cpu0,host=a v=1 1\nmem,host=a v=1 1')).toEqual(['t4']);
  expect(write('cpu,cpu=total v=1 1')).toEqual(['t0', 't1', 't2', 't3']);
  // A name that is both a tag and a field is an error, wherever the condition has it.
  expect(write('cpu,cpu=total,host=a,v=x v=1 1')).toEqual(['t0', 't1', 't2', 't3']);
});

test("a tag that only other tasks' points have had doesn't count as never found", () => {
  const scripts = ['a', 'b', 'c'].map(
    (name) => `stream|from().measurement('cpu').where(lambda: "host" == '${name}')|log()`,
  );
  const { write, neverFound } = member(scripts, true);

  write('cpu v=1 1');
  expect(neverFound('t1')).toEqual(['host']);

  expect(write('cpu,host=a v=1 2')).toEqual(['t0']);
  expect(neverFound('t1')).toEqual([]);
});
