/** Draws plans in which the clocks of members or hosts are wrong for a while (rules D16 and D45). */
import { present } from '../../base/errors/assert.ts';
import { Dice } from '../dice.ts';
import { drawPlan, storm, type Fault, type Plan, type Point } from './plan.ts';
import { taskNames, type TaskName } from './scripts.ts';

const memberStepsMs = [-1_800_000, -60_000, -20_000, 20_000, 60_000, 60_000, 120_000];
const neededTasks: readonly TaskName[] = ['changes', 'batch', 'errors'];

const draws = [
  withWrongClock,
  withTwoWrongClocks,
  withUndatedPoints,
  withHostSetBack,
  withFastHost,
  withSleep,
  withSetBackInOutage,
];

/** Twenty-one seeds in a row have each draw at each fault level. */
export function drawClockPlan(seed: number): Plan {
  const dice = new Dice(seed + 31 * 2 ** 24);
  const base = drawPlan(seed, { members: [0, 1, 2], isHealthy: false });
  const plan: Plan = {
    ...base,
    tasks: taskNames.filter((task) => base.tasks.includes(task) || neededTasks.includes(task)),
    // The data has the true time, so that the draws can move it.
    stride: 1,
    points: base.points.map((written, second) => written.filter(({ at }) => at === second)),
    isStarved: false,
  };
  return present(draws[seed % draws.length], 'a draw')(dice, plan);
}

function othersOf({ members, good }: Plan): readonly number[] {
  return members.filter((member) => member !== good);
}

function wrongClock(dice: Dice, member: number, stepMs = dice.pick(memberStepsMs)): Fault {
  const from = dice.between(storm.from, storm.to - 30);
  return { kind: 'clock', member, from, to: dice.between(from + 25, storm.to), stepMs };
}

/** The member may restart with its wrong clock. All clocks stay readable. */
function withWrongClock(dice: Dice, plan: Plan): Plan {
  const clock = wrongClock(dice, dice.pick(othersOf(plan)));
  const isKept = ({ kind, member }: Fault): boolean =>
    ['lag', 'gap', 'swap'].includes(kind) || (member === clock.member && ['stop', 'crash'].includes(kind));
  return { ...plan, faults: [...plan.faults.filter(isKept), clock] };
}

/** Two of five are outvoted. Two of three are the majority, and only InfluxDB keeps the third on the true time. */
function withTwoWrongClocks(dice: Dice, plan: Plan): Plan {
  const sharedStepMs = dice.chance(0.7) ? dice.pick(memberStepsMs) : undefined;
  const faults = othersOf(plan).map((member) => wrongClock(dice, member, sharedStepMs));
  if (plan.faultLevel !== 'any-fault') return { ...plan, faults, members: [0, 1, 2, 3, 4] };
  // The third member needs up to half a minute to read both clocks.
  return { ...plan, faults: faults.map((fault) => ({ ...fault, ...storm })) };
}

function withUndatedPoints(dice: Dice, plan: Plan): Plan {
  return { ...plan, isUndated: true, faults: [wrongClock(dice, dice.pick(othersOf(plan)))] };
}

const isOfHost = ({ name, host }: Point): boolean => name === 'm' && host === 'odd';

/** A host's clock is minutes ahead, and is then set right. */
function withHostSetBack(dice: Dice, plan: Plan, to = storm.from + dice.between(5, 30)): Plan {
  const from = dice.between(0, to - 4);
  const aheadSeconds = dice.pick([60, 180, 300, 540]);
  const before = plan.points.slice(0, to).flat().findLast(isOfHost);
  const moved = (point: Point): Point => {
    if (!isOfHost(point) || point.at < from || point.at > to) return point;
    if (point.at < to) return { ...point, at: point.at + aheadSeconds };
    // Until the next point confirms the jump, a recovery can't be told from swapped points.
    return plan.faultLevel === 'any-fault' ? point : { ...point, value: Math.max(point.value, before?.value ?? 0) };
  };
  return { ...plan, points: plan.points.map((written) => written.map(moved)) };
}

/** The host's alert is open when its clock is set back. It recovers and fails again while a member misses its points. */
function withSetBackInOutage(dice: Dice, plan: Plan): Plan {
  const at = storm.from + dice.between(5, 15);
  const kind = plan.faultLevel === 'lag' ? 'lag' : dice.pick(['stop', 'crash', 'gap'] as const);
  const fault: Fault = { kind, member: dice.pick(othersOf(plan)), from: at + dice.between(-1, 3), to: at + 25 };
  const course = [1, 9, 9, 9, 9, 9, ...Array.from({ length: dice.between(2, 20) }, () => 1), 9];
  const valued = (point: Point): Point =>
    isOfHost(point) ? { ...point, value: course[point.at - at + 4] ?? point.value } : point;
  const points = plan.points.map((written) => written.map(valued));
  return withHostSetBack(dice, { ...plan, points, faults: [fault], actions: new Map() }, at);
}

/** A host is steadily fast. During an incident, one member gets healthy points so late that they seem to be current. */
function withFastHost(dice: Dice, plan: Plan): Plan {
  const aheadSeconds = dice.between(6, 60);
  const from = storm.from;
  const to = from + Math.max(8, aheadSeconds + dice.between(-4, 0));
  const late: Fault = { kind: 'late', member: dice.pick(othersOf(plan)), from, to, lateSeconds: dice.between(1, 2) };
  const points = plan.points.map((written, second) => {
    const drawn = written.find(({ name, host }) => name === 'm' && host === 'mute');
    const value = second < from + 2 ? 1 : Math.abs(second - to) <= 4 ? 9 : (drawn?.value ?? 1);
    const fast: Point = { name: 'm', host: 'mute', value, at: second + aheadSeconds };
    return [...written.filter((point) => point !== drawn), fast];
  });
  return { ...plan, points, faultLevel: 'any-fault', faults: [late], actions: new Map() };
}

function withSleep(dice: Dice, plan: Plan): Plan {
  const pauseAt = dice.between(storm.from, storm.to);
  return { ...plan, faults: [], pauseAt, isAsleep: true, isUndated: dice.chance(0.5) };
}
