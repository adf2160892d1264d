/** Sums up the statistics of a task's nodes. Kapacitor 1.5.4 reports the same ones. */
import type { TaskBody } from '../../member/api/routes/tasks.ts';

/** Each counts from the task's last start. */
export interface TaskCounts {
  /** The points that its `from` nodes have selected, or the batches that its queries have returned. */
  readonly input: number;
  /** The points of its measurements that have reached a stream task, before the filters of its `from` nodes. */
  readonly arrived?: number;
  readonly errors: number;
  readonly alerts: number;
  /** The node with the most errors. Null if there are none. */
  readonly worstNode: string | null;
  /** True if that node has had as many errors as inputs. After a window, that is few errors for many points. */
  readonly alwaysFails?: boolean;
  /** True if a window has not closed yet, so that the nodes after it have had no work. */
  readonly hasOpenWindow?: boolean;
}

/**
 * Estimates how long a task has worked between two readings. Each node reports only its highest average time for one
 * input, so this is rather too high.
 */
export function busyMsBetween(before: TaskBody['stats'], now: TaskBody['stats']): number {
  let busyNs = 0;
  for (const [name, { collected = 0, avg_exec_time_ns: eachNs = 0 }] of Object.entries(now?.['node-stats'] ?? {})) {
    const earlier = before?.['node-stats']?.[name]?.['collected'] ?? 0;
    busyNs += eachNs * (collected < earlier ? collected : collected - earlier);
  }
  return busyNs / 1e6;
}

/** Null if the task is not running. */
export function taskCounts(stats: TaskBody['stats']): TaskCounts | null {
  const nodes = Object.entries(stats?.['node-stats'] ?? {});
  if (nodes.length === 0) return null;
  let [input, errors, alerts, most] = [0, 0, 0, 0];
  let worstNode: string | null = null;
  let [alwaysFails, hasOpenWindow] = [false, false];
  for (const [name, { collected = 0, emitted = 0, errors: own = 0, alerts_triggered: raised = 0 }] of nodes) {
    if (/^(from|query|queryFlux)\d+$/.test(name)) input += emitted;
    errors += own;
    alerts += raised;
    if (own > most) [worstNode, most, alwaysFails] = [name, own, own >= collected];
    hasOpenWindow ||= /^window\d+$/.test(name) && emitted === 0;
  }
  const arrived = Math.max(input, stats?.['node-stats']?.['stream0']?.['collected'] ?? 0);
  return { input, arrived, errors, alerts, worstNode, alwaysFails, hasOpenWindow };
}
