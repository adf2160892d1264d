/** The handlers of an original that can't send, and what its counters leave open. Has no side effects. */
import { fewNames } from '../../../member/base/text/few-names.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { isSending, receiverName, type Route } from '../../../member/health/routes/route.ts';
import { warningAboutTasks } from '../../../member/health/tasks/task-report.ts';
import { unusableName } from '../../../member/health/tasks/unusable.ts';
import { finding, type Warning } from '../../../member/health/warnings/warning.ts';

export interface RunningTask {
  readonly id: string;
  readonly name: string;
  readonly routes: readonly Route[];
  /** It has had errors, and the counters don't show on how many of its points. */
  readonly isInDoubt: boolean;
}

const unsure = "errors, and this server's counters don't show whether any point gets through";
const doubt = {
  code: 'task-failing',
  says: [`has ${unsure}`, `have ${unsure}`],
  impact: 'none',
  effect: 'Some or all of its alerts may be missing.',
  remedy: "The server's log has the errors. Check the names and types of the fields.",
} as const;

/** The warnings that only an original needs, beside those of the judge. */
export function originalWarnings(tasks: readonly RunningTask[]): readonly Warning[] {
  const warnings = unusableTopicHandlers(tasks);

  const doubtful = tasks.filter(({ isInDoubt }) => isInDoubt).map((task) => ({ ...task, error: '' }));
  if (doubtful.length > 0) warnings.push(warningAboutTasks(doubt, doubtful));
  return warnings;
}

/** The handlers of topics that can't send. The judge finds those in scripts. */
function unusableTopicHandlers(tasks: readonly RunningTask[]): Warning[] {
  const sending = tasks.flatMap(({ routes }) => routes.filter(isSending));
  const blocked = sending.filter(({ end, via }) => end.obstacle !== null && via.at(-1)?.origin === 'topic');
  const byReason = grouped(blocked, ({ end }) => end.obstacle);

  return Array.from(byReason, ([reason, routes]) => {
    const subjects = [...new Set(routes.map(unusableName))];
    const names = [...new Set(routes.map(receiverName))].sort((a, b) => a.localeCompare(b));
    const noun = names.length === 1 ? 'handler' : 'handlers';
    return finding('handler-unusable', subjects, `the ${noun} ${fewNames(names)} can't send, because ${reason}`);
  });
}
