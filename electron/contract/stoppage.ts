/**
 * What keeps a lab's alerts from being raised at all: the way from the data to the task. `alert-account.ts` knows the
 * rest of the way. The headline and the lessons both read this, and `e2e/window-judge` checks it.
 */
import { memberFaultsOf } from './member-faults.ts';
import type { DataSource, HostState, LabTask } from './state.ts';

export type Stoppage =
  | { readonly cause: 'paused' | 'influxdb' | 'no-data' | 'no-task' }
  | { readonly cause: 'task'; readonly task: LabTask };

/** The task that watches the sample data's CPU. */
const sampleTask = 'cpu_high';

export function isPaused({ writing }: DataSource): boolean {
  return (writing.at(-1)?.until ?? null) !== null;
}

/** Null if nothing is known to be in the way. A stopped task counts only if it is `awaited`, since many are meant to rest. */
export function stoppageOf(host: HostState, awaited: readonly string[] = awaitedTasks(host)): Stoppage | null {
  const { data, members, faults, tasks = null } = host;
  const running = members.filter(({ process }) => process === 'running');
  if (isPaused(data)) return { cause: 'paused' };
  if (data.kind === 'spawn' && data.state === 'failed') return { cause: 'influxdb' };
  if (running.length > 0 && running.every(({ name }) => memberFaultsOf(faults, name).isDataCut))
    return { cause: 'no-data' };
  const task = tasks?.find(({ id, isRunning }) => !isRunning && awaited.includes(id));
  if (task !== undefined) return { cause: 'task', task };
  return tasks?.every(({ isRunning }) => !isRunning) === true ? { cause: 'no-task' } : null;
}

/** The task of the last alert, and the sample task while there is none, or while the user has made a host busy. */
function awaitedTasks({ alerts, data }: HostState): readonly string[] {
  const last = alerts.find(({ inline, task }) => !inline && task !== '')?.task ?? sampleTask;
  return data.hosts.some(({ incident }) => incident === 'hot' || incident === 'flapping') ? [last, sampleTask] : [last];
}

/** A clause, such as `the sample data is paused`. */
export function stoppageText(stoppage: Stoppage): string {
  switch (stoppage.cause) {
    case 'paused':
      return 'the sample data is paused';
    case 'influxdb':
      return 'the lab’s InfluxDB is not running';
    case 'no-data':
      return 'no running member gets data';
    case 'no-task':
      return 'no task is running';
    case 'task':
      return `the task ${stoppage.task.id} ${stoppage.task.error === '' ? 'is disabled' : 'has stopped with an error'}`;
  }
}
