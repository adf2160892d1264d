/** The handlers of an original that can't send, and what its counters leave open. Has no side effects. */
import { fewNames } from '../../../member/base/few-names.ts';
import { grouped } from '../../../member/base/grouped.ts';
import { isSending, receiverName, type Route } from '../../../member/health/routes/route.ts';
import { warningAboutTasks } from '../../../member/health/tasks/task-report.ts';
import { unusableName } from '../../../member/health/tasks/unusable.ts';
import { finding, type Warning } from '../../../member/health/warnings/warning.ts';

interface RunningTask {
  readonly id: string;
  readonly name: string;
  readonly routes: readonly Route[];
  /** See `CountedHistory`. */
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

export function originalWarnings(tasks: readonly RunningTask[]): readonly Warning[] {
  const doubtful = tasks.filter(({ isInDoubt }) => isInDoubt).map((task) => ({ ...task, error: '' }));
  return [...unusable(tasks), ...(doubtful.length === 0 ? [] : [warningAboutTasks(doubt, doubtful)])];
}

/** The handlers of topics that can't send. The judge finds those in scripts. */
function unusable(tasks: readonly RunningTask[]): readonly Warning[] {
  const blocked = tasks
    .flatMap(({ routes }) => routes.filter(isSending))
    .flatMap((route) =>
      route.end.obstacle === null || route.via.at(-1)?.origin !== 'topic'
        ? []
        : { reason: route.end.obstacle, subject: unusableName(route), shown: receiverName(route) },
    );
  return Array.from(
    grouped(blocked, ({ reason }) => reason),
    ([reason, own]) => {
      const subjects = [...new Set(own.map(({ subject }) => subject))];
      const names = [...new Set(own.map(({ shown }) => shown))].sort((a, b) => a.localeCompare(b));
      const who = `the ${names.length === 1 ? 'handler' : 'handlers'} ${fewNames(names)}`;
      return finding('handler-unusable', subjects, `${who} can't send, because ${reason}`);
    },
  );
}
