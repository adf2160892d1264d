import { expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

// Each write has its point's second, the member that gets it, and the seconds until the next write.
test.for([
  ['one point reaches a member later', '1>0+3 1>1+0', []],
  ['each member gives the point its own time', '1>0+3 4>1+90 94>1+3 97>0+0', []],
  ['several writes reach a member later', '1>0+0 2>0+0 3>0+3 1>1+5 2>1+5 3>1+0', []],
  ['a member misses the second write', '1>0+3 1>1+1 2>1+0', [0]],
  ['a member misses the next run', '1>0+3 1>1+90 94>1+0', [0]],
  ['a member gets nothing', '1>0+0', [1]],
])('a rare job leaves a gap only where points are missing: %s', async ([, writes, blind]) => {
  const bench = await TaskBench.open(2, { t: `${from}|alert().crit(lambda: "v" > 5)${byHost}` });
  await bench.wait(3_000);
  for (const write of writes.split(' ')) {
    const [second, member, pause] = write.split(/[>+]/).map(Number);
    await bench.write(second, { a: 1 }, [member], pause * 1_000);
  }
  await bench.wait(30_000);
  const hasGap = (index) =>
    bench.cluster
      .member(index)
      .warnings()
      .some(({ code }) => code === 'data-gap');
  expect([0, 1].filter(hasGap)).toEqual(blind);
});
