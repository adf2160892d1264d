/**
 * Says whether alerts are getting through. The headline, the sidebar, the tabs, the tray and `kapacitor-lab status` all show
 * this, and `e2e/window-judge` compares it with a simulated receiver.
 */
import type { HostState } from '../state.ts';
import { evidenceOf, type Evidence, type Witness } from './evidence.ts';
import { memberProblems } from './member-problems.ts';
import { problem, weights, withVerb, type Problem } from './problem.ts';
import { reportedProblems } from './reported-problems.ts';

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
}

/** The other members make up for these. */
const covered: ReadonlySet<string> = new Set(['member-down', 'member-suspected', 'not-ready', 'data-gap']);
/** These stop single rules, or the alerts of some hosts. */
const partial: ReadonlySet<string> = new Set([
  'task-stopped',
  'task-failing',
  'task-out-of-memory',
  'task-file-broken',
  'topic-unfed',
  'host-set-down',
  'no-data',
]);

export function judge(evidence: Evidence): Verdict {
  const answering = evidence.members.filter(({ answers }) => answers);
  if (answering.length === 0) return unknownVerdict('No member is responding.');
  const reported = reportedProblems(answering).map((one) => withOpenAlerts(one, evidence));
  const problems = [...memberProblems(evidence), ...reported, ...missingEvidence(answering, reported)].sort(
    (a, b) => weights.indexOf(a.weight) - weights.indexOf(b.weight) || rankOf(a) - rankOf(b),
  );
  const [cause] = problems;
  if (cause === undefined || cause.weight === 'note')
    return { state: 'good', words: verdictWords.good, cause: null, problems };
  const isCovered = problems.every(({ code, weight }) => weight === 'note' || covered.has(code));
  const state = isCovered ? 'degraded' : cause.weight;
  const isPartial =
    state === 'failing' && partial.has(cause.code) && answering.some(({ report }) => report?.tasks?.heard !== 0);
  return { state, words: isPartial ? 'Some alerts can’t be raised' : verdictWords[state], cause, problems };
}

/** Orders the problems of one weight. A missing member comes early, because it explains much. */
function rankOf({ code }: Problem): number {
  if (code === 'member-down') return 1;
  if (code === 'owners-down' || code === 'split' || code === 'several-clusters') return 0;
  return covered.has(code) || partial.has(code) ? 3 : 2;
}

export function unknownVerdict(why: string): Verdict {
  const cause = problem('no-answer', 'unknown', why);
  return { state: 'unknown', words: verdictWords.unknown, cause, problems: [cause] };
}

/** A topic without handlers may be meant only for a dashboard. That is no longer likely once it is CRITICAL. */
function withOpenAlerts(one: Problem, { topics }: Evidence): Problem {
  const isCritical = (): boolean =>
    topics.some(({ topic, level }) => level === 'CRITICAL' && one.subjects.includes(topic));
  return one.code === 'topic-unheard' && isCritical() ? { ...one, weight: 'at-risk' } : one;
}

/** That nobody warns is not enough. Some task must run, get data, and have a handler. */
function missingEvidence(answering: readonly Witness[], reported: readonly Problem[]): readonly Problem[] {
  const mute = answering.filter(({ report }) => (report?.tasks ?? null) === null).map(({ name }) => name);
  if (mute.length > 0)
    return [
      problem('no-report', 'unknown', `${withVerb(mute, 'doesn’t', 'don’t')} report on data and deliveries.`, {
        members: mute,
        remedy: 'That takes members of 0.6.0 or later, and a login with at least KapacitorRead.',
      }),
    ];
  const has = (count: 'running' | 'fed' | 'heard'): boolean =>
    answering.some(({ report }) => (report?.tasks?.[count] ?? 0) > 0);
  if (has('heard') || reported.some(({ weight }) => weight === 'failing' || weight === 'unknown')) return [];
  if (!has('running'))
    return [problem('no-task', 'unknown', 'No task with alerts is running.', { remedy: 'Define and enable one.' })];
  if (!has('fed'))
    return [
      problem('no-input', 'unknown', 'No task has had data lately.', {
        remedy: 'Wait for the next data, or check the writers and the tasks’ filters.',
      }),
    ];
  const subjects = reported.flatMap((one) => (one.code === 'topic-unheard' ? one.subjects : []));
  return [
    problem('no-handler', 'failing', 'No task that gets data has a handler.', {
      subjects,
      remedy: 'Give their topics a handler.',
    }),
  ];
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

export function verdictText({ words, cause }: Verdict): string {
  return cause === null ? `${words}.` : `${words}. ${cause.text}`;
}
