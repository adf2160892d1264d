/** The part of `kapacitor-lab import --to` that carries the open alerts across, so that they don't page again. */
import { z } from 'zod';
import type { CarriedAlert } from '../../../member/api/carried-alerts.ts';
import { carriedAlertsPath, firingPath } from '../../../member/api/paths.ts';
import { read } from '../../../member/api/routes/route.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { taskOfTopic } from '../../../member/base/script-topic.ts';
import { readOpenEvents } from '../../contract/firing.ts';
import type { KapacitorApi } from '../server/kapacitor-api.ts';

export interface Carried {
  /** An alert counts once for each of its topics. */
  readonly open: number;
  /** False if the target can't take alerts, because it is an original or an earlier release. */
  readonly isTaken: boolean;
  /** The tasks that already run on the target, and keep their own levels. */
  readonly running: readonly string[];
  /** The tasks that have handlers in their scripts. */
  readonly inline: readonly string[];
}

const carryResult = z.object({ running: z.array(z.string()) });

const firingList = z.object({
  alerts: z.array(
    z.object({ topic: z.string(), id: z.string(), delivery: z.string(), silence: z.unknown().optional() }),
  ),
});

const topicList = z.object({ topics: z.array(z.object({ id: z.string() })) });

/** The running tasks that have handlers in their scripts, or get them from a service with `global = true`. */
export async function fetchInlineTasks(from: KapacitorApi): Promise<Result<readonly string[], string>> {
  const listed = await from.get(read('/alerts/topics', topicList));
  if (!listed.ok) return err(listed.error.message);
  return ok([...new Set(listed.value.topics.flatMap(({ id }) => taskOfTopic(id) ?? []))]);
}

/** `tasks` are those that the target now has. */
export async function carryAlerts(
  from: KapacitorApi,
  to: KapacitorApi,
  tasks: readonly string[],
): Promise<Result<Carried, string>> {
  const listed = await readOpenEvents(from.get);
  if (!listed.ok) return err(listed.error.message);
  const { topics, open: events } = listed.value;
  const untold = await untoldAlerts(from);
  const withOwnTopic = new Set(topics.filter((id) => id.startsWith('main:')).map(taskOfTopic));
  // The target fills its script topics from the tasks' own topics.
  const scriptTopics = new Set([...withOwnTopic].map((task) => `script:${task}`));
  const alerts: readonly CarriedAlert[] = events.filter(
    (one) => !scriptTopics.has(one.topic) && !untold.has(keyOf(one)),
  );
  const found = { open: alerts.length, inline: tasks.filter((id) => withOwnTopic.has(id)) };
  const answer = await to.call('PUT', carriedAlertsPath, { json: { tasks, alerts } });
  if (!answer.ok) return answer;
  const { status, body } = answer.value;
  if (status === 404) return ok({ ...found, isTaken: false, running: [] });
  const { data } = carryResult.safeParse(body.ok ? body.value : null);
  if (data === undefined)
    return err(`${to.shown} refused them: ${body.ok ? 'its response is unexpected' : body.error}`);
  const open = data.running.length === tasks.length ? 0 : found.open;
  return ok({ ...found, open, isTaken: true, running: data.running });
}

/** Our members also show alerts that nobody may have been told of. Those must still page. An original has no such list. */
async function untoldAlerts(from: KapacitorApi): Promise<ReadonlySet<string>> {
  const firing = await from.get(read(firingPath, firingList));
  const untold = (firing.ok ? firing.value.alerts : []).filter(
    ({ delivery, silence }) => silence !== undefined || delivery === 'waiting' || delivery === 'failing',
  );
  return new Set(untold.map(keyOf));
}

/** A task's own topics have the same alerts as its script topic, which says what has become of them. */
function keyOf({ topic, id }: { readonly topic: string; readonly id: string }): string {
  const task = taskOfTopic(topic);
  return JSON.stringify([task === undefined ? topic : { task }, id]);
}

export function carriedText({ open, isTaken, running }: Carried): string {
  const alerts = `${open} open ${open === 1 ? 'alert' : 'alerts'}`;
  const outcome = isTaken
    ? `Carried ${alerts}. Enable the tasks within ten minutes, or import again.`
    : `The target can't take over the ${alerts}. Each will page again, and one that ends meanwhile gets no OK.`;
  const list = (title: string, ids: readonly string[]) => (ids.length === 0 ? [] : [`\n${title}:\n  ${ids.join(' ')}`]);
  return [
    ...(open > 0 ? [`\n${outcome}`] : []),
    ...list('These tasks already run on the target, and keep their own levels', running),
  ].join('\n');
}
