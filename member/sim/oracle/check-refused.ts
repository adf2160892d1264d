/**
 * Checks that the members send again what a receiver has refused (rule D18). It compares that receiver with the one of
 * `alerts/post`, which is in the same cluster, has refused nothing, and is judged by `judge.ts`. The exemptions are in
 * oracle.md.
 */
import { grouped } from '../../base/values/grouped.ts';
import type { Delivery } from '../sim-receiver.ts';
import { refusingHandler } from './obstacles.ts';
import { outages, type Plan } from './plan.ts';
import type { Outcome } from './play.ts';
import { idOf } from './scripts.ts';

/** What the two receivers have accepted of one alert. */
interface Story {
  readonly id: string;
  readonly task: string;
  readonly told: readonly Delivery[];
  readonly right: readonly Delivery[];
}

/** Each owner tries a refused event in turn, so the two handlers may be this far apart. */
const apartMs = 12_000;

export function checkRefused(plan: Plan, { deliveries }: Outcome): readonly string[] {
  if (plan.obstacle === undefined) return [];

  return [...grouped(deliveries, ({ event }) => event.id)].flatMap(([id, all]) => {
    const to = (name: string): readonly Delivery[] => all.filter(({ handler }) => handler === name);
    const story = { id, task: all[0]?.event.task ?? '', told: to(refusingHandler), right: to('alerts/post') };
    const problem = endsAlike(story, plan) ?? hasNoOldLevel(story, plan) ?? hasNoDuplicate(story, plan);
    if (problem === undefined) return [];

    const [told, right] = [story.told, story.right].map((own) => own.slice(-6).map(describe).join(', '));
    return [`${refusingHandler} ${id} ${problem}\n  told: ${told}\n  right: ${right}`];
  });
}

function endsAlike({ id, task, told, right }: Story, { actions }: Plan): string | undefined {
  const [last, wanted] = [told, right].map((all) => all.at(-1)?.event.level ?? 'OK');
  if (last === wanted || task === 'noRecoveries' || task.startsWith('twin')) return undefined;

  const isHeld = [...actions.values()].some(
    (action) =>
      (action.kind === 'delete' && action.task === task) ||
      (action.kind === 'acknowledge' && id === idOf(task, action.host)),
  );
  return isHeld && wanted !== 'OK' ? undefined : `ends on ${last} instead of ${wanted} (serious)`;
}

/** With the worst faults, owners that can't reach each other may send different levels. */
function hasNoOldLevel({ task, told, right }: Story, { faultLevel, faults }: Plan): string | undefined {
  if (faultLevel === 'any-fault' || task.startsWith('twin')) return undefined;

  // Refused events may wait for an owner that is down, and then arrive in their order.
  const mayBeBacklog = (atMs: number): boolean =>
    faults.some(({ kind, from, to }) => outages.includes(kind) && 1000 * from < atMs && atMs < 1000 * to + apartMs);

  const old = told.find(({ event, atMs }) => {
    if (mayBeBacklog(atMs)) return false;

    const before = right.findLast((other) => other.atMs <= atMs - apartMs)?.event.level ?? 'OK';
    const near = right.filter((other) => Math.abs(other.atMs - atMs) < apartMs);
    return before !== event.level && !near.some((other) => other.event.level === event.level);
  });
  return old && `has ${describe(old)}, which is outdated`;
}

/** A member that goes down may not have told the others what it has sent (rule D25). */
function hasNoDuplicate({ told, right }: Story, { faultLevel }: Plan): string | undefined {
  if (faultLevel !== 'lag') return undefined;

  const countIn = (all: readonly Delivery[], { event }: Delivery): number =>
    all.filter((other) => other.event.level === event.level && other.event.timeNs === event.timeNs).length;
  const twice = told.find((delivery) => countIn(told, delivery) > Math.max(1, countIn(right, delivery)));
  return twice && `has ${describe(twice)} twice`;
}

function describe({ event, atMs, member }: Delivery): string {
  return `${event.level} from ${member} at ${(atMs / 1000).toFixed(1)}`;
}
