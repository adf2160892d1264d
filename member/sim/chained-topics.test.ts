/**
 * Events must still be delivered if an owner forwards them to another topic, or has no room for them when they arrive.
 */
import { expect, test } from 'vitest';
import type { HandlerSpec } from '../alerts/model/event.ts';
import { present } from '../base/assert.ts';
import { checkConvergence, checkNothingLost, checkSecondDeliveries } from './check-run.ts';
import type { FaultKind } from './drawn-options.ts';
import { FaultInjector } from './fault-injector.ts';
import type { WorldSettings } from './sim-world.ts';
import { DeliveryLab, topic } from './testing/delivery-lab.ts';
import { handlersOf } from './stable-topics.ts';

const kinds: readonly FaultKind[] = ['crash', 'freeze', 'cut', 'one-way-cut', 'hanging-rpc', 'slow-disk'];
const delayPerMemberMs = 1_000;
const chained: readonly HandlerSpec[] = [
  { topic, id: 'on', kind: 'publish', options: { topics: ['all'] }, match: '' },
  { topic: 'all', id: 'post', kind: 'post', options: null, match: '' },
];

/** Publishes forty events while members fail. Returns the problems that remain after all members have recovered. */
async function problemsOf(
  seed: number,
  {
    handlers = [],
    receiverMs = 1,
    ...settings
  }: Partial<WorldSettings> & { handlers?: typeof chained; receiverMs?: number },
): Promise<readonly string[]> {
  const lab = await DeliveryLab.open({ delayPerMemberMs, fullSyncIntervalMs: 20_000, ...settings }, seed);
  const { world, ledger } = lab;
  for (const spec of handlers) {
    let isDone = false;
    world.track(present(lab.member(0).member, 'a running member').handlers.create(spec), ({ ok }) => (isDone = ok));
    expect(await world.run(5_000, () => isDone)).toBe(true);
  }
  world.receiver.behaviour = { minMs: receiverMs, jitterMs: 50, failureRate: 0 };
  const faults = new FaultInjector(world, ledger);
  faults.start(kinds, 3_000);
  for (let i = 0; i < 40; i++) {
    lab.publish();
    await world.run(world.between(10, 1_500));
  }
  faults.heal();
  await world.run(60_000);
  const reached = (name: string): readonly string[] => [
    ...handlersOf(name),
    ...(handlers.length > 0 ? ['all/post'] : []),
  ];
  checkNothingLost(ledger, reached);
  checkSecondDeliveries(ledger, reached, delayPerMemberMs);
  checkConvergence(world, ledger);
  return ledger.violations.map(({ invariant, text }) => `seed ${seed}, invariant ${invariant}: ${text}`);
}

test(
  'a handler that publishes to another topic reaches the handlers there, whatever fails',
  { timeout: 120_000 },
  async () => {
    const problems: string[] = [];
    for (let seed = 1; seed <= 15; seed++) problems.push(...(await problemsOf(seed, { handlers: chained })));
    expect(problems).toEqual([]);
  },
);

test('publishers keep events for which the owners have no room, whatever fails', { timeout: 120_000 }, async () => {
  const problems: string[] = [];
  // Each owner's queue has room for only four events, and the alert receiver is too slow to keep up.
  for (let seed = 1; seed <= 15; seed++)
    problems.push(...(await problemsOf(seed, { alertLimits: { queueBytesLimit: 2_400 }, receiverMs: 900 })));
  expect(problems).toEqual([]);
});
