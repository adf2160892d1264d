/**
 * Chooses the models for a task's incident. A model is a series with normal values, in which a search then changes
 * something. It copies a real series if it can, so that other rules find their fields. This module has no side effects.
 */
import { samplePlace } from '../../../electron/contract/lab-series.ts';
import { hosts } from '../../../electron/contract/sample-data.ts';
import { numbersIn } from '../../../electron/authoring/alert-drill/alert-path.ts';
import { limitRange, madeUp } from '../../../electron/authoring/alert-drill/incidents.ts';
import type { RealField, RealSeries } from '../../../electron/authoring/alert-drill/real-series.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import { isRead, readBy, type PlacedTask } from '../../../member/pipeline/task-data.ts';
import type { ListedTask } from '../api/tasks.ts';
import { assumedSeries } from './assumed-series.ts';

export type CompiledTask = ListedTask & PlacedTask;

/** This keeps a search short, because it runs on the page. */
const mostSeries = 12;

/**
 * The models to try, in order. `arrived` are the real series that the task reads, and `isFollowing` says that the lab
 * follows production. The list is empty if no series can have an alert of its own.
 */
export function proposeModels(
  task: CompiledTask,
  arrived: readonly RealSeries[],
  isFollowing: boolean,
): Result<readonly RealSeries[], string> {
  if (arrived.length === 0) return assumedModels(task);

  const models = realModels(task, arrived, isFollowing).slice(0, mostSeries);

  // The real values may fire the rule already. A copy then needs other normal values.
  const copies = models.filter((model) => !arrived.includes(model));
  const calmed = copies.flatMap((copy) => withGuessedValues(task, copy));

  // Points that were typed by hand may be too far apart to fill a window.
  const quickened = copies.filter(({ everySeconds }) => everySeconds > 1).map((copy) => ({ ...copy, everySeconds: 1 }));
  return ok([...models, ...calmed.slice(0, mostSeries), ...quickened]);
}

/** Before the first real point, only the script says what its points look like. */
function assumedModels(task: CompiledTask): Result<readonly RealSeries[], string> {
  const reads = readBy(task);
  const [first] = reads;
  if (first === undefined) return err('it reads none of its databases, or only with Flux');
  if (first.name === '') return err('it names no measurement, and none of its data has arrived');
  if (reads.some((read) => !isRead(read, first))) return err('it reads several measurements, and none has arrived');

  return ok(assumedSeries(task.definition.nodes, first, guessNormalValues(task)));
}

/** Values that may leave the task at OK: below, above and between the script's numbers. */
function guessNormalValues({ definition }: CompiledTask): readonly number[] {
  const parts = definition.nodes.flatMap(lambdasOf).flatMap((lambda) => partsOf(lambda));
  const { low, high, above } = limitRange(numbersIn(parts));
  const below = low / 2 || 1;
  return [...new Set([below, above, (low + high) / 2, 0])];
}

/** One copy of the series for each guessed value. In it, the numeric fields that the script names have that value. */
function withGuessedValues(task: CompiledTask, series: RealSeries): readonly RealSeries[] {
  const text = task.script + JSON.stringify(task.vars);

  const withValue = (field: RealField, value: number): RealField => {
    if (!text.includes(field.name)) return field;
    if (field.type === 'float') return { ...field, value, perSecond: 0 };
    if (field.type === 'int') return { ...field, value: BigInt(Math.trunc(value)), perSecond: 0 };
    return field;
  };

  return guessNormalValues(task).map((value) => ({
    ...series,
    fields: series.fields.map((field) => withValue(field, value)),
  }));
}

const isSample = ({ db, tags }: RealSeries): boolean => db === samplePlace.db && hosts.includes(tags['host'] ?? '');

/** The series to start from. Those whose tags the script names come first, because they are likely to pass its filter. */
function realModels(
  { script, vars }: CompiledTask,
  arrived: readonly RealSeries[],
  isFollowing: boolean,
): readonly RealSeries[] {
  const text = script + JSON.stringify(vars);

  // A script has the value in single quotes, and the JSON of its vars in double quotes.
  const isNamed = (value: string): boolean => text.includes(`'${value}'`) || text.includes(`:"${value}"`);
  const namedTags = ({ tags }: RealSeries): number => Object.values(tags).filter(isNamed).length;
  const ranked = arrived.toSorted((a, b) => namedTags(b) - namedTags(a));

  // A lab that follows production can put a described series in the place of a real one, so that needs no copy.
  const replaceable = ranked.filter((series) => isFollowing && !isSample(series));
  if (replaceable.length > 0) return replaceable;

  return ranked.slice(0, mostSeries).flatMap((series) => madeUpCopies(series, isNamed));
}

/** Copies with other tag values, which get alerts of their own. A value that the script names stays. */
function madeUpCopies(series: RealSeries, isNamed: (value: string) => boolean): readonly RealSeries[] {
  const freeTags = Object.keys(series.tags).filter((tag) => !isNamed(series.tags[tag] ?? ''));
  if (freeTags.length === 0) return [];

  const withMadeUp = (tags: readonly string[]): RealSeries => ({
    ...series,
    tags: { ...series.tags, ...Object.fromEntries(tags.map((tag) => [tag, madeUp])) },
  });
  return [withMadeUp(freeTags), ...freeTags.map((tag) => withMadeUp([tag]))];
}
