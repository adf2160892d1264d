/** Orders tasks so that an alert is open before the alerts that it inhibits see the same write (rule D34). */
import { byteOrder } from '../base/go/byte-order.ts';
import type { PipelineDefinition } from '../pipeline/definition.ts';
import { AlertNode } from '../pipeline/nodes/alert/alert.ts';

/** The categories that a task's alerts have, and those that they inhibit. */
export interface Categories {
  readonly own: readonly string[];
  readonly inhibited: readonly string[];
}

export function categoriesOf({ nodes }: PipelineDefinition): Categories {
  const alerts = nodes.filter((node) => node instanceof AlertNode);
  return {
    own: alerts.map(({ category }) => category),
    inhibited: alerts.flatMap(({ inhibits }) => inhibits.map(({ category }) => category)),
  };
}

/**
 * Each task comes after those that inhibit it. Tasks that inhibit each other have no such order. Their IDs decide, so
 * that all members choose the same one.
 */
export function inhibitorsFirst<Task extends { readonly categories: Categories }>(
  tasks: ReadonlyMap<string, Task>,
): Map<string, Task> {
  const inhibitors = [...tasks]
    .filter(([, { categories }]) => categories.inhibited.length > 0)
    .sort(([a], [b]) => byteOrder(a, b));
  const ordered = new Map<string, Task>();
  const unvisited = new Map(inhibitors);
  const visit = (id: string, task: Task): void => {
    if (!unvisited.delete(id)) return;
    for (const [otherId, other] of unvisited)
      if (other.categories.inhibited.some((category) => task.categories.own.includes(category))) visit(otherId, other);
    ordered.set(id, task);
  };
  for (const [id, task] of inhibitors) visit(id, task);
  return new Map([...ordered, ...tasks]);
}
