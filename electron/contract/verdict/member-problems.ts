/** Whether the members run, and form one cluster. */
import { grouped } from '../../../member/base/values/grouped.ts';
import { protectedRemedy } from '../member-names.ts';
import type { MemberView } from '../state.ts';
import { latestAnswerAt, type Evidence, type Witness } from './evidence.ts';
import { earliest, inList, problem, withVerb, type Problem } from './problem.ts';

/** By then, the others have noticed a member that has really gone. */
const noticedWithinMs = 30_000;

/** One member's belief that another is not alive. */
interface Suspicion extends MemberView {
  readonly observer: string;
}

/**
 * Finds the members that are down or cut off, and the topics that are left without an owner. At least one member
 * must answer.
 */
export function memberProblems({ members, topics }: Evidence): readonly Problem[] {
  const answering = members.filter(({ answers }) => answers);
  const listedNames = answering.flatMap(({ views }) => views.map(({ member }) => member));
  const names = new Set([...members.map(({ name }) => name), ...listedNames]);
  const problems = [...names].flatMap((name) => judgeMember(name, members) ?? []);

  const down = membersWith('member-down', problems);
  const unreachable = membersWith('member-unreachable', problems);
  const orphans = topicsOwnedOnlyBy(down, topics);
  const possibleOrphans = topicsOwnedOnlyBy([...down, ...unreachable], topics).filter(
    (topic) => !orphans.includes(topic),
  );

  return [
    ...orphanProblems(orphans, 'failing'),
    ...orphanProblems(possibleOrphans, 'unknown'),
    ...separateClusterProblems(answering),
    ...problems,
    ...protectedProblems(members),
  ];
}

/** A member without logins answers other computers only with a refusal. Nothing is known of its alerts. */
export function protectedProblems(witnesses: readonly Pick<Witness, 'name' | 'isProtected'>[]): readonly Problem[] {
  const members = witnesses.filter(({ isProtected }) => isProtected).map(({ name }) => name);
  if (members.length === 0) return [];

  const text = `${withVerb(members, 'is running, but serves only its own computer', 'are running, but serve only their own computers')}.`;
  const effect = 'Without logins, a member lets other computers only write points and monitor it.';
  return [problem('member-protected', 'unknown', text, { members, effect, remedy: protectedRemedy })];
}

function membersWith(problemCode: string, problems: readonly Problem[]): readonly string[] {
  return problems.filter(({ code }) => code === problemCode).flatMap(({ members }) => members);
}

/** The topics with handlers whose owners are all among these members. */
function topicsOwnedOnlyBy(names: readonly string[], topics: Evidence['topics']): Evidence['topics'] {
  return topics.filter(
    ({ handlers, owners }) => handlers > 0 && owners.length > 0 && owners.every((name) => names.includes(name)),
  );
}

function orphanProblems(orphans: Evidence['topics'], weight: 'failing' | 'unknown'): readonly Problem[] {
  if (orphans.length === 0) return [];

  const subjects = orphans.map(({ topic }) => topic);
  const members = [...new Set(orphans.flatMap(({ owners }) => owners))];
  const remedy = weight === 'failing' ? 'Start an owner, or remove the dead ones.' : 'Check the route to the owners.';
  return [
    problem('owners-down', weight, `No owner of ${inList(subjects)} is responding.`, { members, subjects, remedy }),
  ];
}

function separateClusterProblems(answering: readonly Witness[]): readonly Problem[] {
  const clustered = answering.filter(({ clusterId }) => clusterId !== null);
  const byCluster = grouped(clustered, ({ clusterId }) => clusterId);
  const clusters = Array.from(byCluster.values(), (cluster) => cluster.map(({ name }) => name));
  clusters.sort((a, b) => b.length - a.length);

  const [largest = [], ...others] = clusters;
  const outsiders = others.flat();
  if (outsiders.length === 0) return [];

  const text = `${withVerb(outsiders, 'is', 'are')} not in the cluster of ${inList(largest)}.`;
  return [
    problem('several-clusters', 'at-risk', text, {
      members: outsiders,
      effect: 'Each cluster sends its own alerts, and none stands in for another.',
      remedy: 'Join them with kapacitorctl member add, or stop the members that were removed.',
    }),
  ];
}

function judgeMember(name: string, witnesses: readonly Witness[]): Problem | null {
  const suspicions: Suspicion[] = [];
  for (const { name: observer, views } of witnesses) {
    if (observer === name) continue;
    for (const view of views) {
      if (view.member === name && view.status !== 'alive') suspicions.push({ ...view, observer });
    }
  }

  const member = witnesses.find((witness) => witness.name === name);
  if (member?.answers || member?.isProtected) return judgeAnsweringMember(name, suspicions);
  return judgeSilentMember(name, member?.seenAt ?? null, suspicions, witnesses);
}

function judgeAnsweringMember(name: string, suspicions: readonly Suspicion[]): Problem | null {
  if (suspicions.length === 0) return null;

  const details = {
    members: [name],
    since: earliest(suspicions.map(({ since }) => since)),
    remedy: 'Check the network between the members, and their load.',
  };

  const declaring = suspicions.filter(({ status }) => status !== 'suspect').map(({ observer }) => observer);
  if (declaring.length > 0) {
    const text = `${name} is running, but has been declared dead by ${inList(declaring)}.`;
    return problem('split', 'at-risk', text, { ...details, effect: 'Alerts may arrive late or twice.' });
  }

  const suspecting = suspicions.map(({ observer }) => observer);
  return problem('member-suspected', 'at-risk', `${withVerb(suspecting, 'suspects', 'suspect')} ${name}.`, details);
}

function judgeSilentMember(
  name: string,
  seenAt: number | null,
  suspicions: readonly Suspicion[],
  witnesses: readonly Witness[],
): Problem {
  // Open-source servers don't watch each other, so no other witness is to be had.
  const answering = witnesses.filter(({ answers }) => answers);
  const areAllStandalone = answering.every(
    ({ survey, clusterId }) => survey?.isOriginal === true && clusterId === null,
  );
  if (areAllStandalone) {
    return problem('member-down', 'at-risk', `${name} is not responding.`, {
      members: [name],
      since: seenAt,
      remedy: 'Start it, or check its address and the route from this computer.',
    });
  }

  const silentMs = latestAnswerAt(witnesses) - (seenAt ?? -Infinity);
  if (suspicions.length === 0 && silentMs > noticedWithinMs) {
    return problem('member-unreachable', 'unknown', `${name} is not responding.`, {
      members: [name],
      since: seenAt,
      effect: 'No other member misses it, but its own problems are unknown.',
      remedy: 'Check its address, the login, and the route from this computer.',
    });
  }

  const remedy =
    suspicions.length === 0
      ? 'Start it. If it runs, check its certificate, the login, and the route from this computer.'
      : 'Start it, or remove it with kapacitorctl member remove.';
  return problem('member-down', 'at-risk', downText(name, suspicions), {
    members: [name],
    since: earliest(suspicions.map(({ since }) => since)) ?? seenAt,
    remedy,
  });
}

function downText(name: string, suspicions: readonly Suspicion[]): string {
  if (suspicions.every(({ status }) => status === 'suspect')) return `${name} is not responding.`;
  if (suspicions.some(({ status }) => status === 'left')) return `${name} has stopped.`;
  return `${name} is dead.`;
}
