/** What only a look at all of InfluxData's servers together shows. Our members compare themselves. */
import { grouped } from '../../../member/base/values/grouped.ts';
import { isEnabled, isWorking, type SurveyedTask } from '../survey.ts';
import { latestAnswerAt, type Witness } from './evidence.ts';
import { deploymentMs, inList, problem, type Problem } from './problem.ts';

/** A task on one server. */
type TaskCopy = SurveyedTask & { readonly server: string };

interface Comparison {
  /** The servers' names. */
  readonly members: readonly string[];
  /** The enabled copies of each task. */
  readonly tasks: readonly (readonly [TaskCopy, ...TaskCopy[]])[];
  /** All servers belong to one Enterprise cluster. */
  readonly isCluster: boolean;
  readonly now: number;
}

function tasksWithVerb(count: number, singular: string, plural: string): string {
  return count === 1 ? `1 task ${singular}` : `${count} tasks ${plural}`;
}

const namesOf = (tasks: readonly SurveyedTask[]): string => inList(tasks.map(({ name }) => name));
const idsOf = (tasks: readonly SurveyedTask[]): readonly string[] => tasks.map(({ id }) => id);

/** The tasks that worked on a server when it was last surveyed. */
export function workingTasks({ survey }: Pick<Witness, 'survey'>): readonly SurveyedTask[] {
  return survey?.tasks.filter(isWorking) ?? [];
}

/** The tasks that work on this server, and on none of the others. */
export function tasksOnlyOn(
  server: Pick<Witness, 'survey'>,
  others: readonly Pick<Witness, 'survey'>[],
): readonly SurveyedTask[] {
  const elsewhere = new Set(idsOf(others.flatMap(workingTasks)));
  return workingTasks(server).filter(({ id }) => !elsewhere.has(id));
}

/** Finds the tasks that have stopped with their server, run on only one, differ, or send their alerts twice. */
export function serverProblems(members: readonly Witness[]): readonly Problem[] {
  // One of our members, or a server that has not been read, may run any task.
  const answering = members.filter(({ answers }) => answers);
  if (!answering.every(isSurveyedOriginal)) return [];

  const down = members.filter(
    ({ answers, isProtected, survey }) => !answers && !isProtected && survey?.isOriginal === true,
  );
  const stopped = down.flatMap((server) => stoppedTaskProblems(server, answering));
  if (answering.length < 2) return stopped;

  const comparison = compareServers(answering);
  return [
    ...stopped,
    ...singleCopyProblems(comparison),
    ...differenceProblems(comparison),
    ...duplicateAlertProblems(comparison),
  ];
}

function isSurveyedOriginal({ survey }: Witness): boolean {
  return survey?.isOriginal === true && (survey.error === null || survey.tasks.length > 0);
}

function stoppedTaskProblems(server: Witness, answering: readonly Witness[]): readonly Problem[] {
  const lost = tasksOnlyOn(server, answering);
  if (lost.length === 0) return [];

  const text = `${server.name} is not responding, and ${tasksWithVerb(lost.length, 'runs', 'run')} nowhere else: ${namesOf(lost)}.`;
  return [
    // If no server answers, the fault may lie with this computer's network.
    problem('task-without-server', answering.length === 0 ? 'unknown' : 'failing', text, {
      members: [server.name],
      subjects: idsOf(lost),
      since: server.seenAt,
      detail: lost.map(({ name }) => name).join(', '),
      remedy:
        'Start the server, or define these tasks on another one. If it is running, check the route from this computer.',
    }),
  ];
}

function compareServers(servers: readonly Witness[]): Comparison {
  const copies = servers.flatMap(({ name, survey }) => {
    const enabled = survey?.tasks.filter(isEnabled) ?? [];
    return enabled.map((task) => ({ ...task, server: name }));
  });

  return {
    members: servers.map(({ name }) => name),
    tasks: [...grouped(copies, ({ id }) => id).values()],
    isCluster: servers.every(({ clusterId }) => clusterId !== null && clusterId === servers[0]?.clusterId),
    now: latestAnswerAt(servers),
  };
}

/** Whether a task sends alerts, and is not being deployed at this moment. */
function isSettledRule(copies: readonly TaskCopy[], now: number): boolean {
  const sendsAlerts = copies.some(({ services }) => services.length > 0);
  return sendsAlerts && copies.every(({ changedAt }) => now - changedAt >= deploymentMs);
}

function singleCopyProblems({ tasks, isCluster, now }: Comparison): readonly Problem[] {
  const singles = tasks.filter((copies) => copies.length === 1).flat();
  const byServer = grouped(singles, ({ server }) => server);

  // Servers that share few tasks are not meant to stand in for each other.
  const areTwins = 2 * singles.length <= tasks.length;
  const needsCopy = (task: TaskCopy): boolean => isSettledRule([task], now) && !(isCluster && task.hasOwnHandlers);

  return Array.from(byServer, ([server, serverTasks]) => {
    const weight = areTwins && serverTasks.some(needsCopy) ? 'at-risk' : 'note';
    const text = `${tasksWithVerb(serverTasks.length, 'runs', 'run')} only on ${server}: ${namesOf(serverTasks)}.`;
    return problem('task-on-too-few', weight, text, {
      members: [server],
      subjects: idsOf(serverTasks),
      effect: 'The alerts stop if that server fails.',
      remedy: 'To copy a task to the other servers, open Differences.',
    });
  });
}

function differenceProblems({ members, tasks, now }: Comparison): readonly Problem[] {
  const differing = tasks.filter((copies) => {
    const digests = copies.map(({ digest }) => digest).filter(Boolean);
    return new Set(digests).size > 1;
  });
  if (differing.length === 0) return [];

  const weight = differing.some((copies) => isSettledRule(copies, now)) ? 'at-risk' : 'note';
  const firstCopies = differing.map(([first]) => first);
  const text = `${tasksWithVerb(differing.length, 'differs', 'differ')} between the servers: ${namesOf(firstCopies)}.`;
  return [
    problem('tasks-differ', weight, text, {
      members,
      subjects: idsOf(firstCopies),
      effect: 'The servers may disagree about the alerts.',
      remedy: 'Differences shows the versions, and makes them equal.',
    }),
  ];
}

function duplicateAlertProblems({ members, tasks, isCluster }: Comparison): readonly Problem[] {
  const sendsByItself = (copy: TaskCopy): boolean => (isCluster ? copy.hasOwnHandlers : copy.services.length > 0);
  const doubled = tasks.filter((copies) => copies.filter(isWorking).filter(sendsByItself).length > 1);
  if (doubled.length === 0) return [];

  const servers = members.length === 2 ? 'Both servers' : 'Several servers';
  const count = doubled.length === 1 ? '1 task' : `${doubled.length} tasks`;
  return [
    problem('alerts-doubled', 'note', `${servers} send every alert of ${count}.`, {
      members,
      subjects: doubled.map(([first]) => first.id),
      effect: 'Each alert arrives once from each server that gets its data.',
      remedy: isCluster
        ? 'Move the handlers from the scripts to topics. Enterprise sends the alerts of a topic once.'
        : 'Topics don’t help, because open-source servers don’t share them. Let the receiver merge alerts by their ID.',
    }),
  ];
}
