/** Finds the rules that would be left to members which have only just started (rules D32, D33 and D49). */
import type { MemberDuties } from '../../../member/api/duties.ts';
import { lengthText } from '../../../member/base/time/duration.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { withWarmTime } from '../../../member/health/tasks/warming-up.ts';
import { inList, withVerb } from './problem.ts';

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

/**
 * Objects while Telegraf may still owe a peer points from its restart. That peer may have skipped windows, and would
 * then overrule a short fault. One such peer is enough, because one objection drops a change of level.
 */
export function settlingLosses(duties: MemberDuties, peerDuties: ReadonlyMap<string, MemberDuties>): readonly string[] {
  const groupsByTask = new Map(duties.tasks.map(({ id, groups }) => [id, groups]));
  const settlingPeers = new Set<string>();
  let waitMs = 0;

  for (const [name, { tasks }] of peerDuties) {
    for (const { id, groups, 'settles-in-ms': settlesInMs = 0 } of tasks) {
      const ownGroups = groupsByTask.get(id);
      if (settlesInMs === 0 || ownGroups === undefined || areApart(ownGroups, groups)) continue;

      settlingPeers.add(name);
      waitMs = Math.max(waitMs, settlesInMs);
    }
  }
  if (settlingPeers.size === 0) return [];

  const subject = withVerb([...settlingPeers], 'has', 'have');
  const wait = lengthText(1_000 * Math.ceil(waitMs / 1_000));
  return [
    `${subject} only just begun to read Telegraf's points, so a rule with a window could miss a short fault. Wait another ${wait}.`,
  ];
}

/** Whether two members watch different hosts, as those of two host sets do. Neither has the other's earlier data then. */
function areApart(groups: readonly number[], otherGroups: readonly number[]): boolean {
  if (groups.length === 0 || otherGroups.length === 0) return false;

  const own = new Set(groups);
  return !otherGroups.some((group) => own.has(group));
}
