/** A random run in which owners pass events on to another topic, or have no room for them. */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { present } from '../../base/errors/assert.ts';
import { checkConvergence, checkNothingLost, checkSecondDeliveries } from '../check-run.ts';
import type { FaultKind } from '../drawn-options.ts';
import { FaultInjector } from '../fault-injector.ts';
import type { WorldSettings } from '../sim-world.ts';
import { DeliveryLab, topic } from './delivery-lab.ts';
import { handlersOf } from '../stable-topics.ts';

const kinds: readonly FaultKind[] = ['crash', 'freeze', 'cut', 'one-way-cut', 'hanging-rpc', 'slow-disk'];
const delayPerMemberMs = 1_000;
export const chained: readonly HandlerSpec[] = [
  { topic, id: 'on', kind: 'publish', options: { topics: ['all'] }, match: '' },
  { topic: 'all', id: 'post', kind: 'post', options: null, match: '' },
];

/** Each owner's queue has room for only four events, and the alert receiver is too slow to keep up. */
export const crowded = { alertLimits: { queueBytesLimit: 2_400 }, receiverMs: 900 };

/** Publishes forty events while members fail. Returns the problems that remain after all members have recovered. */
export async function problemsOf(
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
    if (!(await world.run(5_000, () => isDone))) throw new Error(`the handler ${spec.id} was not created`);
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
