/** What the scripts and the configuration of an original foretell, and what its counters leave open. Has no side effects. */
import { fewNames } from '../../../member/base/few-names.ts';
import { grouped } from '../../../member/base/grouped.ts';
import { isSending, receiverName, type Route } from '../../../member/base/routes/route.ts';
import { aboutTasks } from '../../../member/base/task-health/task-report.ts';
import { unusableName } from '../../../member/base/task-health/unusable.ts';
import { finding, type Warning } from '../../../member/base/warning.ts';

interface RunningTask {
  readonly id: string;
  readonly name: string;
  readonly routes: readonly Route[];
  readonly fatalText: string | undefined;
  /** See `CountedHistory`. */
  readonly isInDoubt: boolean;
}

export function originalWarnings(tasks: readonly RunningTask[]): readonly Warning[] {
  const all = tasks.map((task) => ({ ...task, error: '' }));
  const doomed = grouped(
    all.filter(({ fatalText }) => fatalText !== undefined),
    ({ fatalText }) => fatalText,
  );
  const doubtful = all.filter(({ isInDoubt }) => isInDoubt);
  const unsure = "errors, and this server's counters don't show whether any point gets through";
  return [
    ...unusable(tasks),
    ...Array.from(doomed, ([text, own]) => {
      const says = `will stop with an error at an alert, because ${text}`;
      const remedy = 'Correct the script, and reload it. kapacitor-lab check and the editor show the place.';
      return aboutTasks({ code: 'task-stopped', says: [says, says], impact: 'risks', remedy }, own);
    }),
    ...(doubtful.length === 0
      ? []
      : [
          aboutTasks(
            {
              code: 'task-failing',
              says: [`has ${unsure}`, `have ${unsure}`],
              impact: 'none',
              remedy: "The server's log has the errors. Check the names and types of the fields.",
            },
            doubtful,
          ),
        ]),
  ];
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
