/** Finds the rules that would be left to members which are still warming up (rules D32 and D49). */
import type { MemberDuties } from '../../../member/api/duties.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { withWarmTime } from '../../../member/health/tasks/warming-up.ts';
import { inList } from './problem.ts';

export function warmUpOutlook(duties: MemberDuties, peerDuties: readonly MemberDuties[]) {
  const peerTasks = peerDuties.flatMap(({ tasks }) => tasks);
  const copiesById = grouped(peerTasks, ({ id }) => id);
  const lastWarm: string[] = [];
  const blind: string[] = [];

  for (const task of duties.tasks) {
    const copies = (copiesById.get(task.id) ?? []).filter((copy) => !areApart(task.groups, copy.groups));
    const warmTimes = copies.flatMap((copy) => copy['warm-at-ms'] ?? []);
    if (copies.length === 0 || warmTimes.length < copies.length) continue;

    const name = withWarmTime({ id: task.id, warmAtMs: Math.min(...warmTimes) });
    // If no copy can come, waiting could hold an upgrade up for a whole day.
    if (task['warm-at-ms'] === null && task['gives-copy'] === true) lastWarm.push(name);
    else blind.push(name);
  }

  const losses: string[] = [];
  if (lastWarm.length > 0)
    losses.push(`No other member has the earlier data for these rules yet: ${inList(lastWarm)}.`);

  const notes: string[] = [];
  if (blind.length > 0)
    notes.push(`These rules are warming up on all other members, and may be blind: ${inList(blind)}.`);
  return { losses, notes };
}

/** Whether two members watch different hosts, as those of two host sets do. Neither has the other's earlier data then. */
function areApart(groups: readonly number[], otherGroups: readonly number[]): boolean {
  if (groups.length === 0 || otherGroups.length === 0) return false;

  const own = new Set(groups);
  return !otherGroups.some((group) => own.has(group));
}
