/** Draws saves, reloads and deletions that each reach one member of a cluster with `share-tasks` (rule D46). */
import { Dice } from '../dice.ts';
import { drawFleetPlan } from './fleet.ts';
import { drawFileChanges } from './load-files.ts';
import { outages, storm, type Action, type Fault, type Plan } from './plan.ts';
import { drawScriptPlan } from './script-handlers.ts';
import { drawServiceSaves } from './service-saves.ts';

/**
 * A request about a task that has no alerts, and that the reference doesn't know. So it may go to any member at any time.
 * `save` doesn't reload, and `reload` makes Chronograf's two calls.
 */
export interface SpareSave {
  readonly at: number;
  readonly member: number;
  readonly task: string;
  readonly kind: 'replace' | 'save' | 'reload' | 'disable' | 'enable' | 'delete';
}

export const spareTasks = ['spare1', 'spare2', 'spare3'];
/** Until this second, each member has its own tasks. A backup may be older. */
export const sharedAt = 6;

const draws = {
  saves: ['replace', 'save'],
  reloads: ['reload', 'save', 'reload'],
  deletions: ['delete', 'delete', 'replace'],
  simultaneous: ['replace', 'reload', 'delete'],
  switches: ['disable', 'enable', 'enable', 'delete', 'replace'],
} as const satisfies Record<string, readonly SpareSave['kind'][]>;

/** Adds changes of services and of `[load]` files to the saves of tasks. */
export function drawSavePlan(seed: number): Plan {
  const plan = drawTaskSavePlan(seed);
  return { ...plan, serviceSaves: drawServiceSaves(plan), files: drawFileChanges(plan) };
}

/** Thirty seeds in a row have each draw at each fault level, with and without handlers in the scripts. */
export function drawTaskSavePlan(seed: number): Plan {
  // A multiple of five shares its handlers, and ten times a seed has the same fault level.
  const plan = seed % 2 === 0 ? drawScriptPlan(10 * seed) : drawFleetPlan(seed);
  const dice = new Dice(seed + 31 * 2 ** 24);
  const kinds = Object.values(draws)[seed % 5] ?? draws.saves;
  const duringFaults = plan.faults.flatMap(({ from, to }) => [from - 1, dice.between(from, to - 1), to - 1]);
  const seconds = [...duringFaults, ...Array.from({ length: 6 }, () => dice.between(storm.from, storm.to))];
  const saves = [...new Set(seconds)]
    .filter((at) => at >= storm.from && at <= storm.to)
    .sort((a, b) => a - b)
    .flatMap((at) => {
      const [task, first] = [dice.pick(spareTasks), dice.pick(plan.members)];
      const second = dice.pick(plan.members.filter((member) => member !== first));
      const members = kinds === draws.simultaneous ? [first, second] : [first];
      return members.map((member): SpareSave => ({ at, member, task, kind: dice.pick(kinds) }));
    });
  const actions = [...plan.actions].flatMap(([at, action]): [number, Action][] => {
    if (action.kind !== 'edit' && action.kind !== 'delete') return [[at, action]];
    // The reference must know what became of the request, so its member has to answer it, and to keep it.
    const able = plan.members.filter((member) => isSound(plan, member, at) && isKept(plan, member, at));
    return able.length === 0 ? [] : [[at, { ...action, member: dice.pick(able) }]];
  });
  return { ...plan, saves, actions: new Map(actions) };
}

function isSound({ faults }: Plan, member: number, at: number): boolean {
  const isHarmless = ({ kind }: Fault): boolean => !outages.includes(kind) && kind !== 'clock';
  return faults.every((one) => one.member !== member || isHarmless(one) || at < one.from - 4 || at > one.to + 4);
}

/** False if the member may lose its disk before another one has the save. */
export function isKept({ faults }: Plan, member: number, at: number): boolean {
  const isHindered = faults.some(({ kind, from, to }) => outages.includes(kind) && from <= at + 1 && at <= to + 4);
  return !isHindered || !faults.some((one) => one.member === member && one.disk !== undefined && one.to + 4 >= at);
}
