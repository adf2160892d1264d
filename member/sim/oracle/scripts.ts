/** The tasks of the oracle's runs. Each alert's ID is `TASK:HOST`. */

export interface ScriptOptions {
  /** The seconds of data time between two points of a host. With two minutes, the longest window is an hour. */
  readonly stride: number;
  /** The value above which an alert is critical. */
  readonly limit: number;
  /**
   * A wrong clock stops a window, also on a standalone member, but not on one that restarts afterwards. Runs with
   * restarts therefore keep the host with that clock out of their windows.
   */
  readonly hasSoundWindows: boolean;
  readonly topic: string;
}

/** In points. */
export const longestWindow = 30;
export const shortWindow = 6;
/** An unaligned window is evaluated after this many points, so that a member can be in as many phases. */
export const phases = 3;

/** The seconds between two runs of the tasks `slow` and `slowErrors`. */
export const slowInterval = 30;

export const hosts = ['odd', 'mute'] as const;
export type Host = (typeof hosts)[number];

/** An inhibiting task comes before the one that it inhibits. */
export const commonTasks = [
  'parent',
  'child',
  'points',
  'changes',
  'interval',
  'noRecoveries',
  'window',
  'longWindow',
  'unaligned',
  'duration',
  'batch',
  'deadman',
] as const;
/** These share their alert IDs. */
export const twinTasks = ['twinM', 'twinP'] as const;
export const taskNames = [...commonTasks, 'sparse', ...twinTasks, 'held', 'errors', 'slow', 'slowErrors'] as const;
export type TaskName = (typeof taskNames)[number];

export function scriptOf(task: TaskName, { stride, limit, hasSoundWindows, topic }: ScriptOptions): string {
  const span = (points: number): string => `${points * stride}s`;
  const from = `stream|from().measurement('m').groupBy('h')`;
  const inOrder = `${from}.where(lambda: "h" != 'odd')`;
  const sound = hasSoundWindows ? inOrder : from;
  const window = (period: number, every: number): string =>
    `${sound}|window().period(${span(period)}).every(${span(every)})`;
  const levels = `|alert().warn(lambda: "v" > 3).crit(lambda: "v" > ${limit})`;
  const lasting = (above: number, as: string): string =>
    `|stateDuration(lambda: "v" > ${above}).unit(${span(1)}).as('${as}')`;
  const max = `|max('v').as('v')${levels}`;
  const errorCount = (every: number): string =>
    `batch|query('SELECT count(v) AS v FROM "db"."rp".errors').period(5m).every(${every}s).align().groupBy('h')`;
  const scripts: Record<TaskName, string> = {
    parent: `${from.replace("'m'", "'p'")}|alert().crit(lambda: "v" > 5).stateChangesOnly().inhibit('child', 'h')`,
    // After a wrong clock, a member that lags has to ask about each change, and judges inhibition only afterwards.
    child: `${inOrder}${levels}.stateChangesOnly().category('child')`,
    points: `${from}${levels}`,
    changes: `${from}${levels}.stateChangesOnly()`,
    interval: `${from}${levels}.stateChangesOnly(${span(4)})`,
    noRecoveries: `${from}${levels}.stateChangesOnly().noRecoveries()`,
    window: `${window(shortWindow, 2)}.align()${max}`,
    longWindow: `${window(longestWindow, 2)}.align()${max}.stateChangesOnly()`,
    unaligned: `${window(shortWindow, phases)}${max}`,
    // It turns a late point into a recovery that is dated slightly back, which a cluster with a fault may skip.
    duration: `${inOrder}|stateDuration(lambda: "v" > 3).unit(${span(1)})|alert().crit(lambda: "state_duration" >= 3).stateChangesOnly()`,
    // As in the ready-made rules, each level must last. A new limit starts both durations anew.
    held: `${inOrder}${lasting(limit, 'c')}${lasting(3, 'w')}|alert().warn(lambda: "w" >= 2).crit(lambda: "c" >= 2).stateChangesOnly()`,
    batch: `batch|query('SELECT v FROM "db"."rp".m').period(2s).every(2s).align().groupBy('h')${levels}`,
    // A query from a fast clock reaches beyond the data, and finds too few.
    errors: `${errorCount(2)}|alert().crit(lambda: "v" > 285).stateChangesOnly()`,
    slow: `batch|query('SELECT first(v) AS v FROM "db"."rp".m').period(20s).every(${slowInterval}s).align().groupBy('h')${levels}`,
    // It can do without the points of twenty seconds. A member knows of any longer outage that it has lasted for over ten.
    slowErrors: `${errorCount(slowInterval)}|alert().crit(lambda: "v" >= 279).stateChangesOnly()`,
    deadman: `${from}|deadman(0.0, 2s).stateChangesOnly()`,
    sparse: `${from.replace("'m'", "'s'")}${levels}.stateChangesOnly()`,
    twinM: `${inOrder}${levels}.stateChangesOnly()`,
    twinP: `${from.replace("'m'", "'p'")}${levels}.stateChangesOnly()`,
  };
  return `${scripts[task]}.id('${idOf(task, '{{ index .Tags "h" }}')}').topic('${topic}')`;
}

export function idOf(task: string, host: string): string {
  return `${task.startsWith('twin') ? 'twin' : task}:${host}`;
}
