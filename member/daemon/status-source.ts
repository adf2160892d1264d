/** What the daemon adds to a member's report: its warnings, its disabled tasks, and the load of its process. */
import { AlertNode } from '../pipeline/nodes/alert/alert.ts';
import { defineTask } from '../tasks/change-task.ts';
import type { Task } from '../tasks/task.ts';
import type { StatusSource } from './compose/status/status-watch.ts';
import type { AlertingTask } from './compose/status/topic-findings.ts';
import type { Parts } from './services.ts';
import { warningsOf } from './warnings.ts';

/** The CPU use is an average over at least this time. */
const averageMs = 4_000;

export function statusSource(parts: Parts): StatusSource {
  const { tasks } = parts;
  const compiled = new WeakMap<Task, AlertingTask>();
  const alertingOf = (task: Task): AlertingTask => {
    const known = compiled.get(task) ?? { id: task.id, outlets: outletsOf(task, tasks.view) };
    compiled.set(task, known);
    return known;
  };
  const cpu = cpuMeter();
  return {
    warnings: () => warningsOf(parts),
    disabled: () =>
      [...tasks.catalog().tasks.values()]
        .filter(({ status }) => status === 'disabled')
        .map(alertingOf)
        .filter(({ outlets }) => outlets.length > 0),
    lacks: parts.lacks,
    load: () => ({ cpu: cpu(), 'memory-bytes': process.memoryUsage.rss() }),
  };
}

/** A script that can't be compiled feeds nothing. */
function outletsOf({ script, vars }: Task, { language, nowNs }: Parts['tasks']['view']): AlertingTask['outlets'] {
  const definition = defineTask(script, vars, { language, nowNs: nowNs() });
  const alerts = definition.ok ? definition.value.nodes.filter((node) => node instanceof AlertNode) : [];
  return alerts.map(({ topic, handlers }) => ({ topic, hasOwnHandlers: handlers.length > 0 }));
}

/** Returns the share of one core that this process has used since an earlier call. */
function cpuMeter(): () => number {
  let last = { usedMs: 0, atMs: 0, share: 0 };
  return () => {
    const [{ user, system }, atMs] = [process.cpuUsage(), performance.now()];
    const usedMs = (user + system) / 1_000;
    if (last.atMs === 0 || atMs - last.atMs >= averageMs)
      last = { usedMs, atMs, share: Number(((usedMs - last.usedMs) / (atMs - last.atMs)).toFixed(3)) };
    return last.share;
  };
}
