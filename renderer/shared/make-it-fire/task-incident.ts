/**
 * Finds data that makes any task fire. It starts from a model, which is a series with normal values, and tries changes
 * to it until one reaches an alert. This module has no side effects.
 */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { utc } from '../../../member/base/time/time-zone.ts';
import { definePipeline } from '../../../member/pipeline/define.ts';
import { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import { StatsNode } from '../../../member/pipeline/nodes/stats.ts';
import { isRead, readBy } from '../../../member/pipeline/task-data.ts';
import { prepareScript } from '../../../electron/authoring/backtest/script-run.ts';
import { callsAny, pathTo } from '../../../electron/authoring/alert-drill/alert-path.ts';
import { findIncident, ticksForSigma } from '../../../electron/authoring/alert-drill/drill.ts';
import { madeUp, proposeIncidents, type Incident } from '../../../electron/authoring/alert-drill/incidents.ts';
import { drillBudget, Player } from '../../../electron/authoring/alert-drill/player.ts';
import type { RealField, RealSeries } from '../../../electron/authoring/alert-drill/real-series.ts';
import { nodeDelaySeconds } from '../../../electron/authoring/alert-drill/timing.ts';
import type { Dbrp, ListedTask } from '../api/tasks.ts';
import { varsOf } from '../tickscript/script-vars.ts';
import { proposeModels, type CompiledTask } from './incident-models.ts';
import { madeUpIncident } from './made-up-series.ts';
import { seriesSteps, stepOf } from './series-steps.ts';
import { ruleOf } from '../rules/rule-script.ts';
import { freshRule } from '../rules/rule.ts';

export interface TaskIncident {
  readonly task: string;
  /** The name of the described series. */
  readonly name: string;
  readonly place: Dbrp;
  /** The description of the series that makes the task fire. */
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

/** A change that makes the task fire, and the series that it changes. */
interface FiringChange {
  readonly model: RealSeries;
  readonly incident: Incident;
  /** Whether it also fires without normal values before it. */
  readonly firesAtOnce: boolean;
}

/** How many points a series gets on top of a task's delay, so that the task is sure to see its values. */
const sparePoints = 3;

/** The task with its pipeline, as a list of one. Empty if it doesn't compile. */
function compiled(task: ListedTask): readonly CompiledTask[] {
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

  const models = proposeModels(task, arrived, isFollowing);
  if (!models.ok) return models;

  const lacksOwnGroup = models.value.length === 0;
  if (lacksOwnGroup) return err(sharedGroupRefusal);

  const firing = findFiringChange(task, models.value);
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
function newFiringSeries(task: CompiledTask, firing: FiringChange): string {
  const { model, incident, firesAtOnce } = firing;
  if (firesAtOnce && !hasDeadman(task)) return firingSeries(firing);

  const leadSeconds = delaySeconds(task) + sparePoints * model.everySeconds;
  return seriesSteps(model, (field) => `${stepOf(field)} for ${leadSeconds}s, ${incidentStep(field, incident)}`);
}

/** A rule that fits the form needs no search. Null for any other task. */
function incidentFromForm(task: CompiledTask): Omit<TaskIncident, 'task' | 'name'> | null {
  const rule = ruleOf(task.script, freshRule);
  const series = rule && madeUpIncident(rule);
  if (rule === null || series === null) return null;

  const everySeconds = 1;
  const end = { text: series.end.text, seconds: calmSeconds([task], everySeconds) };
  return { place: { db: rule.db, rp: rule.rp }, raise: series.raise.text, end };
}

/** The model's normal values, for long enough that every task which reads them sends its OK. */
function recoverySeries(task: CompiledTask, model: RealSeries, tasks: readonly ListedTask[]): TaskIncident['end'] {
  const enabled = tasks.filter(({ status }) => status === 'enabled').flatMap(compiled);
  const readers = enabled.filter((other) => readBy(other).some((read) => isRead(read, model)));
  return { text: seriesSteps(model), seconds: calmSeconds([task, ...readers], model.everySeconds) };
}

/** Plays the script on each model series, and looks for a change that fires its highest level. */
function findFiringChange(
  { id, script, dbrps, vars }: CompiledTask,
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

/** Takes the first model whose normal values are OK, and also end the alert. Each player runs one alert node. */
function searchModels(players: readonly Player[], models: readonly RealSeries[]): Result<FiringChange, string> {
  for (const model of models) {
    if (!arrivesAsOk(players, model)) continue;

    const found = searchChanges(players, model);
    if (!found.ok || players.every((player) => recovers(player, found.value))) return found;
  }
  return err(noCalmModelRefusal);
}

/** With a reset expression, values that fire nothing may still keep an alert open. */
function recovers(player: Player, { model, incident }: FiringChange): boolean {
  const { infoReset, warnReset, critReset, hasNoRecoveries } = player.path.alert;
  if ((infoReset ?? warnReset ?? critReset) === undefined || hasNoRecoveries) return true;
  return !player.play([model], incident, { after: 1 }).isOpen;
}

function searchChanges(players: readonly Player[], model: RealSeries): Result<FiringChange, string> {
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
  const isSilence = changes.length === 0;
  if (isSilence) return 'gap';

  const change = changes.find(({ name }) => name === field.name);
  return stepOf(change === undefined ? field : { ...field, perSecond: 0, ...change });
}

const noCalmModelRefusal =
  'it has found no data that reaches the alert and leaves it at OK. Write points of your own, under Add data in Data';

const sharedGroupRefusal =
  'simulated points would share one alert with your real ones, which would end it at once. Give it one alert for each value of a tag';

const hasDeadman = ({ definition }: CompiledTask): boolean =>
  definition.nodes.some((node) => node instanceof StatsNode);

/** How long a change takes to get through a task's windows and queries. */
function delaySeconds({ definition }: CompiledTask): number {
  return Math.ceil(definition.nodes.reduce((sum, node) => sum + nodeDelaySeconds(node), 0));
}

/** Long enough for every reader's OK. Undefined if a deadman would page for a series that stops. */
function calmSeconds(readers: readonly CompiledTask[], everySeconds: number): number | undefined {
  if (readers.some(hasDeadman)) return undefined;
  return Math.max(...readers.map(delaySeconds)) + sparePoints * everySeconds;
}
