/**
 * Judges an ID that two tasks share as one story, as a pager does (rule D54): it is open until any OK with that ID
 * arrives. `judge.ts` also follows each task's own events.
 */
import type { Delivery } from '../sim-receiver.ts';
import { delayPerMemberMs } from '../task-cluster.ts';
import type { Action, Plan } from './plan.ts';
import type { Outcome } from './play.ts';
import { hosts, idOf, twinTasks } from './scripts.ts';

export const ownHandlers = twinTasks.map((task) => `alerts/${task}`);
const handlers = ['alerts/post', 'alerts/changed', 'alerts/pager'];

/** `canSend` says whether some owner can reach the receiver in that second. */
export function checkSharedIds(plan: Plan, outcome: Outcome, canSend: (second: number) => boolean): readonly string[] {
  if (!plan.tasks.includes('twinM') || plan.isStarved) return [];

  return hosts.flatMap((host) => {
    const id = idOf('twinM', host);
    const endSecond = firstInterference(plan, host);

    return handlers.flatMap((handler) => {
      const told = outcome.judged.filter((one) => one.handler === handler && one.event.id === id);
      const falseOk = findLastingFalseOk(told, outcome.critical.slice(0, endSecond), canSend);
      if (falseOk === undefined) return [];

      const at = (falseOk.atMs / 1000).toFixed(1);
      return [`${handler} ${id} keeps the OK of ${falseOk.event.task} from ${at} while the other task's fault lasts`];
    });
  });
}

/** Once a deleted task's alerts have been ended, its own receiver must have no incident left. */
export function checkOwnHandlers({ actions }: Plan, { judged }: Outcome): readonly string[] {
  const ended = [...actions.values()].flatMap((action) => (action.kind === 'clear-task' ? action.task : []));
  return ended.flatMap((task) => {
    const told = judged.filter(({ handler }) => handler === `alerts/${task}`);
    const levels = new Map(told.map(({ event }) => [event.id, event.level]));
    return [...levels].flatMap(([id, level]) => (level === 'OK' ? [] : `alerts/${task} ${id} stays ${level}`));
  });
}

/** From then on, a task may hold nothing although it finds a fault. It doesn't page again after the other's OK. */
function firstInterference({ actions }: Plan, host: string): number | undefined {
  const interferes = (action: Action): boolean =>
    (action.kind === 'silence' || action.kind === 'clear') && action.host === host;
  return [...actions].find(([, action]) => interferes(action))?.[0];
}

/** An OK that stands for three delays, while all sound members find the CRITICAL that the other task has sent. */
function findLastingFalseOk(
  told: readonly Delivery[],
  critical: Outcome['critical'],
  canSend: (second: number) => boolean,
): Delivery | undefined {
  let falseForMs = 0;

  for (const [second, findings] of critical.entries()) {
    const heard = told.filter(({ atMs }) => atMs <= 1000 * (second + 1));
    const last = heard.at(-1);
    const holds = (task: string): boolean =>
      heard.findLast(({ event }) => event.task === task)?.event.level === 'CRITICAL' &&
      findings.length > 0 &&
      findings.every((alerts) => alerts.has(`${task} ${last?.event.id}`));

    const isFalse = last?.event.level === 'OK' && twinTasks.some(holds) && canSend(second);
    falseForMs = isFalse ? falseForMs + 1000 : 0;
    if (falseForMs > 3 * delayPerMemberMs) return last;
  }
  return undefined;
}
