/** That nobody warns is not enough for green. Some rule must get data from outside, and reach a handler. */
import { bridgeRelease } from '../../../member/base/cluster/cluster-version.ts';
import { isErrorOf } from '../../../member/base/errors/error-words.ts';
import type { Witness } from './evidence.ts';
import { inList, isTrouble, problem, withVerb, type Problem, type Weight } from './problem.ts';

/**
 * Returns the problems, and makes sure that they prevent green unless such a rule exists. The note that says why
 * there is none becomes a problem. If no note does, a problem is added.
 */
export function withProof(reported: readonly Problem[], answering: readonly Witness[]): readonly Problem[] {
  const withoutCounts = answering.filter(({ report }) => !report?.tasks);
  if (withoutCounts.length > 0) {
    const isAllWell = withoutCounts.length === answering.length && !reported.some(isTrouble);
    return [...reported, missingReportProblem(withoutCounts, isAllWell)];
  }

  const hasTask = (count: 'running' | 'fed' | 'heard'): boolean =>
    answering.some(({ report }) => (report?.tasks?.[count] ?? 0) > 0);
  const isExplained = reported.some(({ weight }) => weight === 'failing' || weight === 'unknown');
  if (hasTask('heard') || isExplained) return reported;

  if (hasTask('running')) return hasTask('fed') ? explainNoReceiver(reported) : explainNoData(reported);

  const noTask = problem('no-task', 'unknown', 'No task with alerts is running.', { remedy: 'Define and enable one.' });
  return [...reported, noTask];
}

function explainNoData(reported: readonly Problem[]): readonly Problem[] {
  if (reported.some(({ code }) => code === 'data-awaited')) return withWeight(reported, 'data-awaited', 'unknown');

  const remedy = 'Wait for the next data, or check the writers and the tasks’ filters.';
  return [...reported, problem('no-input', 'unknown', 'No task has had data lately.', { remedy })];
}

function explainNoReceiver(reported: readonly Problem[]): readonly Problem[] {
  if (reported.filter(isTrouble).some(({ code }) => blockingCodes.has(code))) return reported;
  if (reported.some(({ code }) => code === 'task-silenced')) return withWeight(reported, 'task-silenced', 'at-risk');

  const topics = reported.filter(({ code }) => code === 'topic-unheard').flatMap(({ subjects }) => subjects);
  const noHandler = problem('no-handler', 'failing', 'No task that gets data has a handler.', {
    subjects: topics,
    remedy: 'Give their topics a handler.',
  });
  return [...reported, noHandler];
}

/** Gives the problems with this code another weight. */
function withWeight(problems: readonly Problem[], code: string, weight: Weight): readonly Problem[] {
  return problems.map((listed) => (listed.code === code ? { ...listed, weight } : listed));
}

/** Each of these says why a rule with data reaches nobody. */
const blockingCodes: ReadonlySet<string> = new Set([
  'task-failing',
  'query-unanswered',
  'points-from-1970',
  'task-cut-off',
  'handler-incomplete',
]);

/**
 * The problem of servers that don't report on their tasks. No counter of an original shows a refused delivery, so
 * its best verdict is unknown.
 */
function missingReportProblem(servers: readonly Witness[], isAllWell: boolean): Problem {
  const members = servers.map(({ name }) => name);
  const unread = servers.filter(({ survey }) => survey?.error !== null);
  if (unread.length > 0) return unreadTasksProblem(unread, members);

  const subject = servers.length === 1 ? 'this server does' : 'these servers do';
  const text = isAllWell
    ? `No broken rule was found; ${subject} not report deliveries.`
    : `${withVerb(members, 'does', 'do')} not report deliveries.`;

  const remedy = servers.every(({ survey }) => survey?.isOriginal)
    ? 'To check a receiver, send it a test message from Configuration.'
    : `If a member runs a release before 0.10.0, upgrade to ${bridgeRelease} first.`;
  return problem('no-report', 'unknown', text, { members, remedy });
}

function unreadTasksProblem(unread: readonly Witness[], members: readonly string[]): Problem {
  const names = inList(unread.map(({ name }) => name));
  const detail = unread.map(({ survey }) => survey?.error).find(Boolean);
  if (!detail) return problem('no-report', 'unknown', `The tasks of ${names} have not been read yet.`, { members });

  const remedy = isErrorOf('login-refused', detail)
    ? 'Check that the login may read tasks.'
    : 'Check that the server responds. A busy one may need longer to list its tasks.';
  return problem('no-report', 'unknown', `The tasks of ${names} can’t be read.`, { members, detail, remedy });
}
