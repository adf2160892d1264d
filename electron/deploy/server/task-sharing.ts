/** Asks members whether a task or template that is saved on one of them reaches the others (`[cluster] share-tasks`). */
import { isUnavailable } from '../../../member/api/client.ts';
import { getCluster, getSharedTasks } from '../../../member/api/routes/cluster.ts';
import type { SharedTasksView } from '../../../member/api/shared-tasks.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { ReachedMember } from './reached-member.ts';
import { failureCause } from './read-failure.ts';

type Ids = Readonly<Record<'tasks' | 'templates', ReadonlySet<string>>>;

/** What a member has from the cluster, and what stays local because it comes from the `[load]` folder. */
export type TaskSharing = Readonly<Record<'shared' | 'loaded', Ids>>;

export interface SharingState {
  /** Set if the member's saves of tasks and templates reach the other members. */
  readonly sharing?: TaskSharing | undefined;
  /** True if this caller may not ask. The member is then taken not to share. */
  readonly isSharingHidden?: boolean;
}

/** Adds to each member how it shares. Fails if that is unknown, because a write for one member might then change all. */
export async function withTaskSharing<M extends ReachedMember>(
  members: readonly M[],
): Promise<Result<readonly (M & SharingState)[], string>> {
  const asked: (M & SharingState)[] = [];
  for (const member of members) {
    const state = await fetchSharingState(member);
    if (!state.ok) return state;
    asked.push({ ...member, ...state.value });
  }

  const sharers = asked.filter(({ sharing }) => sharing !== undefined);
  if (sharers.length < 2) return ok(asked);

  const clusterIds = new Set<string>();
  for (const { name, api } of sharers) {
    const cluster = await api.send(getCluster(['cluster-id']));
    if (!cluster.ok) return err(`${name} does not say which cluster it belongs to`);
    clusterIds.add(cluster.value['cluster-id']);
  }

  // Servers that were named together need not be one cluster. Each then needs its own write.
  return ok(clusterIds.size === 1 ? asked : members);
}

async function fetchSharingState({ name, api }: ReachedMember): Promise<Result<SharingState, string>> {
  const view = await api.send(getSharedTasks);
  if (view.ok) {
    const { active, shared, loaded } = view.value;
    return ok({ sharing: active ? { shared: toSets(shared), loaded: toSets(loaded) } : undefined });
  }

  const { error } = view;
  if (isUnavailable(error)) return ok({ isSharingHidden: error.code === 'forbidden' });
  if (error.code === 'unreachable') return err(error.message);
  return err(`${name} does not say whether it shares tasks: ${failureCause(error)}`);
}

function toSets({ tasks, templates }: SharedTasksView['shared']): Ids {
  return { tasks: new Set(tasks), templates: new Set(templates) };
}
