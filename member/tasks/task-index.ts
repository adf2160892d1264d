/** Finds the tasks that a write concerns: by its measurements, and by a tag's value where a task's filter demands one. */
import { remembered } from '../base/values/remembered.ts';
import type { Block, WriteBody } from '../influx/block.ts';
import { keyOf, type TagFilter } from '../pipeline/nodes/tag-filter.ts';
import type { Selection } from '../pipeline/selections.ts';

/** The tasks of one measurement whose filters compare the same tags. Tasks are known by their position. */
interface Family extends Omit<TagFilter, 'values'> {
  readonly all: number[];
  readonly byValues: Map<string, number[]>;
}

interface Readers {
  readonly unfiltered: number[];
  readonly families: Map<string, Family>;
}

/** A look at each point's tags costs about as much as the filter of one task. */
const leastFamily = 3;

/** For the tasks of one database and retention policy. */
export class TaskIndex<Task> {
  /** In the order in which they get a write. */
  readonly tasks: Task[] = [];
  readonly #everything: number[] = [];
  readonly #readers = new Map<string, Readers>();

  /** A task without selections gets every write. */
  add(task: Task, selections: readonly Selection[] | undefined): void {
    const position = this.tasks.push(task) - 1;
    if (selections === undefined || selections.some(({ measurement }) => measurement === ''))
      return void this.#everything.push(position);
    for (const { measurement, filter } of selections) {
      const readers = remembered(this.#readers, measurement, (): Readers => ({ unfiltered: [], families: new Map() }));
      if (filter === undefined) readers.unfiltered.push(position);
      else addToFamily(readers.families, filter, position);
    }
  }

  concerned(body: WriteBody): readonly Task[] {
    if (this.#everything.length === this.tasks.length) return this.tasks;
    const found = new Set(this.#everything);
    const take = (positions: readonly number[] | undefined): void => positions?.forEach((one) => found.add(one));
    for (const block of body.blocks) {
      const readers = this.#readers.get(block.name);
      take(readers?.unfiltered);
      for (const family of readers?.families.values() ?? []) if (!narrow(family, block, take)) take(family.all);
    }
    if (found.size === this.tasks.length) return this.tasks;
    return [...found].sort((a, b) => a - b).flatMap((position) => this.tasks[position] ?? []);
  }
}

function addToFamily(families: Readers['families'], { values, ...shape }: TagFilter, position: number): void {
  const family = remembered(families, JSON.stringify(shape), (): Family => ({
    ...shape,
    all: [],
    byValues: new Map(),
  }));
  family.all.push(position);
  for (const key of values) remembered(family.byValues, key, (): number[] => []).push(position);
}

/** Returns false if some point must reach the whole family, because it may make their filters fail. */
function narrow(family: Family, block: Block, take: (positions: readonly number[] | undefined) => void): boolean {
  const { tags, guards, names, others, all, byValues } = family;
  if (all.length < leastFamily || block.fields.some(({ name }) => names.includes(name))) return false;
  const columns = [...tags, ...guards].map((tag) => block.tagTable.valuesBySet(tag));
  const ofFields = block.fields.flatMap(({ name }) =>
    others.includes(name) ? [block.tagTable.valuesBySet(name)] : [],
  );
  const [keyed, seen] = [columns.slice(0, tags.length), new Set<string>()];
  for (let row = 0; row < block.length; row++) {
    const set = block.tagIds[row] ?? 0;
    if (columns.some((values) => values[set] === undefined)) return false;
    if (ofFields.some((values) => values[set] !== undefined)) return false;
    seen.add(keyed.length === 1 ? (keyed[0]?.[set] ?? '') : keyOf(keyed.map((values) => values[set] ?? '')));
  }
  for (const key of seen) take(byValues.get(key));
  return true;
}
