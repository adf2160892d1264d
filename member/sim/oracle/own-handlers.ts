/** Gives each of the two tasks that share their IDs a handler of its own, and may delete one and end its alerts (rule D54). */
import { Dice } from '../dice.ts';
import { drawFleetPlan } from './fleet.ts';
import { storm, type Plan } from './plan.ts';
import { twinTasks } from './scripts.ts';

/** Other seeds keep their draws. */
const ownHandlerSeeds = { from: 880_000, to: 900_000 };

export function drawOraclePlan(seed: number): Plan {
  const drawn = drawFleetPlan(seed);
  if (seed < ownHandlerSeeds.from || seed >= ownHandlerSeeds.to) return drawn;

  const dice = new Dice(seed + 61 * 2 ** 24);
  const plan = { ...drawn, tasks: [...new Set([...drawn.tasks, ...twinTasks])], hasOwnHandlers: true };
  const task = dice.pick(twinTasks);
  const seconds = [...plan.points.keys()].filter((at) => at < storm.to && isSteadyFault(plan, task, at));
  if (plan.isStarved || seconds.length === 0 || dice.chance(0.2)) return plan;

  const at = dice.pick(seconds);
  const actions = new Map(plan.actions).set(at, { kind: 'delete', task }).set(at + 1, { kind: 'clear-task', task });
  return { ...plan, actions: new Map([...actions].toSorted(([a], [b]) => a - b)) };
}

/** Whether the task has an open alert, and nothing has changed for it lately. An action would otherwise find another level. */
function isSteadyFault({ points, actions }: Plan, task: string, at: number): boolean {
  const valuesAt = (second: number): readonly number[] =>
    (points[second] ?? []).filter(({ name }) => name === (task === 'twinM' ? 'm' : 'p')).map(({ value }) => value);
  const isSteady = [1, 2, 3, 4].every((back) => valuesAt(at - back).join() === valuesAt(at).join());
  return isSteady && valuesAt(at).some((value) => value > 3) && !actions.has(at) && !actions.has(at + 1);
}
