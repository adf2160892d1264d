/** Draws `[load]` files that cover shared tasks for a while, and checks what is left when they are gone (rule D46). */
import { Dice } from '../dice.ts';
import type { SavesOutcome } from './check-saves.ts';
import { storm, type Plan } from './plan.ts';
import { spareScript } from './saver.ts';

/** Some members try out a file for the first task. The second moves into files on all, and is retired by removing them. */
export const filedTasks = ['tried', 'retired'] as const;
export const fileScript = spareScript('file');

export interface FileChange {
  readonly at: number;
  readonly member: number;
  readonly task: (typeof filedTasks)[number];
  readonly isThere: boolean;
}

export function drawFileChanges({ seed, members, points }: Plan): readonly FileChange[] {
  const dice = new Dice(seed + 53 * 2 ** 24);
  const spared = dice.pick(members);
  // By then, all members are back, and have heard of each other's files.
  const retiredFrom = points.length - 10;
  const changes: FileChange[] = [];

  const addFile = (member: number, task: FileChange['task'], from: number, to: number): void => {
    changes.push({ at: from, member, task, isThere: true }, { at: to, member, task, isThere: false });
  };

  for (const member of members) {
    addFile(member, 'retired', dice.between(storm.from, storm.to), retiredFrom + dice.between(0, 5));

    const from = dice.between(storm.from, storm.to - 1);
    if (member !== spared) addFile(member, 'tried', from, dice.between(from + 1, storm.to));
  }

  return changes;
}

export function checkFiles({ files }: Plan, { held }: SavesOutcome): readonly string[] {
  if (files === undefined) return [];

  const problems: string[] = [];
  for (const [member, tasks] of held.entries()) {
    const isRunning = tasks.some(({ id, running }) => id === 'tried' && running === spareScript(id));
    if (!isRunning) problems.push(`m${member} doesn't run the shared task that files have covered`);
    if (tasks.some(({ id }) => id === 'retired')) problems.push(`the retired task has returned on m${member}`);
  }

  return problems;
}
