/**
 * Finds data that makes any task fire. It tries changes to a real series until one reaches an alert, so the points are
 * whole, and other rules find their fields. This module has no side effects.
 */
import { samplePlace } from '../../../electron/contract/lab-series.ts';
import { hosts } from '../../../electron/contract/sample-data.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { errorText } from '../../../member/base/error-text.ts';
import { utc } from '../../../member/base/time-zone.ts';
import { definePipeline } from '../../../member/pipeline/define.ts';
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import { StatsNode } from '../../../member/pipeline/nodes/stats.ts';
import { isRead, readBy, type PlacedTask, type ReadData } from '../../../member/pipeline/task-data.ts';
import { prepareScript } from '../../../member/authoring/backtest/script-run.ts';
import { callsAny, numbersIn, pathTo } from '../../../member/authoring/drill/alert-path.ts';
import { findIncident, ticksForSigma } from '../../../member/authoring/drill/drill.ts';
import { limitRange, madeUp, proposeIncidents, type Incident } from '../../../member/authoring/drill/incidents.ts';
import { drillBudget, Player } from '../../../member/authoring/drill/player.ts';
import type { RealField, RealSeries } from '../../../member/authoring/drill/real-series.ts';
import { nodeDelaySeconds } from '../../../member/authoring/drill/timing.ts';
import type { Dbrp, ListedTask } from '../api/tasks.ts';
import { varsOf } from '../tickscript/script-vars.ts';
import { assumedSeries } from './assumed-series.ts';
import { madeUpIncident } from './made-up-series.ts';
import { seriesSteps, stepOf } from './series-steps.ts';
import { ruleOf } from './rule-script.ts';
import { freshRule } from './rule.ts';

export interface TaskIncident {
  readonly task: string;
  /** The name of the described series. */
  readonly name: string;
  readonly place: Dbrp;
  readonly raise: string;
  /** The series that brings the OK, and how long it must last. Null if production's own points come back instead. */
  readonly end: { readonly text: string; readonly seconds: number | undefined } | null;
}

interface Surroundings {
  readonly tasks: readonly ListedTask[];
  readonly series: readonly RealSeries[];
  /** Whether the lab follows production. A described series then takes the place of a real one. */
  readonly isFollowing: boolean;
}

type Compiled = ListedTask & PlacedTask;

/** A change that makes the task fire, and the series that it changes. */
interface FiringChange {
  readonly model: RealSeries;
  readonly incident: Incident;
  /** Whether it also fires without normal values before it. */
  readonly firesAtOnce: boolean;
}

/** This keeps a search short, because it runs on the page. */
const mostSeries = 12;

/** The task with its pipeline, as a list of one. Empty if it doesn't compile. */
function compiled(task: ListedTask): readonly Compiled[] {
  const defined = definePipeline(task.script, { vars: varsOf(task.vars) });
  return defined.ok ? [{ ...task, definition: defined.value }] : [];
}

/** The names of the measurements that a task reads. Undefined if it doesn't name them all. */
export function measurementsOf(task: ListedTask): readonly string[] | undefined {
  const reads = compiled(task).flatMap(readBy);
  const names = [...new Set(reads.map(({ name }) => name))];
  return names.length === 0 || names.includes('') ? undefined : names;
}

/** The name of the described series that makes this task fire. */
export const incidentSeriesName = (task: string): string => `raise-${task}`.replaceAll(/[^\w.-]+/g, '_').slice(0, 100);

/** The error says why the lab can't make the task fire. */
export function incidentFor(
  listed: ListedTask,
  { tasks, series, isFollowing }: Surroundings,
): Result<TaskIncident, string> {
  const [task] = compiled(listed);
  if (task === undefined) return err('its script does not compile here');
  if (!task.definition.nodes.some(({ kind }) => kind === 'alert')) return err('its script has no alert node');

  const reads = readBy(task);
  const named = { task: task.id, name: incidentSeriesName(task.id) };
  const arrived = series.filter((candidate) => reads.some((read) => isRead(read, candidate)));

  const formIncident = arrived.length === 0 ? incidentFromForm(task) : null;
  if (formIncident !== null) return ok({ ...named, ...formIncident });

  // A model is a series with normal values, in which the search then changes something.
  const models = arrived.length === 0 ? assumedModels(task, reads) : ok(realModels(task, arrived, isFollowing));
  if (!models.ok) return models;

  const lacksOwnGroup = models.value.length === 0;
  if (lacksOwnGroup) return err(sharedGroupRefusal);

  // The real values may fire the rule already. A made-up series then needs other normal values.
  const tried = models.value.slice(0, mostSeries);
  const copies = arrived.length === 0 ? [] : tried.filter((model) => !arrived.includes(model));
  const calmed = copies.flatMap((copy) => withGuessedValues(task, copy));

  const firing = findFiringChange(task, [...tried, ...calmed.slice(0, mostSeries)]);
  if (!firing.ok) return firing;

  const { model } = firing.value;
  const place = { db: model.db, rp: model.rp };
  const replacesReal = arrived.includes(model);
  if (replacesReal) return ok({ ...named, place, raise: firingSeries(firing.value), end: null });

  return ok({ ...named, place, raise: newFiringSeries(task, firing.value), end: recoverySeries(task, model, tasks) });
}

function firingSeries({ model, incident }: FiringChange): string {
  return seriesSteps(model, (field) => incidentStep(field, incident));
}

/** For a series that the task has never seen. A deadman, or a rule on a change, must first see its normal values. */
function newFiringSeries(task: Compiled, firing: FiringChange): string {
  const { model, incident, firesAtOnce } = firing;
  if (firesAtOnce && !hasDeadman(task)) return firingSeries(firing);

  const leadSeconds = delaySeconds(task) + 3 * model.everySeconds;
  return seriesSteps(model, (field) => `${stepOf(field)} for ${leadSeconds}s, ${incidentStep(field, incident)}`);
}

/** A rule that fits the form needs no search. Null for any other task. */
function incidentFromForm(task: Compiled): Omit<TaskIncident, 'task' | 'name'> | null {
  const rule = ruleOf(task.script, freshRule);
  const series = rule && madeUpIncident(rule);
  if (rule === null || series === null) return null;

  const end = { text: series.end.text, seconds: calmSeconds([task], 1) };
  return { place: { db: rule.db, rp: rule.rp }, raise: series.raise.text, end };
}

/** The model's normal values, for long enough that every task which reads them sends its OK. */
function recoverySeries(task: Compiled, model: RealSeries, tasks: readonly ListedTask[]): TaskIncident['end'] {
  const enabled = tasks.filter(({ status }) => status === 'enabled').flatMap(compiled);
  const readers = enabled.filter((other) => readBy(other).some((read) => isRead(read, model)));
  return { text: seriesSteps(model), seconds: calmSeconds([task, ...readers], model.everySeconds) };
}

/** Plays the script on each model series, and looks for a change that fires its highest level. */
function findFiringChange(
  { id, script, dbrps, vars }: Compiled,
  models: readonly RealSeries[],
): Result<FiringChange, string> {
  const prepared = prepareScript({ task: id, script, dbrps, vars: vars ?? {} }, 0n, utc);
  if (!prepared.ok) return prepared;

  const budget = drillBudget();
  const paths = prepared.value.definition.nodes.filter((node) => node instanceof AlertNode).map(pathTo);
  paths.sort((a, b) => b.topLevel - a.topLevel);

  try {
    const players = paths.map((path) => {
      const spareTicks = callsAny(path, ['sigma']) ? ticksForSigma : undefined;
      return new Player(prepared.value, path, budget, spareTicks);
    });
    return searchModels(players, models);
  } catch (error) {
    return err(`it can't run on simulated points: ${errorText(error)}`);
  }
}

/** Takes the first model whose normal values are OK, and the first alert that an incident of it can fire. */
function searchModels(players: readonly Player[], models: readonly RealSeries[]): Result<FiringChange, string> {
  const model = models.find((candidate) => arrivesAsOk(players, candidate));
  if (model === undefined) return err(noCalmModelRefusal);

  let refusal = 'none of the values that the lab has tried reaches its condition';

  for (const player of players) {
    const prefersLasting = true;
    const hit = findIncident(player, [model], proposeIncidents(player.path, [model], 'wide'), prefersLasting);
    if (hit === undefined) continue;

    const { incident, played } = hit;
    // If no alert's group has the made-up tag value, the made-up points fall into the same alert as the real ones.
    const isShared = Object.values(model.tags).includes(madeUp) && !played.groups.some((id) => id.includes(madeUp));
    if (isShared) {
      refusal = sharedGroupRefusal;
      continue;
    }

    const withoutLead = player.play([model], incident, { before: 0 });
    return ok({ model, incident, firesAtOnce: withoutLead.level > 0 });
  }

  return err(refusal);
}

/** Whether the model's normal values get through to an alert node, and fire none. */
function arrivesAsOk(players: readonly Player[], model: RealSeries): boolean {
  const runs = players.map((player) => player.play([model]));
  return runs.some(({ flow }) => flow.points > 0) && !runs.some(({ wasFiring }) => wasFiring);
}

/** The step of one field during an incident. */
function incidentStep(field: RealField, { changes }: Incident): string {
  if (changes.length === 0) return 'gap';

  const change = changes.find(({ name }) => name === field.name);
  return stepOf(change === undefined ? field : { ...field, perSecond: 0, ...change });
}

const noCalmModelRefusal =
  'it has found no data that reaches the alert and leaves it at OK. Write points of your own, under Add data in Data';

const sharedGroupRefusal =
  'simulated points would share one alert with your real ones, which would end it at once. Give it one alert for each value of a tag';

const hasDeadman = ({ definition }: Compiled): boolean => definition.nodes.some((node) => node instanceof StatsNode);

/** Before the first real point, only the script says what its points look like. */
function assumedModels(task: Compiled, reads: readonly ReadData[]): Result<readonly RealSeries[], string> {
  const [first] = reads;
  if (first === undefined) return err('it reads none of its databases, or only with Flux');
  if (first.name === '') return err('it names no measurement, and none of its data has arrived');
  if (reads.some((read) => !isRead(read, first))) return err('it reads several measurements, and none has arrived');

  return ok(assumedSeries(task.definition.nodes, first, guessNormalValues(task)));
}

/** Values that may leave the task at OK: below, above and between the script's numbers. */
function guessNormalValues({ definition }: Compiled): readonly number[] {
  const parts = definition.nodes.flatMap(lambdasOf).flatMap((lambda) => partsOf(lambda));
  const { low, high, above } = limitRange(numbersIn(parts));
  return [...new Set([low / 2 || 1, above, (low + high) / 2, 0])];
}

/** One copy of the series for each guess, which all the numeric fields that the script names get. */
function withGuessedValues(task: Compiled, series: RealSeries): readonly RealSeries[] {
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
  { script, vars }: Compiled,
  arrived: readonly RealSeries[],
  isFollowing: boolean,
): readonly RealSeries[] {
  const text = script + JSON.stringify(vars);
  const isNamed = (value: string): boolean => text.includes(`'${value}'`) || text.includes(`:"${value}"`);
  const namedTags = ({ tags }: RealSeries): number => Object.values(tags).filter(isNamed).length;
  const ranked = arrived.toSorted((a, b) => namedTags(b) - namedTags(a));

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

/** How long a change takes to get through a task's windows and queries. */
function delaySeconds({ definition }: Compiled): number {
  return Math.ceil(definition.nodes.reduce((sum, node) => sum + nodeDelaySeconds(node), 0));
}

/** Long enough for every reader's OK. Undefined if a deadman would page for a series that stops. */
function calmSeconds(readers: readonly Compiled[], everySeconds: number): number | undefined {
  if (readers.some(hasDeadman)) return undefined;
  return Math.max(...readers.map(delaySeconds)) + 3 * everySeconds;
}
