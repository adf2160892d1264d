/** Finds the tasks whose data InfluxDB refuses to give, so that a backtest can go on without them. */
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { BatchQueries, newestPoints, streamSources, type TimeRange } from '../backtest/data-pieces.ts';
import { Unreachable, type InfluxReader } from '../backtest/influx-reader.ts';
import type { RunnableProject, RunnableTask } from '../project/runnable-project.ts';

/** Moves those tasks to `broken`. @throws if InfluxDB doesn't answer. */
export async function withReadableTasks(
  project: RunnableProject,
  influx: InfluxReader,
  range: TimeRange,
): Promise<RunnableProject> {
  const [tasks, broken] = [[] as RunnableTask[], [...project.broken]];
  // The tasks of one template need only one probe.
  const probes = new Map<string, Promise<void>>();
  for (const task of project.tasks) {
    const { id, dbrps, definition } = task;
    const key = JSON.stringify(definition.type === 'batch' ? id : [dbrps, definition.measurements]);
    if (!probes.has(key)) probes.set(key, probe(task, influx, range));
    try {
      await probes.get(key);
      tasks.push(task);
    } catch (error) {
      if (error instanceof Unreachable) throw error;
      broken.push(`the task ${id}: ${errorText(error)}`);
    }
  }
  return { ...project, tasks, broken };
}

async function probe(task: RunnableTask, influx: InfluxReader, range: TimeRange): Promise<void> {
  if (task.definition.type === 'stream') {
    for (const source of await streamSources(influx, [task]))
      await newestPoints(influx, source, { fromMs: range.toMs - 1, toMs: range.toMs }, 1);
    return;
  }
  const queries = new BatchQueries(influx, task, range);
  const [count, answered] = [queries.statements.length, new Set<number>()];
  for await (const { query } of queries.until(range.toMs)) if (answered.add(query).size === count) return;
}
