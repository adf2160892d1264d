import { expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const delayPerMemberMs = 5_000;

/** The first member gets a point of an incident that the others have ended, and is about to ask them. */
async function openWithLateMember() {
  const bench = await TaskBench.open(3, { t: `${from}|alert().crit(lambda: "v" > 5)${byHost}` }, { delayPerMemberMs });
  bench.isTelegraf = true;

  await bench.write(0, { a: 1 });
  await bench.write(1, { a: 9 });
  await bench.write(2, { a: 9 }, [1, 2]);
  await bench.write(3, { a: 1 }, [1, 2], 1_500);
  await bench.write(2, { a: 9 }, [0], delayPerMemberMs - 500);
  return bench;
}

test('a member that stalls between its question and the answers pages for no incident that has ended', async () => {
  const bench = await openWithLateMember();
  const [late, ...others] = [0, 1, 2].map((member) => bench.cluster.process(member));

  // The others' pause only makes sure that the stall falls after the question.
  for (const process of others) process.freeze();
  await bench.wait(1_000);
  late.freeze();
  for (const process of others) process.thaw();
  await bench.wait(8_000);
  late.thaw();

  await bench.wait(20_000);
  expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
});

test('a member that has stalled still pages if the others really are silent', async () => {
  const script = `${from}|window().period(1s).every(1s).align()|last('v').as('v')|alert().crit(lambda: "v" > 5)${byHost}`;
  const bench = await TaskBench.open(3, { t: script }, { delayPerMemberMs });
  bench.isTelegraf = true;
  await bench.feed(5, { a: 1 });

  for (const member of [1, 2]) bench.cluster.process(member).freeze();
  await bench.feed(2, { a: 9 }, [0]);
  bench.cluster.process(0).freeze();
  await bench.wait(8_000);
  bench.cluster.process(0).thaw();

  await bench.wait(30_000);
  expect(bench.told()).toEqual(['a=CRITICAL']);
});
