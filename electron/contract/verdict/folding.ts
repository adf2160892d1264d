/**
 * Folds problems under the problem that has caused them, so that one outage is one entry.
 *
 * A problem stays by itself if it began over a minute before the cause, or if it also occurs on a member that lacks the
 * cause. So does one whose tasks use another InfluxDB, or a database without a subscription. `status --json` lists
 * every problem with its own weight. A consequence also has `causedBy`, with the `code` and `text` of its cause.
 */
import { grouped } from '../../../member/base/values/grouped.ts';
import { influxConsequences, isCauseOf, type CauseName } from '../../../member/health/warnings/warning.ts';
import type { Evidence } from './evidence.ts';
import { weights, type Problem } from './problem.ts';

/** A problem that no other explains. It has the worst weight of itself and its consequences. */
export interface RootProblem extends Problem {
  /** Worst first. */
  readonly consequences: readonly Problem[];
  /** Its text, followed by that of the consequence from which it has taken its weight. */
  readonly headline: string;
}

type Topics = Evidence['topics'];

/** A cause may be noticed this much later than its consequences. InfluxDB must first miss two pings, for example. */
const noticeMs = 60_000;

/** Takes the problems with the worst first, and returns those that no other explains. A note is never folded away. */
export function foldProblems(problems: readonly Problem[], topics: Topics): RootProblem[] {
  const causes = new Map<Problem, Problem>();
  const rootOf = (problem: Problem): Problem => {
    const cause = causes.get(problem);
    return cause === undefined ? problem : rootOf(cause);
  };

  for (const problem of problems) {
    if (problem.weight === 'note') continue;

    // Two members may each name the other's warning as the cause.
    const cause = problems.find((other) => rootOf(other) !== problem && explains(other, problem, topics));
    if (cause !== undefined) causes.set(problem, cause);
  }

  return Array.from(grouped(problems, rootOf), ([root, family]) => {
    const consequences = family.filter((problem) => problem !== root);
    return withConsequences(root, consequences);
  });
}

function withConsequences(root: Problem, consequences: readonly Problem[]): RootProblem {
  const [worst = root] = consequences;
  const isWorse = weights.indexOf(worst.weight) < weights.indexOf(root.weight);
  if (!isWorse) return { ...root, consequences, headline: root.text };

  return { ...root, consequences, weight: worst.weight, headline: `${root.text} ${worst.text}` };
}

function explains(candidate: Problem, problem: Problem, topics: Topics): boolean {
  const beganEarlier = problem.since !== null && candidate.since !== null && problem.since < candidate.since - noticeMs;
  if (beganEarlier) return false;

  if (candidate.code === 'member-down') {
    return awaitedOwners(problem, topics).some((owner) => candidate.members.includes(owner));
  }

  const isOnSameMembers = problem.members.every((member) => candidate.members.includes(member));
  const causes = problem.explainedBy ?? assumedCauses(problem);
  return isOnSameMembers && causes.some((cause) => isCauseOf(candidate, { cause }));
}

/** The members for which the problem's alerts are waiting. */
function awaitedOwners({ code, subjects }: Problem, topics: Topics): readonly string[] {
  const ownersOf = (name: string) => topics.find(({ topic }) => topic === name)?.owners ?? [];

  if (code === 'owners-down' || code === 'no-owner') return subjects.flatMap(ownersOf);
  if (code === 'alerts-late') return subjects.flatMap((handler) => ownersOf(handler.replace(/\/[^/]*$/, ''))[0] ?? []);
  return [];
}

/** A survey doesn't say which InfluxDB a task uses. Only its words tell a query from a point. */
function assumedCauses({ code, text }: Problem): readonly CauseName[] {
  if (code === 'task-failing' && !text.includes('every query')) return [];
  if (code === 'output-lost' && !text.includes('every write')) return [];
  return influxConsequences.has(code) ? [{ code: 'influxdb-unreachable' }] : [];
}
