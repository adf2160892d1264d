/** Asks members whether a task or template that is saved on one of them reaches the others (`[cluster] share-tasks`). */
import { z } from 'zod';
import { sharedTasksPath } from '../../../member/api/paths.ts';
import { sharedTasksView, type SharedTasksView } from '../../../member/api/shared-tasks.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import type { KapacitorApi } from './kapacitor-api.ts';

type Ids = Readonly<Record<'tasks' | 'templates', ReadonlySet<string>>>;
export type TaskSharing = Readonly<Record<'shared' | 'loaded', Ids>>;

/** Undefined unless the answer comes from a member whose saves reach the others. */
export function taskSharingIn(answer: unknown): TaskSharing | undefined {
  const { data } = sharedTasksView.safeParse(answer);
  const sets = ({ tasks, templates }: SharedTasksView['shared']): Ids => ({
    tasks: new Set(tasks),
    templates: new Set(templates),
  });
  return data?.active === true ? { shared: sets(data.shared), loaded: sets(data.loaded) } : undefined;
}

/** Fails if a member can't say, because a write that is meant for one member might then change all. */
export async function withTaskSharing<M extends { readonly name: string; readonly api: KapacitorApi }>(
  members: readonly M[],
): Promise<Result<readonly (M & { readonly sharing?: TaskSharing | undefined })[], string>> {
  const read: (M & { readonly sharing: TaskSharing | undefined })[] = [];
  for (const member of members) {
    const answer = await member.api.call('GET', sharedTasksPath);
    if (!answer.ok) return answer;
    const { status, body } = answer.value;
    if (!body.ok && status >= 500) return err(`${member.name} does not say whether it shares tasks: ${body.error}`);
    read.push({ ...member, sharing: taskSharingIn(body.ok && body.value) });
  }
  const sharers = read.filter(({ sharing }) => sharing !== undefined);
  if (sharers.length < 2) return ok(read);
  const views = await Promise.all(sharers.map(({ api }) => api.read('/cluster', clusterView)));
  const silent = sharers.find((_, at) => views[at] === null);
  if (silent !== undefined) return err(`${silent.name} does not say which cluster it belongs to`);
  // Servers that were named together need not be one cluster. Each then needs its own write.
  return ok(new Set(views.map((view) => view?.['cluster-id'])).size === 1 ? read : members);
}

const clusterView = z.object({ 'cluster-id': z.string() });
