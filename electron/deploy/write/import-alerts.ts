/** The part of `kapacitor-lab import --to` that carries the open alerts across, so that they don't page again. */
import type { ApiClient } from '../../../member/api/client.ts';
import { slashCause } from '../../../member/api/odd-entries.ts';
import { listFiring } from '../../../member/api/routes/alerts.ts';
import { putCarriedAlerts } from '../../../member/api/routes/cluster.ts';
import { listTopics } from '../../../member/api/routes/topics.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { fetchOpenEvents } from '../server/open-events.ts';
import { couldNotCheck, didNotList, failureCause } from '../server/read-failure.ts';

/** What has become of the source's open alerts. */
export interface Carried {
  /** An alert counts once for each of its topics. */
  readonly open: number;
  /** False if the target can't take alerts, because it is an original or an earlier release. */
  readonly isTaken: boolean;
  /** The tasks that already run on the target, and keep their own levels. */
  readonly running: readonly string[];
  /** The tasks that have handlers in their scripts. */
  readonly inline: readonly string[];
  /** What could not be checked, because the source forbids the question. */
  readonly unchecked: string | null;
  /** The topics whose alerts the source can't show. */
  readonly hiddenTopics?: readonly string[];
}

interface UntoldAlerts extends Pick<Carried, 'unchecked'> {
  readonly keys: ReadonlySet<string>;
}

/** Lists the running tasks that have handlers in their scripts, or get them from a service with `global = true`. */
export async function fetchInlineTasks(from: ApiClient): Promise<Result<readonly string[], string>> {
  const list = await from.send(listTopics);
  if (!list.ok) return err(didNotList(listTopics.path, from, list.error));

  const tasks = list.value.topics.flatMap(({ id }) => taskOfTopic(id) ?? []);
  return ok([...new Set(tasks)]);
}

/** Gives one server's open alerts to another. `tasks` are those that the target now has. */
export async function carryAlerts(
  from: ApiClient,
  to: ApiClient,
  tasks: readonly string[],
): Promise<Result<Carried, string>> {
  const events = await fetchOpenEvents(from);
  if (!events.ok) return err(events.error.message);

  const untold = await fetchUntoldAlerts(from);
  if (!untold.ok) return untold;
  const { keys: untoldKeys, unchecked } = untold.value;

  // The target fills its script topics from the tasks' own topics.
  const withOwnTopic = new Set(events.value.topics.filter((id) => id.startsWith('main:')).map(taskOfTopic));
  const scriptTopics = new Set(Array.from(withOwnTopic, (task) => `script:${task}`));
  const alerts = events.value.open.filter(
    (alert) => !scriptTopics.has(alert.topic) && !untoldKeys.has(alertKey(alert)),
  );
  const inline = tasks.filter((id) => withOwnTopic.has(id));

  const { hiddenTopics } = events.value;
  const doubts = hiddenTopics.length === 0 ? { unchecked } : { unchecked, hiddenTopics };

  const answer = await to.send(putCarriedAlerts({ tasks, alerts }));
  if (answer.ok) {
    const { running } = answer.value;
    const open = running.length === tasks.length ? 0 : alerts.length;
    return ok({ open, inline, isTaken: true, running, ...doubts });
  }

  const { error } = answer;
  if (error.code === 'not-found') return ok({ open: alerts.length, inline, isTaken: false, running: [], ...doubts });
  if (error.code === 'unreachable') return err(error.message);
  return err(`${to.shown} refused them: ${failureCause(error)}`);
}

/** The keys of the alerts that nobody may have been told of, and that must still page. An original has no such list. */
async function fetchUntoldAlerts(from: ApiClient): Promise<Result<UntoldAlerts, string>> {
  const firing = await from.send(listFiring);
  if (!firing.ok && firing.error.code === 'not-found') return ok({ keys: new Set(), unchecked: null });
  if (!firing.ok && firing.error.code === 'forbidden')
    return ok({ keys: new Set(), unchecked: couldNotCheck('which alerts are still unsent', from, firing.error) });
  if (!firing.ok) return err(didNotList(listFiring.path, from, firing.error));

  const untold = firing.value.alerts.filter(
    ({ delivery, silence }) => silence !== undefined || delivery === 'waiting' || delivery === 'failing',
  );
  return ok({ keys: new Set(untold.map(alertKey)), unchecked: null });
}

/** Identifies an alert. A task's own topics have the same alerts as its script topic, so they get the same keys. */
function alertKey({ topic, id }: { readonly topic: string; readonly id: string }): string {
  const task = taskOfTopic(topic);
  return JSON.stringify([task === undefined ? topic : { task }, id]);
}

/** Tells the user the outcome. Empty if there is nothing to say. */
export function carriedText({ open, isTaken, running, unchecked, hiddenTopics = [] }: Carried): string {
  const alerts = open === 1 ? '1 open alert' : `${open} open alerts`;
  const paragraphs: string[] = [];

  if (open > 0 && isTaken) paragraphs.push(`Carried ${alerts}. Enable the tasks within ten minutes, or import again.`);
  if (open > 0 && isTaken && unchecked !== null)
    paragraphs.push(`The import ${unchecked}\nThe target treats all carried alerts as sent.`);
  if (open > 0 && !isTaken)
    paragraphs.push(
      `The target can't take over the ${alerts}. Each will page again, and one that ends meanwhile gets no OK.`,
    );
  for (const topic of hiddenTopics)
    paragraphs.push(
      `The open alerts of ${topic} were not carried, because ${slashCause}. Each will page again, and one that ends meanwhile gets no OK.`,
    );
  if (running.length > 0)
    paragraphs.push(`These tasks already run on the target, and keep their own levels:\n  ${running.join(' ')}`);

  return paragraphs.map((paragraph) => `\n${paragraph}`).join('\n');
}
