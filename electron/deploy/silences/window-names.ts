/** Turns the names of rules in maintenance windows into IDs. Members store IDs, so only those can be compared. */
import { findOddSyntax } from '../../../member/base/alerts/pattern-syntax.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { namedTask, resolveTaskName, type NamedTask } from '../../../member/base/rules/rule-name.ts';
import { tasksAfter } from '../checks/tasks-after.ts';
import type { PlanSource } from '../folder/project-plan.ts';
import type { Plan } from '../plan.ts';

type Project = PlanSource['project'];

/** Resolves each window's task among those that the members have after the plan. An ambiguous name is an error. */
export function resolveWindowNames(project: Project, plan: Pick<Plan, 'members' | 'changes'>): Result<Project, string> {
  const tasks = listTasksAfter(plan);
  const files: Project['files'][number][] = [];

  for (const file of project.files) {
    const { silence, isExpired = false } = file;
    const task = resolveTask(silence?.match.task ?? '', tasks);
    if (!task.ok && !isExpired) return err(`${file.path}: ${task.error}`);

    if (silence === undefined || !task.ok) files.push(file);
    else files.push({ ...file, silence: { ...silence, match: { ...silence.match, task: task.value } } });
  }

  return ok({ ...project, files });
}

/** A text that names no rule must be valid as a pattern. */
function resolveTask(text: string, tasks: readonly NamedTask[]): Result<string, string> {
  const task = resolveTaskName(text, tasks);
  if (!task.ok || findOddSyntax(task.value) === undefined) return task;

  return err(
    `the task ${JSON.stringify(text)} would be taken literally, and no rule has that name. Only * is special. For several tasks, add one window for each`,
  );
}

function listTasksAfter({ members, changes }: Pick<Plan, 'members' | 'changes'>): readonly NamedTask[] {
  const steps = changes.flatMap((change) => change.steps);

  return members.flatMap(({ name, before }) => {
    const memberSteps = steps.filter(({ member }) => member === name);
    return tasksAfter(before, memberSteps).map(namedTask);
  });
}
