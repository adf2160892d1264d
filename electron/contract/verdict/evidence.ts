/** All that the verdict may know: what members report, and whether they answer. It is the same for a lab and a connection. */
import { nameOf } from '../member-names.ts';
import type { HostState, LabMember, MemberView, TopicOwners } from '../state.ts';
import type { Survey } from '../survey.ts';
import type { ReportedWarning, ShownReport } from './report.ts';

/** One member, and what it has said about itself and the others. */
export interface Witness {
  readonly name: string;
  readonly answers: boolean;
  /** True if it doesn't answer only because it serves no other computer. It is known to run. */
  readonly isProtected?: boolean | undefined;
  /** When it last answered. */
  readonly seenAt: number | null;
  readonly clusterId: string | null;
  /** What it believes about each member. This and its report are empty unless it answers. */
  readonly views: readonly MemberView[];
  readonly report: ShownReport | null;
  /** The members' names, by the addresses that its warnings use for them. */
  readonly namesByAddress?: LabMember['namesByAddress'];
  readonly labClockMs?: LabMember['labClockMs'];
  /** The app's last survey of an original or an older member, even if it no longer answers. */
  readonly survey?: Survey | undefined;
}

export interface Evidence {
  readonly members: readonly Witness[];
  /** The owners are given by their names. */
  readonly topics: readonly TopicOwners[];
}

/** Takes the evidence from the host's state, and replaces the members' IDs with their names. */
export function evidenceOf({ members, topics }: Pick<HostState, 'members' | 'topics'>): Evidence {
  return {
    members: members.map((member) => toWitness(member, members)),
    topics: topics.map((topic) => ({ ...topic, owners: topic.owners.map((id) => nameOf(members, id)) })),
  };
}

function toWitness(member: LabMember, members: HostState['members']): Witness {
  const { name, process, processSince, seenAt, clusterId, report, survey, namesByAddress, isProtected } = member;
  const isReportCurrent = report !== null && (seenAt ?? Infinity) >= processSince;
  const answers = process === 'running' && isReportCurrent;
  if (!answers) return { name, answers, isProtected, seenAt, clusterId, survey, views: [], report: null };

  const views = member.views.map((view) => ({ ...view, member: nameOf(members, view.member) }));
  const { labClockMs } = member;
  return { name, answers, seenAt, clusterId, survey, namesByAddress, labClockMs, views, report: report ?? null };
}

/** When any of these members has last answered. The verdict has no clock, and takes this for the present. */
export function latestAnswerAt(witnesses: readonly Witness[]): number {
  return Math.max(...witnesses.map(({ seenAt }) => seenAt ?? 0));
}

/** A member's own warnings, and those of its survey that add something. */
export function witnessWarnings({ report, survey }: Witness): readonly ReportedWarning[] {
  const reported = report?.warnings ?? [];
  const surveyed = survey?.warnings ?? [];

  const additional = surveyed.filter(({ code }) => !reported.some((warning) => warning.code === code));
  return [...reported, ...additional];
}
