/** All that the verdict may know: what members report, and whether they answer. It is the same for a lab and a connection. */
import { nameOf } from '../member-names.ts';
import type { HostState, MemberView, TopicOwners } from '../state.ts';
import type { ShownReport } from './report.ts';

export interface Witness {
  readonly name: string;
  readonly answers: boolean;
  /** When it last answered. */
  readonly seenAt: number | null;
  readonly clusterId: string | null;
  /** These two are empty unless it answers. */
  readonly views: readonly MemberView[];
  readonly report: ShownReport | null;
}

export interface Evidence {
  readonly members: readonly Witness[];
  /** The owners are given by their names. */
  readonly topics: readonly TopicOwners[];
}

export function evidenceOf({ members, topics }: Pick<HostState, 'members' | 'topics'>): Evidence {
  return {
    members: members.map(({ name, process, processSince, seenAt, clusterId, views, report }) => {
      const answers = process === 'running' && report !== null && (seenAt ?? Infinity) >= processSince;
      const named = answers ? views.map((view) => ({ ...view, member: nameOf(members, view.member) })) : [];
      return { name, answers, seenAt, clusterId, views: named, report: answers ? (report ?? null) : null };
    }),
    topics: topics.map((topic) => ({ ...topic, owners: topic.owners.map((id) => nameOf(members, id)) })),
  };
}
