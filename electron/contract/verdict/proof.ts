/** That nobody warns is not enough for green. Some rule must get data from outside, and reach a handler. */
import { isErrorOf } from '../../../member/base/error-words.ts';
import type { Witness } from './evidence.ts';
import { inList, isTrouble, problem, withVerb, type Problem, type Weight } from './problem.ts';

/** Without such a rule, the note that says why becomes a problem. If no note does, a problem is added. */
export function withProof(reported: readonly Problem[], answering: readonly Witness[]): readonly Problem[] {
  const mute = answering.filter(({ report }) => (report?.tasks ?? null) === null);
  if (mute.length > 0)
    return [...reported, unreported(mute, mute.length === answering.length && !reported.some(isTrouble))];
  const has = (count: 'running' | 'fed' | 'heard'): boolean =>
    answering.some(({ report }) => (report?.tasks?.[count] ?? 0) > 0);
  if (has('heard') || reported.some(({ weight }) => weight === 'failing' || weight === 'unknown')) return reported;
  const raised = (code: string, weight: Weight): readonly Problem[] | undefined =>
    reported.some((one) => one.code === code)
      ? reported.map((one) => (one.code === code ? { ...one, weight } : one))
      : undefined;
  if (!has('running'))
    return [
      ...reported,
      problem('no-task', 'unknown', 'No task with alerts is running.', { remedy: 'Define and enable one.' }),
    ];
  if (!has('fed')) {
    const remedy = 'Wait for the next data, or check the writers and the tasks’ filters.';
    return (
      raised('data-awaited', 'unknown') ?? [
        ...reported,
        problem('no-input', 'unknown', 'No task has had data lately.', { remedy }),
      ]
    );
  }
  if (reported.some((one) => isTrouble(one) && blocking.has(one.code))) return reported;
  const subjects = reported.flatMap((one) => (one.code === 'topic-unheard' ? one.subjects : []));
  const unheard = problem('no-handler', 'failing', 'No task that gets data has a handler.', {
    subjects,
    remedy: 'Give their topics a handler.',
  });
  return raised('task-silenced', 'at-risk') ?? [...reported, unheard];
}

/** Each of these says why a rule with data reaches nobody. */
const blocking: ReadonlySet<string> = new Set(['task-failing', 'query-unanswered', 'points-from-1970', 'task-cut-off']);

/** No counter of an original shows a refused delivery, so its best verdict is unknown. */
function unreported(mute: readonly Witness[], isAllWell: boolean): Problem {
  const members = mute.map(({ name }) => name);
  const unread = mute.filter(({ survey }) => survey?.error !== null);
  if (unread.length > 0) {
    const detail = unread.map(({ survey }) => survey?.error ?? '').find(Boolean) ?? '';
    const text = `The tasks of ${inList(unread.map(({ name }) => name))} ${detail === '' ? 'have not been read yet' : 'can’t be read'}.`;
    const remedy = isErrorOf('login-refused', detail)
      ? 'Check that the login may read tasks.'
      : 'Check that the server responds. A busy one may need longer to list its tasks.';
    return problem('no-report', 'unknown', text, { members, detail, remedy: detail && remedy });
  }
  const text = isAllWell
    ? `No broken rule was found; ${mute.length === 1 ? 'this server does' : 'these servers do'} not report deliveries.`
    : `${withVerb(members, 'does', 'do')} not report deliveries.`;
  const remedy = mute.every(({ survey }) => survey?.isOriginal)
    ? 'To check a receiver, send it a test message from Configuration.'
    : 'That takes members of 0.6.0 or later.';
  return problem('no-report', 'unknown', text, { members, remedy });
}
