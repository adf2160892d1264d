/** Rules whose groups are not their alerts: one group has several IDs in turn, or the points of several hosts. */
import { describe, expect, test } from 'vitest';
import { from, TaskBench } from './testing/task-bench.ts';

describe.for([1, 3])('on %i members, an ID with a tag that changes with the fault', (count) => {
  async function toldOfThreeFaults(options, { waitMs = 3_000, between = async () => undefined } = {}) {
    const alert = `|alert().id('{{ index .Tags "result" }}').crit(lambda: "v" > 90).stateChangesOnly()${options}`;
    const bench = await TaskBench.open(count, { t: `${from}${alert}.topic('alerts')` });
    for (let second = 0; second < 12; second++) {
      const isFaulty = second % 4 >= 2;
      await bench.lines(second, [isFaulty ? 'm,h=a,result=down v=95' : 'm,h=a,result=up v=0'], undefined, waitMs);
      if (second === 4) await between(bench);
    }
    await bench.wait(30_000);
    return bench.toldAt();
  }

  test('pages for each fault, and tells each recovery', async () => {
    const told = ['down=CRITICAL@2', 'up=OK@4', 'down=CRITICAL@6', 'up=OK@8', 'down=CRITICAL@10'];
    expect(await toldOfThreeFaults('')).toEqual(told);
  });

  const pages = ['down=CRITICAL@2', 'down=CRITICAL@6', 'down=CRITICAL@10'];

  test.for([3_000, 0])('pages for each fault without recoveries, with %i ms between points', async (waitMs) => {
    expect(await toldOfThreeFaults('.noRecoveries()', { waitMs })).toEqual(pages);
  });

  test('pages for each fault across a restart', async () => {
    const between = (bench) => bench.restart();
    expect(await toldOfThreeFaults('.noRecoveries()', { between })).toEqual(pages);
  });
});

describe("an ungrouped rule without recoveries, whose hosts' points reach the members in different orders", () => {
  const script = `stream|from().measurement('m')|alert().warn(lambda: "v" > 70).crit(lambda: "v" > 90).noRecoveries().topic('alerts')`;

  test.for([0, 300])('reports each point, with %i ms between them', async (waitMs) => {
    const bench = await TaskBench.open(3, { t: script });
    const values = [80, 95, 1, 80, 95];
    const sent = [];

    for (let first = 0; first < 50; first += 5) {
      for (let turn = 0; turn < 5; turn++) {
        for (const member of [0, 1, 2]) {
          const host = (4 * first + (member + 1) * turn + Math.floor(first / 10) + member) % 5;
          await bench.lines(first + host, [`m,h=${host} v=${values[host]}`], [member], 0);
        }
        await bench.wait(waitMs);
      }
      await bench.wait(4_000);
      sent.push(`WARNING@${first}`, `CRITICAL@${first + 1}`, `WARNING@${first + 3}`, `CRITICAL@${first + 4}`);
    }

    await bench.wait(30_000);
    const told = bench.toldAt().map((one) => one.split('=')[1]);
    expect(new Set(told)).toEqual(new Set(sent));
    // A member that disagrees about the last level says its own again once the data pauses.
    expect(told.length).toBeLessThanOrEqual(1.1 * sent.length);
  });
});
