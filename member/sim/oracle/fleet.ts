/** Adds to a plan what happens in the life of a fleet: more members, new machines, longer ways for alerts and sparse data. */
import { Dice } from '../dice.ts';
import { drawObstacle } from './obstacles.ts';
import { drawPlan, storm, values, faultLevelOf, type Action, type Fault, type Plan, type Point } from './plan.ts';
import { hosts, type TaskName } from './scripts.ts';

const clockStepsMs = [-7_200_000, -120_000, 120_000, 1_800_000];
/** Members forget what is over an hour old a minute after they have started. */
const afterPause = { returns: 64, ends: 100 };

export function drawFleetPlan(seed: number): Plan {
  const dice = new Dice(seed + 2 ** 30);
  const members = dice.chance(0.25) ? [0, 1, 2, 3, 4] : [0, 1, 2];
  const base = drawPlan(seed, { members, isHealthy: faultLevelOf(seed) === 'lag' && dice.chance(0.4) });
  const taskTopic = dice.pick(['alerts', 'alerts', 'raw'] as const);
  const more: readonly TaskName[] = [
    ...(dice.chance(0.5) ? (['sparse'] as const) : []),
    ...(dice.chance(0.3) ? (['twinM', 'twinP'] as const) : []),
  ];
  const plan = {
    ...base,
    tasks: [...base.tasks, ...more],
    taskTopic,
    quietTopic: dice.pick(['alerts', taskTopic] as const),
    hasAggregate: dice.chance(0.25),
    hasGroup: dice.chance(0.3),
    // It has its own dice, so that the seeds keep their other draws.
    hasPager: new Dice(seed + 13 * 2 ** 24).chance(0.4),
    ...drawObstacle(seed),
    faults: drawMachineFaults(dice, base),
    actions: withResends(dice, base),
  };
  const timeouts = drawTimeouts(new Dice(seed + 19 * 2 ** 24), members);
  const withData = withEditedIncident(new Dice(seed + 23 * 2 ** 24), {
    ...plan,
    timeouts,
    points: withSparseData(dice, plan),
  });
  if (base.faultLevel === 'any-fault' && dice.chance(0.1)) return withPause(withData);
  const podDice = new Dice(seed + 17 * 2 ** 24);
  return base.faultLevel !== 'lag' && !base.isStarved && podDice.chance(0.3) ? inPods(podDice, withData) : withData;
}

function drawTimeouts(dice: Dice, members: Plan['members']): NonNullable<Plan['timeouts']> {
  return members
    .filter(() => dice.chance(0.4))
    .map((member) => {
      const from = dice.between(storm.from, storm.to);
      return { member, from, to: from + dice.between(1, 10) };
    });
}

/** Adds the task `held`, and edits it while its alert is open. As in `plan.ts`, a limit changes only if nobody lags. */
function withEditedIncident(dice: Dice, plan: Plan): Plan {
  const { points, actions, tasks, faultLevel, isHealthy, isStarved } = plan;
  const isSteady = (at: number): boolean =>
    [0, 1, 2, 3, 4, 5].every((back) => soundValue(plan, at - back) === soundValue(plan, at));
  const seconds = [...points.keys()].filter(
    (at) => at < storm.to && !actions.has(at) && soundValue(plan, at) > 3 && isSteady(at),
  );
  if (isStarved || seconds.length === 0 || dice.chance(0.4)) return plan;
  const edit: Action = {
    kind: 'edit',
    task: 'held',
    limit: isHealthy || faultLevel === 'any-fault' ? dice.pick([5, 7, 10]) : 5,
  };
  return { ...plan, tasks: [...tasks, 'held'], actions: new Map([...actions, [dice.pick(seconds), edit]]) };
}

/** What the host with the right clock has written in this second, or 0. */
export function soundValue({ points }: Plan, second: number): number {
  return points[second]?.find(({ name, host }) => name === 'm' && host === 'mute')?.value ?? 0;
}

/** Names resolve late, and one member may lose its volume for so long that its successor takes data before it has joined. */
function inPods(dice: Dice, plan: Plan): Plan {
  const { faults, faultLevel, members, good } = plan;
  const named = { ...plan, dnsCacheMs: dice.pick([5_000, 30_000]) };
  if (dice.chance(0.3)) return named;
  const member = dice.pick(members.filter((one) => one !== good));
  const from = dice.between(storm.from, storm.to - 25);
  const to = Math.min(storm.to, from + dice.between(20, 45));
  const disk = faultLevel === 'any-fault' && dice.chance(0.7) ? 'alone' : 'waiting';
  const others = faults.filter((one) => one.member !== member);
  return { ...named, faults: withoutClashes([{ kind: 'crash', member, from, to, disk }, ...others], plan) };
}

function drawMachineFaults(dice: Dice, plan: Plan): readonly Fault[] {
  const { faults, faultLevel, good } = plan;
  const drawn = faults.map((fault): Fault => {
    if (faultLevel === 'lag' || fault.member === good || dice.chance(0.6)) return fault;
    const disk = dice.pick(['empty', 'installed', dice.between(2, fault.from)] as const);
    return dice.chance(0.25)
      ? { ...fault, kind: 'clock', stepMs: dice.pick(clockStepsMs) }
      : { ...fault, kind: 'crash', disk };
  });
  return withoutClashes(drawn, plan);
}

/** An event is only safe while one of its owners keeps its disk, and machines are replaced one at a time. */
function withoutClashes(drawn: readonly Fault[], { faultLevel, members }: Plan): readonly Fault[] {
  const isDown = ({ kind }: Fault): boolean => kind === 'stop' || kind === 'crash';
  const isAlone = (one: Fault): boolean => one.disk !== undefined || (members.length > 3 && faultLevel !== 'any-fault');
  const clash = (a: Fault, b: Fault): boolean =>
    ((isAlone(a) && isDown(a)) || (isAlone(b) && isDown(b))) &&
    (faultLevel === 'any-fault' || a.member === b.member || (isDown(a) && isDown(b))) &&
    a.from < b.to + 8 &&
    b.from < a.to + 8;
  const kept: Fault[] = [];
  for (const fault of drawn) {
    // A backup from before a machine was replaced is that of a removed member.
    const isOfOldMachine = kept.some((one) => one.member === fault.member && typeof one.disk === 'string');
    const own = isOfOldMachine && typeof fault.disk === 'number' ? { ...fault, disk: fault.from } : fault;
    if (!kept.some((other) => clash(own, other))) kept.push(own);
  }
  return kept;
}

function withResends(dice: Dice, { actions, members, isStarved }: Plan): Plan['actions'] {
  const at = dice.between(storm.from, storm.to + 20);
  if (isStarved || actions.has(at) || dice.chance(0.5)) return actions;
  const resend: Action = { kind: 'send-again', host: dice.pick(hosts), member: dice.pick(members) };
  return new Map([...actions, [at, resend]]);
}

/** A host reports now and then, and never again after the storm. Its points may be late. */
function withSparseData(dice: Dice, { points, actions, faultLevel, isHealthy, tasks }: Plan): Plan['points'] {
  if (!tasks.includes('sparse')) return points;
  return points.map((written, at) => {
    const isBeforeAction = [...actions.keys()].some((second) => at <= second && at >= second - 3);
    // With such faults, the only member that has a point may be lost.
    const isRepeated = faultLevel === 'any-fault' && at === storm.to + 10;
    const reporting = hosts.filter(
      () => isRepeated || (at >= storm.from && at < storm.to && !isBeforeAction && dice.chance(0.1)),
    );
    const pointOf = (host: Point['host']): Point => {
      const backSeconds = isHealthy && dice.chance(0.4) ? dice.between(1, 15) : 0;
      return { name: 's', host, value: dice.pick(values), at: at - backSeconds };
    };
    return [...written, ...reporting.map(pointOf)];
  });
}

/** One member crashes during the storm, and stays away until after all the others have been off for hours. */
function withPause(plan: Plan): Plan {
  const { points, faults, members, good } = plan;
  const pauseAt = points.length;
  const member = (good + 1) % members.length;
  const from = storm.to - 15;
  const last = points.at(-1) ?? [];
  const later = Array.from({ length: afterPause.ends }, (_, index) =>
    last.map((one) => ({ ...one, at: pauseAt + index })),
  );
  const away: Fault = { kind: 'crash', member, from, to: pauseAt + afterPause.returns };
  const others = faults.filter((one) => one.to + 8 < from || (one.member !== member && one.disk === undefined));
  return { ...plan, pauseAt, points: [...points, ...later], faults: [...others, away] };
}
