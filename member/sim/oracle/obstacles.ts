/** Lets one handler's receiver refuse all alerts for a while, so that the members must send them again (rule D18). */
import { Dice } from '../dice.ts';
import type { TaskCluster } from '../task-cluster.ts';
import { storm, type Plan } from './plan.ts';

const modes = ['status-404', 'status-410', 'wrong-password', 'wrong-key'] as const;

/** Lasts from the second `from` until just before `to`. A wrong password or key is then corrected on all members. */
export interface ReceiverObstacle {
  readonly mode: (typeof modes)[number];
  readonly from: number;
  readonly to: number;
}

/** It has no `match`, so it should end up with what `alerts/post` has. */
export const refusingHandler = 'alerts/refusing';

export const firstObstacleSeed = 2_000_000;

export function drawObstacle(seed: number): Pick<Plan, 'obstacle'> {
  if (seed < firstObstacleSeed) return {};

  const dice = new Dice(seed + 59 * 2 ** 24);
  const from = dice.between(storm.from, storm.to - 5);
  // Half of them outlast the storm, so that no later change can make up for a level that is not sent again.
  const to = dice.chance(0.5) ? storm.to + 5 : dice.between(from + 5, storm.to);
  return { obstacle: { mode: dice.pick(modes), from, to } };
}

/** Call this at the start of each second. */
export function playObstacle(cluster: TaskCluster, { obstacle }: Plan, second: number): void {
  const { faults } = cluster.world.receiver;
  if (second === obstacle?.from) faults.add({ mode: obstacle.mode, member: null, handler: refusingHandler });
  if (second !== obstacle?.to) return;

  for (const fault of faults) if (fault.handler === refusingHandler) faults.delete(fault);
  if (obstacle.mode === 'wrong-password' || obstacle.mode === 'wrong-key') cluster.serviceSettings = 'corrected';
}
