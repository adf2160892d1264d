import { expect, test } from 'vitest';
import { warning } from '../../member/health/warnings/warning.ts';
import { eventLines } from '../../renderer/features/timeline/event-lines.ts';
import { SimulatedCluster } from './simulated-cluster.ts';

test('the members tell a night that nobody has watched, and a restart does not end a warning', async () => {
  const cluster = new SimulatedCluster(1, { onObservation: () => undefined, onDelivery: () => undefined });
  const { world, planted } = cluster;
  const pass = async (): Promise<void> => {
    for (let second = 0; second < 45; second++) {
      cluster.write();
      await world.run(1_000);
    }
  };
  await cluster.found();
  await pass();
  const [evening, second, last] = [cluster.wallMs, world.at(1), cluster.members.at(-1).name];
  for (const step of [
    () => planted.warnings.push(warning('store-unwritable', [], 'the disk is full', ': s3cr3t')),
    () => world.crash(second),
    () => world.start(second),
    () => expect(second.member.status.report().warnings[0]['lasted-ms']).toBeGreaterThan(125_000),
    () => planted.warnings.pop(),
    () => world.stop(second, () => undefined),
    () => world.start(second),
    () => cluster.removeLast(),
  ]) {
    step();
    await pass();
  }
  const lists = new Map(
    cluster.members.map(({ name, member }) => [name, member.status.events(evening, Infinity).events]),
  );
  expect(
    eventLines(lists, ({ member }) => cluster.nameOf(member))
      .map(({ text }) => text)
      .reverse(),
  ).toEqual([
    'Began: The disk is full.',
    expect.stringMatching(/^kapacitor-2 was declared dead by kapacitor-1/),
    expect.stringMatching(/^kapacitor-2 started after a crash/),
    'Ended: The disk is full.',
    'kapacitor-2 was stopped.',
    expect.stringMatching(/^kapacitor-2 started, with release/),
    `${last} was removed from the cluster.`,
  ]);
});
