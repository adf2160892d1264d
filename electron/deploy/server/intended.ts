/** Tells members that what some tasks lack is meant to be missing. */
import { intendedPath } from '../../../member/api/paths.ts';
import { intentionAnswer, taskFindings, type Intention, type TaskFindings } from '../../../member/api/task-health.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import type { Loss } from '../../../member/health/routes/reach.ts';
import { z } from 'zod';
import type { ReachedMember } from './reached-member.ts';

const judging = z.object({ report: z.object({ tasks: z.object({ states: z.object({}) }) }) });

const judgedTasks = z.object({ tasks: z.array(z.object({ id: z.string(), health: taskFindings.nullish() })) });

/**
 * Returns the tasks that the member lacks. Null for an original or a member before 0.7.0, which have nothing to forget.
 * `older` is sent to a member that doesn't understand `json`.
 */
export async function tellIntended(
  { name, api }: Pick<ReachedMember, 'name' | 'api'>,
  json: Intention,
  older?: Intention,
): Promise<Result<readonly string[] | null, string>> {
  const cluster = await api.call('GET', '/cluster');
  if (!cluster.ok) return cluster;
  const { status, body } = cluster.value;
  if (body.ok ? !judging.safeParse(body.value).success : status === 404) return ok(null);
  const answer = await api.call('POST', intendedPath, { json });
  if (!answer.ok) return answer;
  if (answer.value.status === 400 && older !== undefined) return tellIntended({ name, api }, older);
  if (!answer.value.body.ok) return err(`${name} has refused it: ${answer.value.body.error}`);
  const { data } = intentionAnswer.safeParse(answer.value.body.value);
  return data === undefined ? err(`the answer of ${name} is unexpected`) : ok(data.unknown);
}

/**
 * A task that loses receivers through a plan that somebody has agreed to is not cut off by accident. A member before
 * 0.8.0 refuses `losses`, and takes all that their tasks lack as intended. Returns the trouble, or null.
 */
export async function tellLosses(
  member: Pick<ReachedMember, 'name' | 'api'>,
  losses: readonly Loss[],
): Promise<string | null> {
  const tasks = [...new Set(losses.map(({ task }) => task))];
  return troubleOf(member, await tellIntended(member, { losses }, { tasks }));
}

/** The tasks all of whose alerts the member holds back. An original has no silences. */
export async function fetchSilencedTasks({ api }: Pick<ReachedMember, 'api'>): Promise<readonly string[]> {
  const list = await api.read('/tasks', judgedTasks, { fields: 'health', limit: '1000000' });
  const isSilenced = ({ cause }: TaskFindings[number]): boolean => cause === 'silenced' || cause === 'long-silence';
  return (list?.tasks ?? []).filter(({ health }) => health?.some(isSilenced)).map(({ id }) => id);
}

/** The same for a plan's silences. `before` is what `silencedTasks` gave before they were made. */
export async function tellSilenced(member: ReachedMember, before: readonly string[]): Promise<string | null> {
  const tasks = (await fetchSilencedTasks(member)).filter((id) => !before.includes(id));
  return tasks.length === 0 ? null : troubleOf(member, await tellIntended(member, { tasks }));
}

function troubleOf({ name }: Pick<ReachedMember, 'name'>, told: Result<unknown, string>): string | null {
  return told.ok ? null : `${name} may report a task as cut off, although that is intended: ${told.error}`;
}
