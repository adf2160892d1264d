/** Finds the handlers that the verdict's problems are about. This module has no side effects. */
import { isTrouble, type Problem } from '../../../electron/contract/verdict/problem.ts';

const labels: Readonly<Record<string, string>> = {
  'handler-unusable': 'Can’t send',
  'alerts-refused': 'Refuses alerts',
  'handler-gave-up': 'Has failed to send alerts',
  'handler-behind': 'Alerts are waiting',
};

export interface HandlerProblem {
  readonly topic: string;
  readonly handler: string;
  /** Two or three words. */
  readonly label: string;
  readonly problem: Problem;
}

/** In the order of the problems. Their subjects name a handler as `HANDLER of topic TOPIC`, or as `TOPIC/HANDLER`. */
export function handlerProblems(problems: readonly Problem[]): readonly HandlerProblem[] {
  return problems.flatMap((problem) => {
    const label = labels[problem.code];
    if (label === undefined || (!isTrouble(problem) && problem.code !== 'handler-unusable')) return [];

    return problem.subjects.flatMap((subject) => {
      const parts =
        /^(?<handler>\S+) of topic (?<topic>.+)$/.exec(subject) ?? /^(?<topic>.+)\/(?<handler>[^/]+)$/.exec(subject);
      const { topic, handler } = parts?.groups ?? {};
      return topic === undefined || handler === undefined ? [] : { topic, handler, label, problem };
    });
  });
}
