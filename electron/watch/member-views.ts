/**
 * Computes one member's view of the other members. Combines its member list with the observations that arrive between
 * reads of that list. Has no side effects.
 */
import type { ClusterTopics, ClusterView } from '../../member/api/cluster-routes.ts';
import type { TaskBody } from '../../member/api/routes/tasks.ts';
import type { StampedObservation } from '../../member/base/cores/observation.ts';
import type { LabMember, LabTask, MemberView, TopicOwners } from '../contract/state.ts';
import { levelOf } from './alert-log.ts';
import { instantMs } from './instant.ts';
import { toShownReport, type SelfReport } from './member-reports.ts';

type Names = (memberId: string) => string;

/** Whether each of a member's tasks runs. */
export type TaskStates = readonly Pick<TaskBody, 'id' | 'status' | 'executing' | 'error'>[];

/**
 * Updates `member` with its response to `GET /cluster`. If it still suspects another member, the time at which it will
 * declare that member dead (`deadAt`) is kept from an earlier observation.
 */
export function withClusterView(
  member: LabMember,
  view: ClusterView & SelfReport,
  nameOf: Names,
  seenAt: number,
  trueTime = (at: number): number => at,
): LabMember {
  const views = view.members.map((other): MemberView => {
    const name = nameOf(other.id);
    const previous = member.views.find((earlier) => earlier.member === name);
    const isSame =
      previous !== undefined && previous.status === other.status && previous.incarnation === other.incarnation;

    const reportedSince = instantMs(other.since);
    const since = reportedSince === undefined ? seenAt : trueTime(reportedSince);
    return {
      member: name,
      status: other.status,
      incarnation: other.incarnation,
      since: isSame ? previous.since : since,
      deadAt: other.status === 'suspect' ? (previous?.deadAt ?? null) : null,
    };
  });

  const releases: Record<string, string> = {};
  const namesByAddress: Record<string, string> = {};
  for (const { id, release, api, rpc } of view.members) {
    const name = nameOf(id);
    if (release) releases[name] = release;
    // An unknown member goes by its ID, which says less than its address.
    if (name !== id) Object.assign(namesByAddress, { [api]: name, [rpc]: name });
  }

  const { 'member-id': id, state: clusterState, 'cluster-id': clusterId } = view;
  return {
    ...member,
    id,
    clusterState,
    clusterId,
    views,
    releases,
    namesByAddress,
    seenAt,
    report: toShownReport(view, member.report ?? null, seenAt),
  };
}

/** Applies an observation from this member. Returns the same object if nothing visible changes. */
export function withObservation(member: LabMember, observation: StampedObservation, nameOf: Names): LabMember {
  switch (observation.kind) {
    case 'status': {
      const { status, incarnation, at } = observation;
      return withView(member, nameOf(observation.member), (view) => ({
        status,
        incarnation,
        since: view?.status === status ? view.since : at,
        deadAt: status === 'suspect' ? (view?.deadAt ?? null) : null,
      }));
    }
    case 'suspected': {
      const { at, incarnation, timeoutMs } = observation;
      return withView(member, nameOf(observation.member), (view) => ({
        status: 'suspect',
        incarnation,
        since: view?.status === 'suspect' ? view.since : at,
        deadAt: at + timeoutMs,
      }));
    }
    case 'suspicion-confirmed': {
      const deadAt = observation.at + observation.remainingMs;
      return withView(member, nameOf(observation.member), (view) =>
        view?.status === 'suspect' ? { ...view, deadAt } : undefined,
      );
    }
    case 'forgotten':
      // Gossip forgets a dead member after 30 s, but the cluster still lists it. This filter removes only members that
      // have no name in the app, because only those are stored in `views` under their ID. A named member stays until it
      // disappears from the cluster's member list.
      return { ...member, views: member.views.filter((view) => view.member !== observation.member) };
    case 'cluster-state':
      return { ...member, clusterState: observation.state, clusterId: observation.clusterId };
    default:
      return member;
  }
}

/** The topics as one member lists them, each with the largest backlog that it or one of the `others` reports. */
export function mergeTopicLists({ topics }: ClusterTopics, others: readonly ClusterTopics[]): TopicOwners[] {
  const held = others.flatMap((other) => other.topics).filter(({ pending }) => pending > 0);

  return topics.map(({ topic, level, owners, pending, handlers }) => {
    const ranked = owners.toSorted((a, b) => a.rank - b.rank);
    const pendingElsewhere = held.filter((other) => other.topic === topic).map((other) => other.pending);
    return {
      topic,
      level: levelOf(level),
      owners: ranked.map(({ id }) => id),
      pending: Math.max(pending, ...pendingElsewhere),
      handlers,
    };
  });
}

/** Merges the members' lists of tasks, which are given by the member's name. An enabled task that is about to start counts as running. */
export function mergeTaskLists(lists: ReadonlyMap<string, TaskStates>): LabTask[] {
  const tasks = new Map<string, LabTask>();

  for (const [member, list] of lists) {
    for (const { id, status, executing, error } of list) {
      const task = tasks.get(id) ?? { id, isRunning: false, disabledOn: [], error: '' };
      if (status === 'disabled') task.disabledOn.push(member);
      else if (executing || error === '') task.isRunning = true;
      else task.error = error;
      tasks.set(id, task);
    }
  }

  return [...tasks.values()];
}

/** Whether this observation means that the full member list should be fetched again from the member that sent it. */
export function asksForView(observation: StampedObservation): boolean {
  return /^(status|refuted|cluster-state|member-added|member-removed|forgotten)$/.test(observation.kind);
}

/** Whether this observation may indicate a change in topic owners, levels or pending events. */
export function asksForTopics(observation: StampedObservation): boolean {
  return /^(published|handled|completion-received|handler-changed|cluster-state|member-added|member-removed)$/.test(
    observation.kind,
  );
}

/** Replaces or adds a member's view of the member `name`. If `next` returns undefined, nothing changes. */
function withView(
  member: LabMember,
  name: string,
  next: (view: MemberView | undefined) => Omit<MemberView, 'member'> | undefined,
): LabMember {
  const index = member.views.findIndex((view) => view.member === name);
  const view = next(member.views[index]);
  if (view === undefined) return member;

  const namedView = { ...view, member: name };
  const views = index < 0 ? [...member.views, namedView] : member.views.with(index, namedView);
  return { ...member, views };
}
