/** Draws everything that happens in one of the oracle's runs, so that a cluster and a standalone member can both play it. */
import { present } from '../../base/errors/assert.ts';
import { Dice } from '../dice.ts';
import type { FileChange } from './load-files.ts';
import type { ReceiverObstacle } from './obstacles.ts';
import type { ServiceSave } from './service-saves.ts';
import type { SpareSave } from './saves.ts';
import type { ScriptHandlers } from './script-handlers.ts';
import { commonTasks, hosts, longestWindow, taskNames, type Host, type TaskName } from './scripts.ts';

/** What a run allows, and so what the cluster must achieve (see `judge.ts`). Each includes the ones before it. */
export type FaultLevel = 'lag' | 'one-good-member' | 'any-fault';

export interface Point {
  /** `s` reports only when its value changes. */
  readonly name: 'm' | 'p' | 's';
  readonly host: Host;
  readonly value: number;
  /** The number of the second that the point claims to be from. */
  readonly at: number;
}

export type Action =
  | { readonly kind: 'silence' | 'acknowledge' | 'clear'; readonly host: Host }
  | { readonly kind: 'end-silences' }
  /** Ends all alerts of this task, and no other's. */
  | { readonly kind: 'clear-task'; readonly task: TaskName }
  | { readonly kind: 'send-again'; readonly host: Host; readonly member: number }
  /** With `share-tasks`, these two go to one member. */
  | { readonly kind: 'edit'; readonly task: TaskName; readonly limit: number; readonly member?: number }
  | { readonly kind: 'delete'; readonly task: TaskName; readonly member?: number };

/**
 * Lasts from the second `from` until just before `to`. A writer keeps the points of a `lag` or a `stop` for later.
 * With `ahead`, this member alone gets a point from tomorrow, and then no more points of that host.
 */
export interface Fault {
  readonly kind:
    | 'lag'
    | 'gap'
    | 'stop'
    | 'crash'
    | 'swap'
    | 'late'
    | 'ahead'
    | 'split'
    | 'freeze'
    | 'receiver-down'
    | 'clock';
  /**
   * What a member has after a crash, if not its own disk. A number is the second of a backup. With `empty`, a new machine
   * is added and the old one removed. With `installed`, the old one is removed while it runs, and the new one has run
   * the tasks alone before it is added. The last two are new machines that start at once, with the same handlers, and look
   * for their cluster. It answers the `waiting` one, but can't call it yet. The one that is `alone` is cut off, and lags.
   */
  readonly disk?: number | 'empty' | 'installed' | 'waiting' | 'alone';
  /** How wrong the member's wall clock is meanwhile. */
  readonly stepMs?: number;
  /** True if an InfluxDB on the member's machine has the same wrong time, so that the member keeps its clock. */
  readonly isClockKept?: boolean;
  /** With `late`, the points of this many seconds arrive only when the fault ends. The others are on time. */
  readonly lateSeconds?: number;
  readonly member: number;
  readonly from: number;
  readonly to: number;
}

/** These members can't reach InfluxDB from the second `from` until just before `to`. */
export interface InfluxOutage {
  readonly members: readonly number[];
  readonly from: number;
  readonly to: number;
  /** Set if InfluxDB itself is down. The points of that time are written only in this second. */
  readonly flushedAt?: number;
}

export interface Plan {
  readonly seed: number;
  /** Each round plays the same plan with other small delays. Default: 0. */
  readonly round?: number;
  /** True if all handlers send to one receiver, which takes one request at a time. */
  readonly hasOneDestination?: boolean;
  /** The members give no copies of their tasks' state, so each has to warm up by itself. */
  readonly lacksCopies?: boolean;
  readonly faultLevel: FaultLevel;
  /** Each second's points, in the order in which they are written. */
  readonly points: readonly (readonly Point[])[];
  readonly actions: ReadonlyMap<number, Action>;
  readonly faults: readonly Fault[];
  readonly tasks: readonly TaskName[];
  /** See `ScriptOptions`. */
  readonly stride: number;
  readonly redundancy: number;
  /** The member on which people act. It gets every point, unless the fault level is `any-fault`. */
  readonly good: number;
  /** True if all members get little processor time during the storm, instead of having faults. */
  readonly isStarved: boolean;
  readonly members: readonly number[];
  /** True if nothing goes wrong with any member. The data and the edits are then the hardest. */
  readonly isHealthy: boolean;
  /** The topic that the tasks publish to. If it is `raw`, a handler forwards their events to `alerts`. */
  readonly taskTopic: 'alerts' | 'raw';
  /** The topic in which people silence and acknowledge. */
  readonly quietTopic: 'alerts' | 'raw';
  readonly hasAggregate: boolean;
  readonly hasGroup: boolean;
  /** True if a handler matches only CRITICAL, and has `until-ok`. */
  readonly hasPager: boolean;
  /** True if each of the tasks that share their IDs has a handler that matches only its name. */
  readonly hasOwnHandlers?: boolean;
  /** Just before this second, all members are switched off for hours. One of them returns later than the others. */
  readonly pauseAt: number | null;
  /** True if they sleep instead, so that their monotonic clocks miss those hours. */
  readonly isAsleep?: boolean;
  /** True if the points have no timestamps, so that each member dates them. */
  readonly isUndated?: boolean;
  /** When Telegraf gets no answer from a member, and so sends its lines again. The reference gets each line once. */
  readonly timeouts?: readonly Pick<Fault, 'member' | 'from' | 'to'>[];
  readonly influxOutages?: readonly InfluxOutage[];
  /** One handler's receiver refuses all alerts for a while. The reference's accepts them. */
  readonly obstacle?: ReceiverObstacle | undefined;
  /** See `WorldSettings`. */
  readonly dnsCacheMs?: number;
  readonly scripts?: ScriptHandlers | undefined;
  /** If it is set, all members have `share-tasks`. */
  readonly saves?: readonly SpareSave[] | undefined;
  /** If it is set, they have `share-services` too. */
  readonly serviceSaves?: readonly ServiceSave[] | undefined;
  readonly files?: readonly FileChange[] | undefined;
}

/** Values change, faults occur and people act only during the storm. Afterwards, the longest window fills again. */
export const storm = { from: 8, to: 68 } as const;
const seconds = storm.to + longestWindow + 26;
const faultLevels = ['any-fault', 'lag', 'one-good-member'] as const;
/** The faults that take a member out of reach. */
export const outages: readonly Fault['kind'][] = ['stop', 'crash', 'split', 'freeze'];
export const values = [1, 1, 4, 6, 9];

export function faultLevelOf(seed: number): FaultLevel {
  return present(faultLevels[seed % faultLevels.length], 'a fault level');
}

/** The tasks, data, actions and faults of a cluster that keeps its machines. `fleet.ts` adds the rest. */
export function drawPlan(seed: number, { members, isHealthy }: Pick<Plan, 'members' | 'isHealthy'>): Plan {
  const dice = new Dice(seed);
  const faultLevel = faultLevelOf(seed);
  const drawn: TaskName[] = Array.from({ length: 8 }, () => dice.pick(commonTasks));
  if (drawn.includes('parent') || drawn.includes('child')) drawn.push('parent', 'child');
  const tasks = taskNames.filter((task) => drawn.includes(task));
  const [stride, redundancy, good] = [
    dice.pick([1, 120]),
    dice.pick(members.length > 3 ? [2] : [2, 3]),
    dice.pick(members),
  ];
  const isStarved = faultLevel === 'one-good-member' && dice.chance(0.1);
  const actions = isStarved
    ? new Map<number, Action>()
    : drawActions(dice, faultLevel === 'any-fault' || isHealthy, tasks);
  const points = drawPoints(dice, { faultLevel, stride, actions, isHealthy });
  const faults = isStarved || isHealthy ? [] : drawFaults(dice, faultLevel, good, members);
  const plain = {
    taskTopic: 'alerts',
    quietTopic: 'alerts',
    hasAggregate: false,
    hasGroup: false,
    hasPager: false,
    pauseAt: null,
  } as const;
  return {
    seed,
    faultLevel,
    points,
    actions,
    faults,
    tasks,
    stride,
    redundancy,
    good,
    isStarved,
    members,
    isHealthy,
    ...plain,
  };
}

/** Each cut leaves something out, and is made for the plan as it is by then. */
export function* planCuts(current: () => Plan): Iterable<Partial<Plan>> {
  const { tasks, faults, actions } = current();
  yield* [{ hasGroup: false }, { hasPager: false }, { hasAggregate: false }, { timeouts: [] }];
  if (current().obstacle !== undefined) yield { obstacle: undefined };
  if (current().files !== undefined) yield { files: undefined };
  for (const save of current().serviceSaves ?? [])
    yield { serviceSaves: current().serviceSaves?.filter((other) => other !== save) };
  for (const task of tasks) yield { tasks: current().tasks.filter((other) => other !== task) };
  for (const save of current().saves ?? []) yield { saves: current().saves?.filter((other) => other !== save) };
  for (const fault of faults) yield { faults: current().faults.filter((other) => other !== fault) };
  for (const at of actions.keys())
    if (at !== storm.to) yield { actions: new Map([...current().actions].filter(([second]) => second !== at)) };
  for (const host of hosts) yield { points: current().points.map((all) => all.filter((one) => one.host !== host)) };
  for (const name of ['p', 's', 'm'])
    yield { points: current().points.map((all) => all.filter((one) => one.name !== name)) };
}

function drawPoints(
  dice: Dice,
  { faultLevel, stride, actions, isHealthy }: Pick<Plan, 'faultLevel' | 'stride' | 'actions' | 'isHealthy'>,
): readonly (readonly Point[])[] {
  // A cluster may need a delay for a change, and an action in that time would find another level.
  const isBeforeAction = (at: number): boolean =>
    faultLevel !== 'any-fault' && [...actions.keys()].some((second) => at <= second && at >= second - 3);
  const current = hosts.flatMap((host) => (['p', 'm'] as const).map((name) => ({ name, host, value: 1 })));
  const [changeRate, oddRate] = [dice.pick([0.05, 0.2]), dice.pick([0, 0.1])];
  // People like to clear the alerts of a host that has just been retired.
  const [clearedAt] = [...actions].find(([, action]) => action.kind === 'clear' && action.host === 'mute') ?? [];
  const muteFrom = clearedAt !== undefined && dice.chance(0.7) ? clearedAt : dice.between(storm.from, storm.to);
  const muteTo = Math.min(storm.to, muteFrom + dice.between(0, 20));
  return Array.from({ length: seconds }, (_, at) => {
    const isStorm = at >= storm.from && at < storm.to && !isBeforeAction(at);
    for (const one of current)
      if (isStorm && dice.chance(changeRate)) one.value = dice.pick(values);
      else if (at === storm.to && one.name === 'p') one.value = 1;
    const isMute = at >= muteFrom && at < muteTo;
    const points = current.filter(({ host }) => !isMute || host !== 'mute').map((one) => ({ ...one, at }));
    if (!isStorm || !dice.chance(oddRate)) return points;
    const odd = oddPoint(dice, faultLevel === 'any-fault' || isHealthy, at, stride);
    if (faultLevel === 'any-fault') return [...points, odd];
    // While a member lags or is down, a point from before a restart or a clear can't be told from a backlog.
    const since = [...actions].filter(([second]) => odd.at <= second && second < at);
    if (!isHealthy && since.some(([, { kind }]) => kind === 'clear' || kind === 'edit')) return points;
    // If one write has two points of a series, a fast member's second event may overtake a slow member's first.
    return points.map((one) => (one.name === odd.name && one.host === odd.host ? odd : one));
  });
}

/** A point from a wrong clock, or one that comes a little late or a second time. */
function oddPoint(dice: Dice, mayRecover: boolean, at: number, stride: number): Point {
  const point = { name: 'm', host: 'odd', value: dice.pick(values) } as const;
  if (dice.chance(0.6)) return { ...point, at: at + (dice.pick([1, 1, -1]) * 86_400) / stride };
  // While a member lags or is down, a recovery that is dated slightly back can't be told from swapped points.
  return { ...point, at: at - dice.between(1, 3), value: mayRecover ? point.value : 9 };
}

function drawActions(dice: Dice, mayChangeLimit: boolean, tasks: readonly TaskName[]): ReadonlyMap<number, Action> {
  const actions = new Map<number, Action>([[storm.to, { kind: 'end-silences' }]]);
  for (let at = storm.from + dice.between(0, 30); at < storm.to - 4; at += dice.between(4, 20)) {
    const [host, task] = [dice.pick(hosts), dice.pick(tasks)];
    const choices: readonly Action[] = [
      { kind: 'silence', host },
      { kind: 'silence', host },
      { kind: 'end-silences' },
      { kind: 'end-silences' },
      { kind: 'acknowledge', host },
      { kind: 'clear', host },
      // A member that lags would judge old points by the new limit.
      { kind: 'edit', task, limit: mayChangeLimit ? 7 : 5 },
      { kind: 'delete', task },
    ];
    actions.set(at, dice.pick(choices));
  }
  return actions;
}

function drawFaults(dice: Dice, faultLevel: FaultLevel, good: number, members: readonly number[]): readonly Fault[] {
  const kindsOf = (member: number): readonly Fault['kind'][] => {
    const ofLinks = faultLevel === 'any-fault' ? (['split', 'freeze', 'receiver-down'] as const) : [];
    if (member === good) return ofLinks.length > 0 && dice.chance(0.3) ? ['crash', ...ofLinks] : ofLinks;
    if (faultLevel === 'lag') return ['lag'];
    return ['lag', 'gap', 'stop', 'crash', ...ofLinks, ...(ofLinks.length > 0 ? (['swap', 'ahead'] as const) : [])];
  };
  const faults: Fault[] = [];
  for (const member of members) {
    const kinds = kindsOf(member);
    for (let from = storm.from + dice.between(0, 30); kinds.length > 0 && from < storm.to - 5;) {
      const to = Math.min(storm.to, from + dice.between(5, 20));
      faults.push({ kind: dice.pick(kinds), member, from, to });
      from = to + dice.between(5, 30);
    }
  }
  return faults;
}
