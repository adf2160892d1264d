/** Chooses the tasks that stand for a changed template in a trial. This module has no side effects. */
import { grouped } from '../../member/base/values/grouped.ts';

interface TemplateTask {
  readonly id: string;
  readonly dbrps: unknown;
  readonly vars?: Readonly<Record<string, { readonly type: string; readonly value?: unknown }>> | null | undefined;
}

const sampleSize = 12;

/**
 * Each next task brings the most values that the sample lacks. A var with few values, such as a measurement, counts
 * for more than one with many, such as a host. The order of `tasks` doesn't matter.
 */
export function sampleTemplateTasks<T extends TemplateTask>(tasks: readonly T[]): readonly T[] {
  const sorted = tasks.toSorted((a, b) => (a.id < b.id ? -1 : 1));
  const names = [...new Set(sorted.flatMap(({ vars }) => Object.keys(vars ?? {})))];
  const readers = [(task: T) => task.dbrps, ...names.map((name) => (task: T) => task.vars?.[name]?.value)];

  let uncovered = readers.flatMap((read) => {
    const byValue = grouped(sorted, (task) => JSON.stringify(read(task)));
    return Array.from(byValue.values(), (holders) => ({ holders, weight: 1 / byValue.size }));
  });

  const sample: T[] = [];
  while (sample.length < Math.min(sampleSize, sorted.length)) {
    const gains = new Map<T, number>();
    for (const { holders, weight } of uncovered) {
      for (const task of holders) gains.set(task, (gains.get(task) ?? 0) + weight);
    }

    const remaining = sorted.filter((task) => !sample.includes(task));
    const best = remaining.reduce((a, b) => ((gains.get(b) ?? 0) > (gains.get(a) ?? 0) ? b : a));
    sample.push(best);
    uncovered = uncovered.filter(({ holders }) => !holders.includes(best));
  }

  return sample;
}
