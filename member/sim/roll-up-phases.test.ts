import { describe, expect, test } from 'vitest';
import { byHost, TaskBench } from './testing/task-bench.ts';

const query = `batch|query('SELECT sum(v) FROM "db"."rp".m').period(1m).every(1m)`;
const rollUp = `${query}|influxDBOut().database('db')`;
const epochMs = Date.parse('2026-10-01T00:00:00Z');

async function open(count) {
  const bench = await TaskBench.open(count, {});
  const { cluster } = bench;
  const asked = new Map();
  cluster.answerQuery = (statement) => {
    const range = /time >= '(.+?)' AND time < '(.+?)'/.exec(statement).slice(1);
    const seconds = range.map((time) => Math.round((Date.parse(time) - epochMs) / 1_000));
    asked.set(range.join(), seconds.join('-'));
    return '{"results":[{}]}';
  };

  const runUntil = (second) => bench.wait(1_000 * second - cluster.world.nowMs);
  async function defineAt(second, script, member) {
    await runUntil(second);
    cluster.define('t', script, [member]);
  }
  /** The different ranges that were read, in seconds. */
  const ranges = () => [...asked.values()];
  return { cluster, runUntil, defineAt, ranges };
}

/** The first member runs the script alone from second 20. The second one joins it at second 150. */
async function grow(script) {
  const lab = await open(2);
  const { cluster, runUntil, defineAt } = lab;
  cluster.crash(1);
  await cluster.finish(cluster.member(0).removeMember(cluster.install(1)));
  await defineAt(20, script, 0);

  await runUntil(150);
  cluster.beginAdding(1, 0);
  await defineAt(160, script, 1);
  return lab;
}

describe('D53: a roll-up without align()', () => {
  test('reads the same ranges on all members', async () => {
    const { runUntil, defineAt, ranges } = await open(3);
    for (const member of [0, 1, 2]) await defineAt(20 + 7 * member, rollUp, member);
    await runUntil(190);
    expect(ranges()).toEqual(['0-60', '60-120', '120-180']);
  });

  test('keeps its own times on a standalone member', async () => {
    const { runUntil, defineAt, ranges } = await open(1);
    await defineAt(20, rollUp, 0);
    await runUntil(150);
    expect(ranges()).toEqual(['20-80', '80-140']);
  });

  test('neither skips nor doubles a range when the cluster grows', async () => {
    const { runUntil, ranges } = await grow(rollUp);
    await runUntil(310);
    expect(ranges()).toEqual(['20-80', '80-140', '140-180', '180-240', '240-300']);
  });

  test('remembers through a restart where its last range has ended', async () => {
    const { cluster, runUntil, ranges } = await grow(rollUp);
    cluster.stop(0);
    await cluster.start(0);
    await runUntil(250);
    expect(ranges()).toEqual(['20-80', '80-140', '140-180', '180-240']);
  });

  test('gives an alert no shorter range', async () => {
    const alert = `|alert().crit(lambda: "sum" < 5)${byHost}`;
    const { runUntil, ranges } = await grow(`var data = ${query}\ndata|influxDBOut().database('db')\ndata${alert}`);
    await runUntil(250);
    expect(ranges()).toEqual(['20-80', '80-140', '120-180', '140-200', '180-240']);
  });

  test('differs from a rule that only alerts, whose members keep their own times', async () => {
    const { runUntil, defineAt, ranges } = await open(2);
    for (const member of [0, 1])
      await defineAt(20 + 7 * member, `${query}|alert().crit(lambda: "sum" < 5)${byHost}`, member);
    await runUntil(100);
    expect(ranges()).toEqual(['20-80', '27-87']);
  });
});
