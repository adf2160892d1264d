import { expect, test } from 'vitest';
import { FakeWorld } from '../../testing/fake-world.ts';
import { RunningScript } from '../../testing/run-script.ts';

class WorldWithTurns extends FakeWorld {
  readonly turns: (() => void)[] = [];

  override environment(taskId: string) {
    return { ...super.environment(taskId), nextTurn: (work) => void this.turns.push(work) };
  }

  /** Returns how many turns there were. */
  takeTurns(): number {
    let count = 0;
    for (; this.turns.length > 0; count++) this.turns.shift()();
    this.answerAll();
    return count;
  }
}

function forecasting(world: FakeWorld, points: number, season: number, windows: number): RunningScript {
  const window = `|window().periodCount(${points}).everyCount(${points})`;
  const script = new RunningScript(
    `stream|from()${window}|holtWinters('v', 3, ${season}, 1s)|httpPost('http://collector/o')`,
    world,
  );
  script.write(
    ...Array.from({ length: points * windows }, (_, i) => `m v=${100 + 9 * (i % season) + (i % 5)} ${i}000000000`),
  );
  return script;
}

test('a forecast takes many turns, and gives the same results in the same order as in one piece', () => {
  const world = new WorldWithTurns();
  const script = forecasting(world, 24, 6, 2);
  script.run.finish();
  expect([script.posted('o'), script.run.backlog()]).toEqual([[], 1]);
  expect(world.takeTurns()).toBeGreaterThan(4);
  expect(script.run.backlog()).toBe(0);
  expect(script.posted('o')).toHaveLength(2);
  expect(script.posted('o')).toEqual(forecasting(new FakeWorld(), 24, 6, 2).posted('o'));
});

test('a long season gives way after each turn, and ends with its task', () => {
  const world = new WorldWithTurns();
  const script = forecasting(world, 1008, 144, 1);
  for (let turn = 0; turn < 20; turn++) world.turns.shift()();
  expect([script.posted('o'), world.turns.length]).toEqual([[], 1]);
  script.run.close();
  expect(world.takeTurns()).toBe(1);
  expect(script.stat('holtWinters3', 'errors')).toBe(1);
});

test('a task that falls far behind skips batches and says so, without throttling the writers', () => {
  const world = new WorldWithTurns();
  const script = new RunningScript(
    `stream|from()|window().periodCount(2).everyCount(2)|holtWinters('v', 1, 0, 1s)`,
    world,
  );
  script.write(...Array.from({ length: 2020 }, (_, i) => `m v=1 ${i * 1990}000000000`));
  expect([script.run.backlog(), script.stat('holtWinters3', 'errors')]).toEqual([1, 5]);
  expect(JSON.stringify(world.logs.at(-1))).toContain('holtWinters is slower than its input');
});
