import { fewNames } from '../../../member/base/few-names.ts';
import { taskOfTopic } from '../../../member/base/script-topic.ts';
import { taskWarningKinds } from '../../../member/health/tasks/causes.ts';

/** Worst first. A `note` doesn't affect the verdict. */
export const weights = ['failing', 'at-risk', 'unknown', 'note'] as const;
export type Weight = (typeof weights)[number];

export interface Problem {
  /** A warning's code, or one for what only an observer of all members can tell, such as `member-down`. */
  readonly code: string;
  readonly weight: Weight;
  /** One sentence. */
  readonly text: string;
  readonly members: readonly string[];
  readonly subjects: readonly string[];
  readonly since: number | null;
  /** Each of these three may be empty. */
  readonly detail: string;
  readonly effect: string;
  readonly remedy: string;
}

export function problem(code: string, weight: Weight, text: string, more: Partial<Problem> = {}): Problem {
  return { code, weight, text, members: [], subjects: [], since: null, detail: '', effect: '', remedy: '', ...more };
}

/** A deployment reaches one member after another, so a difference between them counts only after this time. */
export const deploymentMs = 60_000;

export const isTrouble = ({ weight }: Problem): boolean => weight === 'failing' || weight === 'at-risk';

/** The IDs of the tasks that a problem is about, or in whose scripts its handlers are. */
export function tasksOf({ code, subjects }: Pick<Problem, 'code' | 'subjects'>): readonly string[] {
  if (code !== 'topic-unheard' && (/^tasks?-/.test(code) || Object.hasOwn(taskWarningKinds, code))) return subjects;
  // For the handlers in scripts, this warning has the tasks as its subjects.
  if (code === 'handler-unusable' && !subjects.some((one) => one.includes(' '))) return subjects;
  return [...new Set(subjects.flatMap((subject) => taskOfTopic(subject.replace(/^.* of topic |\/[^/]*$/, '')) ?? []))];
}

/** Such as `a, b and c`. */
export function inList(names: readonly string[]): string {
  return names.length > 3 || names.length < 2
    ? fewNames(names)
    : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** Such as `a is` or `a and b are`. */
export function withVerb(names: readonly string[], singular: string, plural: string): string {
  return `${inList(names)} ${names.length === 1 ? singular : plural}`;
}

export function earliest(times: readonly (number | null)[]): number | null {
  const known = times.filter((time) => time !== null);
  return known.length === 0 ? null : Math.min(...known);
}
