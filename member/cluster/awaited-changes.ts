/**
 * A member that is away keeps its last report, although it will take the cluster's changes of shared tasks before it
 * runs any (rule D46). Such a change is part of that member's absence, and no problem of its own.
 */
import type { Setup } from './setup.ts';

/** When each shared task was last saved or deleted, by its ID, in milliseconds since 1970. */
export type TaskChangeTimes = ReadonlyMap<string, number>;

/** Whether the table has replaced what an absent member runs under this ID. `setup` is null if it has never reported. */
export function awaitsChange(setup: Setup | null, task: string, changeTimes: TaskChangeTimes): boolean {
  const changedMs = changeTimes.get(task);
  if (changedMs === undefined) return false;
  if (setup === null) return true;
  if (setup.sharesTasks !== true) return false;

  // A task with a list of members is never shared, and one that is newer than the table's has come from a file.
  const copy = setup.tasks.find(({ id }) => id === task);
  return copy !== undefined && copy.members.length === 0 && (copy.savedMs ?? 0) < changedMs;
}
