/** Tells members that what some tasks lack is meant to be missing. */
import { isUnavailable } from '../../../member/api/client.ts';
import { declareIntended, getTaskStateCounts } from '../../../member/api/routes/cluster.ts';
import { listTasks } from '../../../member/api/routes/tasks.ts';
import type { Intention } from '../../../member/api/task-health.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { Loss } from '../../../member/health/routes/reach.ts';
import type { ReachedMember } from './reached-member.ts';
import { couldNotCheck } from './read-failure.ts';

/** Sends an intention to a member, and returns the tasks that it lacks. Null for a server that doesn't judge its tasks. */
export async function tellIntended(
  { name, api }: ReachedMember,
  intention: Intention,
): Promise<Result<readonly string[] | null, string>> {
  const cluster = await api.send(getTaskStateCounts);
  if (!cluster.ok && cluster.error.code === 'unreachable') return err(cluster.error.message);

  const isUnjudged = cluster.ok ? cluster.value.report?.tasks.states === undefined : cluster.error.code === 'not-found';
  if (isUnjudged) return ok(null);

  const answer = await api.send(declareIntended(intention));
  if (answer.ok) return ok(answer.value.unknown);

  const { code, message } = answer.error;
  if (code === 'unreachable') return err(message);
  if (code === 'malformed') return err(`the answer of ${name} is unexpected`);
  return err(`${name} has refused it: ${message}`);
}

/**
 * Tells a member which receivers its tasks lose through a plan, so that it doesn't report an accident. Returns a
 * warning if that fails, or null.
 */
export async function tellLosses(member: ReachedMember, losses: readonly Loss[]): Promise<string | null> {
  const told = await tellIntended(member, { losses });
  return told.ok ? null : untoldWarning(member, told.error);
}

type SilencedTasks = Result<readonly string[], string>;

/** Lists the tasks all of whose alerts the member holds back. */
export async function fetchSilencedTasks({ api }: Pick<ReachedMember, 'api'>): Promise<SilencedTasks> {
  const list = await api.send(listTasks({ fields: ['health'] }));
  if (!list.ok) {
    // A server that doesn't judge its tasks refuses the field.
    const hasNoHealth = list.error.status === 400 || isUnavailable(list.error);
    return hasNoHealth ? ok([]) : err(couldNotCheck('which tasks are silenced', api, list.error));
  }

  const silenced = list.value.tasks.filter(({ health }) =>
    health.some(({ cause }) => cause === 'silenced' || cause === 'long-silence'),
  );
  return ok(silenced.map(({ id }) => id));
}

/** Like `tellLosses`, for the tasks that a plan's silences have muted. `before` was fetched before they were made. */
export async function tellSilenced(member: ReachedMember, before: SilencedTasks): Promise<string | null> {
  if (!before.ok) return untoldWarning(member, before.error);

  const after = await fetchSilencedTasks(member);
  if (!after.ok) return untoldWarning(member, after.error);

  const tasks = after.value.filter((id) => !before.value.includes(id));
  if (tasks.length === 0) return null;

  const told = await tellIntended(member, { tasks });
  return told.ok ? null : untoldWarning(member, told.error);
}

function untoldWarning({ name }: ReachedMember, cause: string): string {
  return `${name} may report a task as cut off, although that is intended: ${cause}`;
}
