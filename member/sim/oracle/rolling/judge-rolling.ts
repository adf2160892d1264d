/** While one member is warm, a cluster that restarts must tell exactly what an undisturbed member tells (rule D49). */
import { grouped } from '../../../base/values/grouped.ts';
import type { TaskCluster } from '../../task-cluster.ts';
import type { TaskRunReport } from '../../task-run.ts';
import { playRolling } from './play-rolling.ts';
import { drawRollingPlan, lag, type RollingPlan } from './rolling-plan.ts';

/** A change of an alert's level, with the second of its data. */
interface Change {
  readonly id: string;
  readonly level: string;
  readonly second: number;
}

export async function runRolling(seed: number): Promise<TaskRunReport> {
  const plan = drawRollingPlan(seed);
  const { cluster, reference, firstSeconds, slow } = await playRolling(plan);
  const told = listChanges(cluster, firstSeconds);
  const expected = listChanges(reference, firstSeconds);
  const violations = slow.map((restart) => `not ready within 30 s after ${JSON.stringify(restart)}`);

  for (const id of new Set([...expected.keys(), ...told.keys()])) {
    const actual = told.get(id) ?? [];
    const right = expected.get(id) ?? [];
    const isRight = plan.startsCold
      ? isRightWhileCold(id, actual, right)
      : isSameStory(actual, right, allowedOkDelay(plan, id));
    if (!isRight) violations.push(`one-good-member: ${id} was told [${storyText(actual)}], not [${storyText(right)}]`);
  }
  return { violations, deliveries: cluster.deliveries.length };
}

/** A level may arrive twice in a row after a crash (rule D25). */
function listChanges({ deliveries }: TaskCluster, firstSeconds: number): ReadonlyMap<string, readonly Change[]> {
  const levels = new Map<string, string>();
  const changes: Change[] = [];

  for (const { event } of deliveries) {
    const { id, level, timeNs } = event;
    if (levels.get(id) !== level) changes.push({ id, level, second: Number(timeNs / 1_000_000_000n) - firstSeconds });
    levels.set(id, level);
  }
  return grouped(changes, ({ id }) => id);
}

/** No member's `sigma()` is warm within a run, so its OK may come with the first point after a lagging member's copy. */
function allowedOkDelay({ restarts }: RollingPlan, id: string): number {
  const hasLag = restarts.some(({ trouble }) => trouble === 'giver-lags');
  return hasLag && id.startsWith('sigma') ? lag : 0;
}

function isSameStory(actual: readonly Change[], right: readonly Change[], okDelay: number): boolean {
  const isOnTime = ({ level, second }: Change, index: number): boolean => {
    const due = right[index];
    const allowed = level === 'OK' ? okDelay : 0;
    return level === due?.level && due.second <= second && second <= due.second + allowed;
  };
  return actual.length === right.length && actual.every(isOnTime);
}

/** Without a warm member, an OK may be late, and half a window may raise an alert. No OK is early, and no page is lost. */
function isRightWhileCold(id: string, actual: readonly Change[], right: readonly Change[]): boolean {
  const levelAt = (changes: readonly Change[], at: number): string =>
    changes.findLast(({ second }) => second <= at)?.level ?? 'OK';

  const isTrue = ({ level, second }: Change): boolean =>
    levelAt(right, second) === level || (level !== 'OK' && id.startsWith('count'));
  const hasAllPages = right.every(({ level, second }) => level === 'OK' || levelAt(actual, second) === level);
  // The run ends before the 15 minutes that `sigma()` needs.
  const endsRight = id.startsWith('sigma') || levelAt(actual, Infinity) === levelAt(right, Infinity);
  return actual.every(isTrue) && hasAllPages && endsRight;
}

function storyText(changes: readonly Change[]): string {
  return changes.map(({ level, second }) => `${level}@${second}`).join(' ');
}
