/**
 * Says whether alerts are getting through. The headline, the sidebar, the tabs, the tray and `kapacitor-lab status` all show
 * this, and `e2e/window-judge` compares it with a simulated receiver.
 */
import { taskWarningKinds } from '../../../member/health/tasks/causes.ts';
import type { HostState } from '../state.ts';
import { evidenceOf, type Evidence } from './evidence.ts';
import { memberProblems } from './member-problems.ts';
import { problem, weights, type Problem } from './problem.ts';
import { reportedProblems } from './reported-problems.ts';
import { withProof } from './proof.ts';
import { serverProblems } from './server-problems.ts';

/** From good to bad. `degraded`: there is evidence for the whole way, although a part of the cluster is missing. */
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
  /** The worst problem. Null if the state is `good`. */
  readonly cause: Problem | null;
  /** Worst first, with the cause and the notes. */
  readonly problems: readonly Problem[];
  /** How many rules have had data, but none lately. */
  readonly quiet: number;
}

/** The other members make up for these. */
const covered: ReadonlySet<string> = new Set(['member-down', 'member-suspected', 'not-ready', 'data-gap']);
/** These stop only the stream tasks of some databases. */
const aboutDatabases: ReadonlySet<string> = new Set(['subscription-missing', 'subscription-failing']);
/** Whether it stops only single rules, or the alerts of some hosts. */
const isPartial = ({ code }: Problem): boolean =>
  code === 'host-set-down' || code.startsWith('task-') || Object.hasOwn(taskWarningKinds, code);

export function judge(evidence: Evidence): Verdict {
  const answering = evidence.members.filter(({ answers }) => answers);
  const ofServers = serverProblems(evidence.members);
  if (answering.length === 0) return unknownVerdict('No member is responding.', ofServers);
  const reported = withProof([...ofServers, ...reportedProblems(answering)], answering);
  // That problem already says that the server is down.
  const named = ofServers.flatMap(({ code, members }) => (code === 'task-without-server' ? members : []));
  const ofMembers = memberProblems(evidence).filter(
    ({ code, members }) => code !== 'member-down' || !members.some((name) => named.includes(name)),
  );
  const problems = [...ofMembers, ...reported].sort(
    (a, b) => weights.indexOf(a.weight) - weights.indexOf(b.weight) || rankOf(a) - rankOf(b),
  );
  const [cause] = problems;
  const quiet = Math.max(...answering.map(({ report }) => report?.tasks?.states?.['quiet'] ?? 0));
  if (cause === undefined || cause.weight === 'note')
    return { state: 'good', words: verdictWords.good, cause: null, problems, quiet };
  const isCovered = problems.every(({ code, weight }) => weight === 'note' || covered.has(code));
  const state = isCovered ? 'degraded' : cause.weight;
  const isInPart =
    state === 'failing' &&
    (isPartial(cause) || aboutDatabases.has(cause.code)) &&
    answering.some(({ report }) => report?.tasks?.heard !== 0);
  return { state, words: isInPart ? 'Some alerts can’t be raised' : verdictWords[state], cause, problems, quiet };
}

/** Orders the problems of one weight. A missing member comes early, because it explains much. */
function rankOf(one: Problem): number {
  const { code } = one;
  if (code === 'member-down') return 1;
  if (code === 'owners-down' || code === 'split' || code === 'several-clusters') return 0;
  return covered.has(code) || isPartial(one) ? 3 : 2;
}

export function unknownVerdict(why: string, more: readonly Problem[] = []): Verdict {
  const cause = problem('no-answer', 'unknown', why);
  return { state: 'unknown', words: verdictWords.unknown, cause, problems: [cause, ...more], quiet: 0 };
}

const known = new WeakMap<HostState['members'], { readonly topics: HostState['topics']; readonly verdict: Verdict }>();

/** Returns the same object until the members or the topics change. */
export function verdictOf({ members, topics }: Pick<HostState, 'members' | 'topics'>): Verdict {
  const last = known.get(members);
  if (last?.topics === topics) return last.verdict;
  const verdict = judge(evidenceOf({ members, topics }));
  known.set(members, { topics, verdict });
  return verdict;
}

/** A green headline says this too, because a quiet rule may have lost its data. Empty if there is none. */
export function quietText({ quiet }: Pick<Verdict, 'quiet'>): string {
  return quiet === 0 ? '' : `${quiet === 1 ? '1 rule has' : `${quiet} rules have`} had no data lately.`;
}

export function verdictText(verdict: Verdict): string {
  return `${verdict.words}. ${verdict.cause?.text ?? quietText(verdict)}`.trimEnd();
}
