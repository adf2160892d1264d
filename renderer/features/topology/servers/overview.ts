/** Counts the tasks of each database and receiver, and marks those with trouble. This module has no side effects. */
import { tasksBy, type SurveyedTask } from '../../../../electron/contract/survey.ts';
import { isTrouble } from '../../../../electron/contract/verdict/problem.ts';
import type { Verdict } from '../../../../electron/contract/verdict/verdict.ts';
import { routesOf, type Wiring } from '../../../../member/handlers/routes/routes.ts';
import { isSending } from '../../../../member/health/routes/route.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { affectedTasks, starvedBy, stoppedDataCodes, taskCountText } from '../../../state/selectors/problem-words.ts';
import { counted } from '../../../state/selectors/words.ts';

export interface OverviewTask extends Pick<SurveyedTask, 'id' | 'databases' | 'services'> {
  /** True if its script or some of its handlers have not been read, so it may have more `services`. */
  readonly isUnread?: boolean;
}

export interface OverviewEntry {
  /** A database with its retention policy, or a kind of handler. */
  readonly name: string;
  /** Such as `No data`. Empty if none is known. */
  readonly trouble: string;
  /** Such as `27 tasks`. */
  readonly detail: string;
}

/** Finds the databases that a task reads, and the kinds of handler that its alerts reach. */
export function overviewTask(task: ListedTask, wiring: Wiring): OverviewTask {
  const { outline } = factsOf(task);

  // A route leads from an alert node to its `end`, such as a handler. One that no level takes doesn't count.
  const routes = routesOf(outline, wiring).filter(({ levels }) => levels.length > 0);
  const isScriptUnread = outline.known === 'nothing';
  const hasUnreadHandlers = routes.some(({ end }) => end.kind === 'unread');

  return {
    id: task.id,
    databases: task.dbrps.map(({ db, rp }) => `${db}.${rp}`),
    services: routes.filter(isSending).map(({ end }) => end.destination.kind),
    isUnread: isScriptUnread || hasUnreadHandlers,
  };
}

/** The tasks whose data has stopped, or that an outage cuts off. The list `isPartial` if the members name only some. */
function tasksWithoutData({ roots, problems }: Pick<Verdict, 'roots' | 'problems'>): ReturnType<typeof affectedTasks> {
  const stoppedData = problems.filter(isTrouble).filter(({ code }) => stoppedDataCodes.has(code));
  const outageEffects = roots.flatMap(starvedBy);
  return affectedTasks([...stoppedData, ...outageEffects]);
}

/** One entry for each database that a task reads, with the troubled ones first. */
export function databaseEntries(
  tasks: readonly OverviewTask[],
  verdict: Pick<Verdict, 'roots' | 'problems'>,
): readonly OverviewEntry[] {
  const starved = tasksWithoutData(verdict);

  const badlySubscribed = verdict.problems
    .filter(isTrouble)
    .filter(({ code }) => code.startsWith('subscription-'))
    .flatMap(({ subjects }) => subjects);

  const entries = tasksBy(tasks, 'databases').map(([name, taskIds]) => {
    const ids = starved.ids.filter((id) => taskIds.has(id));
    if (ids.length > 0) {
      // Even a partial list gives the exact count if it has all of this database's tasks.
      const isPartial = starved.isPartial && ids.length < taskIds.size;
      return { name, trouble: 'No data', detail: `for ${taskCountText({ ids, isPartial })}` };
    }

    if (badlySubscribed.includes(name)) return { name, trouble: 'Subscription problem', detail: '' };
    return { name, trouble: '', detail: counted(taskIds.size, 'task') };
  });

  return entries.sort(troubledFirst);
}

/**
 * One entry for each kind of receiver, with the troubled ones first. `troubles` has every kind that is known to be in
 * use, with an empty text if it works. That adds the global handlers, which no script names.
 */
export function receiverEntries(
  tasks: readonly OverviewTask[],
  troubles: ReadonlyMap<string, string>,
): readonly OverviewEntry[] {
  const taskIdsByKind = new Map(tasksBy(tasks, 'services'));
  const isPartial = tasks.some(({ isUnread }) => isUnread);

  const kinds = new Set([...taskIdsByKind.keys(), ...troubles.keys()]);

  const entries = Array.from(kinds, (name) => {
    const ids = [...(taskIdsByKind.get(name) ?? [])];
    const trouble = troubles.get(name) ?? '';
    const showsCount = ids.length > 0 && trouble === '';
    return { name, trouble, detail: showsCount ? taskCountText({ ids, isPartial }) : '' };
  });

  return entries.sort(troubledFirst);
}

function troubledFirst(a: OverviewEntry, b: OverviewEntry): number {
  return Number(b.trouble !== '') - Number(a.trouble !== '');
}
