/**
 * Says whether alerts are getting through. The headline, the sidebar, the tabs, the tray and `kapacitor-lab status` all show
 * this, and `e2e/window-judge` compares it with a simulated receiver.
 */
import { taskWarningKinds } from '../../../member/health/tasks/causes.ts';
import type { HostState } from '../state.ts';
import { evidenceOf, type Evidence, type Witness } from './evidence.ts';
import { foldProblems, type RootProblem } from './folding.ts';
import { memberProblems, protectedProblems } from './member-problems.ts';
import { problem, tasksOf, weights, type Problem } from './problem.ts';
import { reportedProblems } from './reported-problems.ts';
import { withProof } from './proof.ts';
import { serverProblems } from './server-problems.ts';

/**
 * The headline for each state, from good to bad. `degraded`: there is evidence for the whole way, although a part of
 * the cluster is missing.
 */
export const verdictWords = {
  good: 'Alerts can get through',
  unknown: 'It is unknown whether alerts get through',
  degraded: 'Alerts can still get through',
  'at-risk': 'Alerts are at risk',
  failing: 'Alerts are not getting through',
} as const;

export interface Verdict {
  readonly state: keyof typeof verdictWords;
  readonly words: string;
  /** The first of `roots`. Null if the state is `good`. */
  readonly cause: RootProblem | null;
  /** What people are shown: the problems and notes, with consequences folded under their causes. Worst first. */
  readonly roots: readonly RootProblem[];
  /** Every problem and note with its own weight, worst first. */
  readonly problems: readonly Problem[];
  /** How many rules have had data, but none lately. */
  readonly quiet: number;
}

/** The other members make up for these. */
const coveredCodes: ReadonlySet<string> = new Set(['member-down', 'member-suspected', 'not-ready', 'data-gap']);
/** These stop only the stream tasks of some databases. */
const databaseCodes: ReadonlySet<string> = new Set(['subscription-missing', 'subscription-failing']);
/** Whether it stops only single rules, or the alerts of some hosts. */
const isPartial = (code: string): boolean =>
  code === 'host-set-down' || code.startsWith('task-') || Object.hasOwn(taskWarningKinds, code);

/** Weighs all of a cluster's problems. The worst one decides the verdict. */
export function judge(evidence: Evidence): Verdict {
  const answering = evidence.members.filter(({ answers }) => answers);
  if (answering.length === 0) {
    const [refusal = problem('no-answer', 'unknown', 'No member is responding.')] = protectedProblems(evidence.members);
    return verdictWithoutAnswers([refusal, ...serverProblems(evidence.members)]);
  }

  const problems = listProblems(evidence, answering);
  const roots = inOrder(foldProblems(problems, evidence.topics), evidence);
  const quiet = Math.max(...answering.map(({ report }) => report?.tasks?.states?.['quiet'] ?? 0));

  const [worst] = problems;
  if (worst === undefined || worst.weight === 'note') {
    return { state: 'good', words: verdictWords.good, cause: null, roots, problems, quiet };
  }

  const isCovered = problems.every(({ code, weight }) => weight === 'note' || coveredCodes.has(code));
  const state = isCovered ? 'degraded' : worst.weight;

  const stopsOnlySome = isPartial(worst.code) || databaseCodes.has(worst.code);
  const mayHaveWorkingRule = answering.some(({ report }) => report?.tasks?.heard !== 0);
  const failsInPart = state === 'failing' && stopsOnlySome && mayHaveWorkingRule;
  const words = failsInPart ? 'Some alerts can’t be raised' : verdictWords[state];

  return { state, words, cause: roots[0] ?? null, roots, problems, quiet };
}

/** All problems, worst first. */
function listProblems(evidence: Evidence, answering: readonly Witness[]): readonly Problem[] {
  const aboutServers = serverProblems(evidence.members);
  const aboutAlerts = withProof([...aboutServers, ...reportedProblems(answering)], answering);

  // That problem already says that the server is down.
  const saidToBeDown = aboutServers
    .filter(({ code }) => code === 'task-without-server')
    .flatMap(({ members }) => members);
  const aboutMembers = memberProblems(evidence).filter(
    ({ code, members }) => code !== 'member-down' || !members.some((name) => saidToBeDown.includes(name)),
  );

  const problems = [...aboutMembers, ...aboutAlerts];
  return problems.sort((a, b) => byWeight(a, b) || rankOf(a) - rankOf(b));
}

function byWeight(a: Problem, b: Problem): number {
  return weights.indexOf(a.weight) - weights.indexOf(b.weight);
}

/** Among problems of one weight, a missing member leads, and then the one that stops the most rules. */
function inOrder(roots: readonly RootProblem[], evidence: Evidence): readonly RootProblem[] {
  const ranked = roots.map((root) => ({ root, rank: rootRank(root), stopped: countStoppedRules(root, evidence) }));
  const lead = ({ rank }: (typeof ranked)[number]): number => Math.min(rank, 2);

  ranked.sort((a, b) => byWeight(a.root, b.root) || lead(a) - lead(b) || b.stopped - a.stopped || a.rank - b.rank);
  return ranked.map(({ root }) => root);
}

/** The problems of a topic's handler name no rules, so each topic counts for an equal share of them. */
function countStoppedRules(root: RootProblem, { members, topics }: Evidence): number {
  if (root.weight === 'note' || coveredCodes.has(root.code)) return 0;

  const named = new Set([root, ...root.consequences].flatMap(tasksOf));
  if (named.size > 0) return named.size;
  if (isPartial(root.code)) return 1;

  const all = Math.max(1, ...members.map(({ report, survey }) => report?.tasks?.running ?? survey?.tasks.length ?? 0));
  const isAboutHandlers = /^(handler|alerts)-/.test(root.code);
  const heardTopics = Math.max(1, topics.filter(({ handlers }) => handlers > 0).length);
  return isAboutHandlers ? Math.ceil(all * Math.min(1, root.subjects.length / heardTopics)) : all;
}

/** A cause comes as early as it or any of its consequences would. */
function rootRank(root: RootProblem): number {
  return Math.min(rankOf(root), ...root.consequences.map(rankOf));
}

/** Orders the problems of one weight. A missing member comes early, because it explains much. */
function rankOf({ code }: Problem): number {
  if (code === 'owners-down' || code === 'split' || code === 'several-clusters') return 0;
  if (code === 'member-down') return 1;
  return coveredCodes.has(code) || isPartial(code) ? 3 : 2;
}

/** The verdict for a cluster that can't be judged. `why` is a sentence. */
export function unknownVerdict(why: string): Verdict {
  return verdictWithoutAnswers([problem('no-answer', 'unknown', why)]);
}

function verdictWithoutAnswers(problems: readonly Problem[]): Verdict {
  const roots = foldProblems(problems, []);
  return { state: 'unknown', words: verdictWords.unknown, cause: roots[0] ?? null, roots, problems, quiet: 0 };
}

const cachedVerdicts = new WeakMap<
  HostState['members'],
  { readonly topics: HostState['topics']; readonly verdict: Verdict }
>();

/** The verdict for the host's state. Returns the same object until the members or the topics change. */
export function verdictOf({ members, topics }: Pick<HostState, 'members' | 'topics'>): Verdict {
  const last = cachedVerdicts.get(members);
  if (last?.topics === topics) return last.verdict;

  const verdict = judge(evidenceOf({ members, topics }));
  cachedVerdicts.set(members, { topics, verdict });
  return verdict;
}

/**
 * Says how many rules have had no data lately. A green headline says this too, because a quiet rule may have lost
 * its data. Empty if there is none.
 */
export function quietText({ quiet }: Pick<Verdict, 'quiet'>): string {
  if (quiet === 0) return '';
  if (quiet === 1) return '1 rule has had no data lately.';
  return `${quiet} rules have had no data lately.`;
}

/** The headline and its cause, in one line. */
export function verdictText(verdict: Verdict): string {
  return `${verdict.words}. ${verdict.cause?.headline ?? quietText(verdict)}`.trimEnd();
}
