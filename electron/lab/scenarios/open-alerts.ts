/** Ends a scenario's alerts before its tasks and handlers go. Afterwards, nothing could send their OK. */
import { listFiring } from '../../../member/api/routes/alerts.ts';
import { getTask, updateTask } from '../../../member/api/routes/tasks.ts';
import { clearEvent } from '../../../member/api/routes/topics.ts';
import { ok } from '../../../member/base/errors/result.ts';
import type { AlertRecord, HostState } from '../../contract/state.ts';
import { memberState } from '../../watch/member-state.ts';
import { clientOf, runningMembers } from '../lab-context.ts';
import { failure } from '../lab-error.ts';
import type { Lab } from '../lab.ts';
import type { PlannedMember } from '../provisioning/plan.ts';
import { inOrder, type Done } from './in-order.ts';

/** The data is normal again, so most alerts recover within a second or two. */
const recoveryLimitMs = 8_000;
const deliveryLimitMs = 15_000;
/** A point's time is rounded down to its second. */
const roundingMs = 1_000;

/** What is about to be taken back. */
export interface Departing {
  /** The tasks that will be deleted or disabled. Without a `member`, that is on all members. */
  readonly tasks: readonly { readonly task: string; readonly member?: string }[];
  /** The topics that will lose a handler. */
  readonly topics: readonly string[];
}

type Alert = Pick<AlertRecord, 'topic' | 'event'>;

/** Lets the alerts raised after `since` recover, clears those whose task stops, and waits until each OK has been sent. */
export async function endOpenAlerts(lab: Lab, { tasks, topics }: Departing, since: number): Done {
  if (tasks.length + topics.length === 0 || lab.plan.engine.kind === 'path') return ok(undefined);

  const ownAlerts = ({ alerts }: HostState) =>
    alerts.filter(
      ({ at, task, topic }) =>
        at >= since - roundingMs && (topics.includes(topic) || tasks.some((one) => one.task === task)),
    );
  await lab.store.until((state) => ownAlerts(state).every((alert) => hasEnded(alert, state)), recoveryLimitMs);

  // A task that still ran could raise its alert again.
  const stopped = await inOrder(
    runningMembers(lab).flatMap((member) =>
      tasks
        .filter((one) => (one.member ?? member.name) === member.name)
        .map((one) => () => stop(lab, member, one.task)),
    ),
  );
  if (!stopped.ok) return stopped;

  const cleared = await clearAlerts(lab, new Set(tasks.map(({ task }) => task)));
  if (!cleared.ok) return cleared;

  const unsent = (state: HostState) =>
    [...cleared.value, ...ownAlerts(state).filter(({ level }) => level === 'OK')].find((one) => !hasEnded(one, state));
  await lab.store.until((state) => unsent(state) === undefined, deliveryLimitMs);

  // A receiver of the user's that is down must not keep the scenario's definitions in the lab.
  const late = unsent(lab.store.state);
  const message = `the scenario was taken back before the OK of ${late?.event} was sent`;
  if (late !== undefined) lab.running?.context.journal.write({ kind: 'trouble', message });
  return ok(undefined);
}

function hasEnded({ topic, event }: Alert, { alerts }: HostState): boolean {
  const newest = alerts.find((alert) => alert.topic === topic && alert.event === event);
  return newest?.level === 'OK' && newest.outcome !== 'pending';
}

async function isEnabled(lab: Lab, member: PlannedMember, task: string): Promise<boolean> {
  const found = await clientOf(lab.plan, member).send(getTask(task, ['status']));
  return found.ok && found.value.status === 'enabled';
}

async function stop(lab: Lab, member: PlannedMember, task: string): Done {
  if (!(await isEnabled(lab, member, task))) return ok(undefined);

  const sent = await clientOf(lab.plan, member).send(updateTask(task, { status: 'disabled' }));
  return sent.ok ? sent : failure('refused', `${task} did not stop on ${member.name}: ${sent.error.message}`);
}

/** Leaves an alert alone if another member of its cluster still runs the task. */
async function clearAlerts(lab: Lab, tasks: ReadonlySet<string>): Done<readonly Alert[]> {
  const clusterOf = ({ name }: PlannedMember) => memberState(lab, name)?.clusterId;
  const cleared = new Map<string, Alert>();

  for (const member of runningMembers(lab)) {
    const client = clientOf(lab.plan, member);
    const firing = await client.send(listFiring);
    if (!firing.ok) return failure('refused', `${member.name} did not list its alerts: ${firing.error.message}`);

    for (const { topic, id, task = '', local = false } of firing.value.alerts) {
      const sharers = local ? [member] : runningMembers(lab).filter((one) => clusterOf(one) === clusterOf(member));
      const key = JSON.stringify([sharers[0]?.name, topic, id]);
      if (!tasks.has(task) || cleared.has(key)) continue;
      if ((await Promise.all(sharers.map((one) => isEnabled(lab, one, task)))).includes(true)) continue;

      const sent = await client.send(clearEvent(topic, id, { author: 'lesson', reason: 'the lesson stops its task' }));
      if (!sent.ok) return failure('refused', `${id} was not cleared on ${member.name}: ${sent.error.message}`);
      cleared.set(key, { topic, event: id });
    }
  }
  return ok([...cleared.values()]);
}
