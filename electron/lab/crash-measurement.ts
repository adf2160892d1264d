/** Measures a failover: crashes a topic's first owner just as an alert arrives, and times what the others do. */
import { ok, type Result } from '../../member/base/errors/result.ts';
import { memberState } from '../watch/member-state.ts';
import { type Measurement } from '../contract/configuration.ts';
import { sendTestAlert } from './test-alert.ts';
import { endpointOf, membersAgree, runningMembers, type LabContext } from './lab-context.ts';
import { failure, type LabError } from './lab-error.ts';
import type { RunningLab } from './running-lab.ts';

type Crash = Measurement['crashes'][number];

/** The time to detect a crash varies randomly, so several crashes are measured and the median is used. */
const runs = 3;
export const agreeLimitMs = 60_000;
const deadLimitMs = 60_000;

export async function measureCrashes(
  running: RunningLab,
  topic: string | undefined,
): Promise<Result<Crash[], LabError>> {
  const crashes: Crash[] = [];

  for (let run = 0; run < runs; run++) {
    const crash = await measureCrash(running, topic);
    if (!crash.ok) return crash;
    crashes.push(crash.value);
  }
  return ok(crashes);
}

/** Crashes the first owner, sends an alert, waits until the others have detected the crash, and restarts the owner. */
async function measureCrash(running: RunningLab, topicName: string | undefined): Promise<Result<Crash, LabError>> {
  const { context } = running;
  const { store } = context;
  const topic = store.state.topics.find((listed) => listed.topic === topicName);
  const { owner, sender } = chooseMembers(context, topic?.owners ?? []);
  if (topic === undefined || owner === undefined || sender === undefined)
    return failure('wrong-state', 'no topic with a handler has an owner; define a handler, then measure');

  const { suspectedAt, unwatch } = watchSuspicions(context, owner);
  const crashedAt = Date.now();
  const crashed = await context.supervisor.crash(owner);
  if (!crashed.ok) return failure('wrong-state', crashed.error);

  const eventAt = Date.now();
  const sent = await sendTestAlert(endpointOf(context.plan, sender), topic.topic, BigInt(eventAt) * 1_000_000n);

  const isDeclaredDead = await store.until(() => !deathTimes(context, owner).includes(null), deadLimitMs);
  unwatch();
  const deaths = deathTimes(context, owner).flatMap((at) => at ?? []);

  // Without a second owner, the alert waits until the first one is back.
  const deliveredAt = topic.owners.length > 1 ? await awaitDelivery(context, topic, eventAt) : undefined;

  // The owner is started again before any failure is reported.
  const started = await running.startMember(owner);
  if (!started.ok) return started;
  if (!sent.ok) return failure('refused', `the test alert was not sent: ${sent.error}`);
  if (!isDeclaredDead) return failure('timeout', `${owner} was not declared dead within ${deadLimitMs / 1_000} s`);
  await store.until(() => membersAgree(context), agreeLimitMs);

  const suspicions = [...suspectedAt.values()];
  return ok({
    deadAfterMs: Math.max(...deaths) - crashedAt,
    deliveredAfterMs: deliveredAt === undefined ? null : deliveredAt - eventAt,
    newsAfterMs: suspicions.length < 2 ? null : Math.max(...suspicions) - Math.min(...suspicions),
  });
}

/**
 * The owner to crash, and the member that sends the test alert. That is the second owner, because it would raise a real
 * alert too, and so notice the crash right away. With another sender, the takeover would take an extra quarter of
 * `delay-per-member`.
 */
function chooseMembers(context: LabContext, ownerIds: readonly string[]) {
  const [owner, second] = ownerIds.map((id) => context.store.state.members.find((member) => member.id === id)?.name);
  const others = runningMembers(context).filter(({ name }) => name !== owner);
  return { owner, sender: others.find(({ name }) => name === second) ?? others[0] };
}

/** Until `unwatch` is called, notes when each member first suspects the owner. */
function watchSuspicions({ store }: LabContext, owner: string) {
  const suspectedAt = new Map<string, number>();
  const unwatch = store.watch(({ members }) => {
    for (const { name, views } of members) {
      const view = views.find(({ member }) => member === owner);
      if (view?.status === 'suspect' && !suspectedAt.has(name)) suspectedAt.set(name, view.since);
    }
  });
  return { suspectedAt, unwatch };
}

/** When each running member has declared the owner dead, or null if it hasn't yet. */
function deathTimes(context: LabContext, owner: string): readonly (number | null)[] {
  return runningMembers(context).map(({ name }) => {
    const view = memberState(context, name)?.views.find(({ member }) => member === owner);
    return view?.status === 'dead' ? view.since : null;
  });
}

/** Returns when the test alert was delivered, or undefined if no owner has sent it in time. */
async function awaitDelivery(
  { store, plan }: LabContext,
  { topic, owners }: { readonly topic: string; readonly owners: readonly string[] },
  eventAt: number,
): Promise<number | undefined> {
  const deliveredAt = (): number | undefined => {
    const alert = store.state.alerts.find(
      (sent) => sent.topic === topic && sent.event === 'test' && sent.at === eventAt,
    );
    return alert?.deliveries[0]?.at;
  };

  await store.until(() => deliveredAt() !== undefined, owners.length * plan.delayPerMemberMs + 10_000);
  return deliveredAt();
}
