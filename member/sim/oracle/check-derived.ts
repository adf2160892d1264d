/** Checks what is made from the alerts: summaries, groups, and what is sent again. */
import type { Delivery } from '../sim-receiver.ts';
import { checkRefused } from './check-refused.ts';
import { groupedTasks } from './handlers.ts';
import type { Plan } from './plan.ts';
import type { Outcome } from './play.ts';
import { hosts, idOf } from './scripts.ts';

/** How many seconds a group may be behind the standalone member. */
const groupSlack = 14;

const to = (handler: string, { deliveries }: Outcome): readonly Delivery[] =>
  deliveries.filter((one) => one.handler === handler);

export function checkDerived(plan: Plan, cluster: Outcome, reference: Outcome): readonly string[] {
  return [
    ...(plan.hasAggregate ? checkSummaries(plan, cluster) : []),
    ...(plan.hasGroup ? hosts.flatMap((host) => checkGroup(plan, host, cluster, reference)) : []),
    ...checkResends(plan, cluster, reference),
    ...checkRefused(plan, cluster),
  ].map((problem) => `${plan.faultLevel}: ${problem}`);
}

/** A summary's details are the messages of its events. Each event is in one, and without faults in only one. The exemptions are in oracle.md. */
function checkSummaries({ faultLevel, points }: Plan, cluster: Outcome): readonly string[] {
  const lines = to('sums/post', cluster).flatMap(({ event }) => event.details.split('\n'));
  const sent = to('alerts/post', cluster);
  const due = sent.filter(({ atMs }) => atMs < 1000 * (points.length - 12));
  return [...new Set(sent.map(({ event }) => event.message))].flatMap((message) => {
    const own = (all: readonly Delivery[]) => all.filter(({ event }) => event.message === message);
    const distinct = new Set(own(due).map(({ event }) => event.timeNs)).size;
    const isRecovery = own(sent).every(({ event }) => event.level === 'OK');
    const [least, most] = [
      faultLevel === 'any-fault' ? Math.min(Number(!isRecovery), distinct) : distinct,
      faultLevel === 'lag' && !message.startsWith('unaligned') ? own(sent).length : Infinity,
    ];
    const count = lines.filter((line) => line === message).length;
    return count < least || count > most
      ? [`"${message}" was sent ${own(sent).length} times, and summed up ${count} times`]
      : [];
  });
}

function checkGroup(
  { faultLevel, actions }: Plan,
  host: string,
  cluster: Outcome,
  reference: Outcome,
): readonly string[] {
  const of = (outcome: Outcome) => to('groups/post', outcome).filter(({ event }) => event.tags['h'] === host);
  const ids = groupedTasks.map((task) => idOf(task, host));
  const wasOpen = (atMs: number): boolean => {
    const recent = reference.firing.slice(
      Math.max(0, Math.floor(atMs / 1000) - groupSlack),
      Math.floor(atMs / 1000) + 1,
    );
    return recent.every((open) => ids.some((id) => open.includes(id)));
  };
  // With the worst faults, members may have computed other levels than the standalone member has.
  const falseOk =
    faultLevel === 'any-fault'
      ? undefined
      : of(cluster).find(({ event, atMs }) => event.level === 'OK' && wasOpen(atMs));
  if (falseOk !== undefined) return [`the group of ${host} has a false OK at ${falseOk.atMs / 1000}`];
  // A deleted task's alerts stay on the level that each member had reached.
  if ([...actions.values()].some((one) => one.kind === 'delete' && one.task === 'changes')) return [];
  const [last, right] = [cluster, reference].map((outcome) => of(outcome).at(-1)?.event.level ?? 'OK');
  return last === right ? [] : [`the group of ${host} ends on ${last} instead of ${right}`];
}

/** Only a newer level may take the place of an alert that is sent again. */
function checkResends({ faultLevel }: Plan, cluster: Outcome, { firing }: Outcome): readonly string[] {
  const lost = cluster.resent.filter(({ id, atMs }) => {
    const near = to('alerts/post', cluster).filter((one) => one.event.id === id && one.atMs > atMs - 1_500);
    const hasChanged = near.some((one) => one.event.level !== one.event.previousLevel && one.atMs < atMs + 8_000);
    // With `noRecoveries()`, no receiver hears the newer level.
    const seconds = firing.slice(Math.floor(atMs / 1000) - 2, Math.floor(atMs / 1000) + 8);
    const hasEnded = seconds[0]?.includes(id) === true && seconds.some((open) => !open.includes(id));
    return !hasChanged && !hasEnded && !to('alerts/again', cluster).some(({ event }) => event.id === id);
  });
  return faultLevel === 'any-fault' ? [] : lost.map(({ id }) => `${id} was not sent again`);
}
