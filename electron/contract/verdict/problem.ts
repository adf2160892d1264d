/** One thing that is wrong with a cluster, as the verdict lists it. */
import { listed } from '../../../member/base/text/few-names.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { taskWarningKinds } from '../../../member/health/tasks/causes.ts';
import type { WarningFacts } from '../../../member/health/warnings/warning-kind.ts';
import type { CauseName } from '../../../member/health/warnings/warning.ts';

/** How much a problem matters, worst first. A `note` doesn't affect the verdict. */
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
  readonly facts?: WarningFacts;
  /** What may have caused it, if the member says so. */
  readonly explainedBy?: readonly CauseName[];
}

/** Makes a problem. The fields that are not given are empty. */
export function problem(code: string, weight: Weight, text: string, more: Partial<Problem> = {}): Problem {
  return { code, weight, text, members: [], subjects: [], since: null, detail: '', effect: '', remedy: '', ...more };
}

/** A deployment reaches one member after another, so a difference between them counts only after this time. */
export const deploymentMs = 60_000;

/** Whether a problem is known to stop alerts, or to put them at risk. */
export const isTrouble = ({ weight }: Problem): boolean => weight === 'failing' || weight === 'at-risk';

/** The IDs of the tasks that a problem is about, or in whose scripts its handlers are. */
export function tasksOf({ code, subjects }: Pick<Problem, 'code' | 'subjects'>): readonly string[] {
  const isTaskCode = /^tasks?-/.test(code) || Object.hasOwn(taskWarningKinds, code);
  if (isTaskCode && code !== 'topic-unheard') return subjects;

  // For the handlers in scripts, this warning has the tasks as its subjects.
  if (code === 'handler-unusable' && !subjects.some((subject) => subject.includes(' '))) return subjects;

  // A handler is named as `HANDLER of topic TOPIC`, or as `TOPIC/HANDLER`.
  const topics = subjects.map((subject) => subject.replace(/^.* of topic |\/[^/]*$/, ''));
  const tasks = topics.flatMap((topic) => taskOfTopic(topic) ?? []);
  return [...new Set(tasks)];
}

/** Joins names for a sentence, such as `a, b and c`. A long list is shortened. */
export function inList(names: readonly string[]): string {
  return listed(names, { most: 3 });
}

/** Joins names, and adds the verb that fits their number, such as `a is` or `a and b are`. */
export function withVerb(names: readonly string[], singular: string, plural: string): string {
  return `${inList(names)} ${names.length === 1 ? singular : plural}`;
}

/** The earliest of the times that are known. Null if none is. */
export function earliest(times: readonly (number | null)[]): number | null {
  const knownTimes = times.filter((time) => time !== null);
  return knownTimes.length === 0 ? null : Math.min(...knownTimes);
}
