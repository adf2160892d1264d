/**
 * Finds data that makes any task fire. It takes a real series, changes a field to a value around the script's own
 * constants, and runs the script on that. So its points are whole, and other rules find their fields. No side effects.
 */
import { samplePlace } from '../../../electron/contract/lab-series.ts';
import { hosts } from '../../../electron/contract/sample-data.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { seriesToLines } from '../../../member/base/series/series-points.ts';
import { definePipeline } from '../../../member/pipeline/define.ts';
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import { ScheduledQueryNode } from '../../../member/pipeline/nodes/query/scheduled-query.ts';
import { ShiftNode } from '../../../member/pipeline/nodes/shift.ts';
import { StatsNode } from '../../../member/pipeline/nodes/stats.ts';
import { WindowNode } from '../../../member/pipeline/nodes/window.ts';
import { firedEvents } from '../../../member/authoring/preview/fired-events.ts';
import { preview } from '../../../member/authoring/preview/preview.ts';
import { isRead, readBy, type PlacedTask, type ReadData } from '../../../member/pipeline/task-data.ts';
import { namesField } from '../../../member/authoring/backtest/stream-query.ts';
import type { Dbrp, ListedTask } from '../api/tasks.ts';
import { varsOf } from '../tickscript/script-vars.ts';
import { assumedSeries, madeUp } from './assumed-series.ts';
import { madeUpIncident } from './made-up-series.ts';
import { seriesText, stepOf, type RealField, type RealSeries } from './real-series.ts';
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
type Steps = (field: RealField) => string;

/** These keep a search short, because it runs on the page. */
const [mostSeries, mostChanges, mostPoints] = [12, 60, 150];

function compiled(task: ListedTask): readonly Compiled[] {
  const defined = definePipeline(task.script, { vars: varsOf(task.vars) });
  return defined.ok ? [{ ...task, definition: defined.value }] : [];
}

/** The names of the measurements that a task reads. Undefined if it doesn't name them all. */
export function measurementsOf(task: ListedTask): readonly string[] | undefined {
  const names = [
    ...new Set(
      compiled(task)
        .flatMap(readBy)
        .map(({ name }) => name),
    ),
  ];
  return names.length === 0 || names.includes('') ? undefined : names;
}

/** The error says why the lab can't make the task fire. */
export function incidentFor(
  listed: ListedTask,
  { tasks, series, isFollowing }: Surroundings,
): Result<TaskIncident, string> {
  const [task] = compiled(listed);
  if (task === undefined) return err('its script does not compile here');
  if (!task.definition.nodes.some(({ kind }) => kind === 'alert')) return err('its script has no alert node');
  const [reads, named] = [
    readBy(task),
    { task: task.id, name: `raise-${task.id}`.replaceAll(/[^\w.-]+/g, '_').slice(0, 100) },
  ];
  const own = series.filter((one) => reads.some((read) => isRead(read, one)));
  const rule = own.length === 0 ? ruleOf(task.script, freshRule) : null;
  const made = rule && madeUpIncident(rule);
  if (rule && made) {
    const end = { text: made.end.text, seconds: calmSeconds([task], 1) };
    return ok({ ...named, place: { db: rule.db, rp: rule.rp }, raise: made.raise.text, end });
  }
  const models = own.length === 0 ? assumedModels(task, reads) : ok(modelsOf(task, own, isFollowing));
  if (!models.ok) return models;
  if (models.value.length === 0) return err(sharedGroup);
  const model = models.value.slice(0, mostSeries).find((one) => run(task, one, stepOf) === 'OK');
  if (model === undefined) return err('no made-up point gets through to its alert at the level OK');
  const replaces = own.includes(model);
  const bad = worstOf(task, model, [...(replaces || hasDeadman(task) ? [() => 'gap'] : []), ...changesOf(task, model)]);
  if (bad === undefined) {
    const isShared = !replaces && own.length > 0 && !isGrouped(task);
    return err(isShared ? sharedGroup : 'none of the values that the lab has tried reaches its condition');
  }
  const readers = (): readonly Compiled[] =>
    tasks
      .filter(({ status }) => status === 'enabled')
      .flatMap(compiled)
      .filter((one) => readBy(one).some((read) => isRead(read, model)));
  const end = replaces
    ? null
    : { text: seriesText(model), seconds: calmSeconds([task, ...readers()], model.everySeconds) };
  // A deadman, or a rule on a change, must first see the new series as it normally is.
  const needsLead = !replaces && (hasDeadman(task) || [undefined, 'OK'].includes(run(task, model, bad, 0)));
  const lead = delaySeconds(task) + 3 * model.everySeconds;
  const raise = seriesText(model, needsLead ? (field) => `${stepOf(field)} for ${lead}s, ${bad(field)}` : bad);
  return ok({ ...named, place: { db: model.db, rp: model.rp }, raise, end });
}

const sharedGroup =
  'made-up points would share one alert with your real ones, which would end it at once. Give it one alert for each value of a tag';

const hasDeadman = ({ definition }: Compiled): boolean => definition.nodes.some((node) => node instanceof StatsNode);
const isGrouped = ({ definition }: Compiled): boolean =>
  definition.nodes.some((node) => 'dimensions' in node && Array.isArray(node.dimensions) && node.dimensions.length > 0);

/** Before the first real point, only the script says what its points look like. */
function assumedModels(task: Compiled, reads: readonly ReadData[]): Result<readonly RealSeries[], string> {
  const [first] = reads;
  if (first === undefined) return err('it reads none of its databases, or only with Flux');
  if (first.name === '') return err('it names no measurement, and none of its data has arrived');
  if (reads.some((read) => !isRead(read, first))) return err('it reads several measurements, and none has arrived');
  const { low, high, above } = limitsOf(task);
  return ok(assumedSeries(task.definition.nodes, first, [...new Set([low / 2 || 1, above, (low + high) / 2, 0])]));
}

/** The numbers in a script's lambdas. */
function limitsOf({ definition: { nodes } }: Compiled) {
  const parts = nodes.flatMap(lambdasOf).flatMap((lambda) => partsOf(lambda));
  const limits = parts.flatMap((part) => (part.kind === 'int' || part.kind === 'float' ? [Number(part.value)] : []));
  const [low, high] = limits.length === 0 ? [0, 0] : [Math.min(...limits), Math.max(...limits)];
  const above = high >= 50 && high < 100 ? (high + 100) / 2 : high + Math.max(1, high / 2);
  return { parts, limits, low, high, above };
}

const isSample = ({ db, tags }: RealSeries): boolean => db === samplePlace.db && hosts.includes(tags['host'] ?? '');

/** The series to start from. Those whose tags the script names come first, because they are likely to pass its filter. */
function modelsOf({ script, vars }: Compiled, own: readonly RealSeries[], isFollowing: boolean): readonly RealSeries[] {
  const text = script + JSON.stringify(vars);
  const isNamed = (value: string): boolean => text.includes(`'${value}'`) || text.includes(`:"${value}"`);
  const ranked = own
    .map((one) => ({ one, count: Object.values(one.tags).filter(isNamed).length }))
    .sort((a, b) => b.count - a.count)
    .map(({ one }) => one);
  const replaceable = ranked.filter((one) => isFollowing && !isSample(one));
  if (replaceable.length > 0) return replaceable;
  return ranked.slice(0, mostSeries).flatMap((one) => {
    const free = Object.keys(one.tags).filter((tag) => !isNamed(one.tags[tag] ?? ''));
    const choices = free.length === 0 ? [] : [free, ...free.map((tag) => [tag])];
    return choices.map((tags) => ({
      ...one,
      tags: { ...one.tags, ...Object.fromEntries(tags.map((tag) => [tag, madeUp])) },
    }));
  });
}

/** The likeliest come first: one field just beyond the highest limit. */
function changesOf(task: Compiled, { fields }: RealSeries): readonly Steps[] {
  const { nodes } = task.definition;
  const { parts, limits, low, above } = limitsOf(task);
  const numbers = [...new Set([above, low / 2, 0, ...limits.slice(0, 4), -above, above * 1e3, 1e13])];
  const texts = [...parts.flatMap((part) => (part.kind === 'string' ? [part.value] : [])).reverse(), madeUp];
  const variantsOf = (field: RealField): readonly RealField[] => {
    if (field.type === 'bool') return [{ ...field, value: field.value !== true }];
    if (field.type === 'string') return texts.map((value) => ({ ...field, value }));
    const steady = numbers.map((value) => ({ ...field, value, perSecond: 0 }));
    const rising = [above, above * 1e3, 1e10].map((perSecond) => ({ ...field, perSecond }));
    return field.perSecond > 0 ? [...rising, ...steady] : [...steady, ...rising];
  };
  const read = fields.filter(({ name }) => namesField(nodes, name));
  const choices = [...read.map((field) => [field]), ...(read.length > 1 ? [read] : [])];
  const rounds = Math.max(0, ...read.map((field) => variantsOf(field).length));
  return Array.from({ length: rounds }, (_, round) =>
    choices.map(
      (changed): Steps =>
        (field) =>
          stepOf((changed.includes(field) ? variantsOf(field)[round] : undefined) ?? field),
    ),
  ).flat();
}

function worstOf(task: Compiled, model: RealSeries, changes: readonly Steps[]): Steps | undefined {
  let milder: Steps | undefined;
  for (const change of changes.slice(0, mostChanges)) {
    const level = run(task, model, change);
    if (level === 'CRITICAL') return change;
    if (level !== 'OK' && level !== undefined) milder ??= change;
  }
  return milder;
}

/** How long a change takes to get through a task's windows and queries. */
function delaySeconds({ definition }: Compiled): number {
  const spans = definition.nodes.map((node) => {
    if (node instanceof ScheduledQueryNode) return node.periodNs + node.everyNs + node.offsetNs;
    if (node instanceof ShiftNode) return node.shiftNs > 0n ? node.shiftNs : -node.shiftNs;
    return node instanceof WindowNode
      ? node.periodNs + node.everyNs
      : node instanceof StatsNode
        ? 2n * node.intervalNs
        : 0n;
  });
  return Math.ceil(Number(spans.reduce((sum, ns) => sum + ns, 0n)) / 1e9);
}

/** Long enough for every reader's OK. Undefined if a deadman would page for a series that stops. */
function calmSeconds(readers: readonly Compiled[], everySeconds: number): number | undefined {
  if (readers.some(hasDeadman)) return undefined;
  return Math.max(...readers.map(delaySeconds)) + 3 * everySeconds;
}

/**
 * Plays the series as it is, unless `lead` is 0, and then with the change.
 * Returns the level at the end. A rule on a change recovers by
 * itself, so a level that has passed counts as a milder one. Undefined if no point reaches an alert of its own.
 */
function run(task: Compiled, model: RealSeries, change: Steps, lead?: 0): string | undefined {
  const calm = delaySeconds(task) + Math.max(120, 5 * model.everySeconds);
  const waits = task.definition.nodes.some(({ kind }) => kind.startsWith('state_'));
  const bad = calm + (waits ? 3_600 : 0);
  const everySeconds = Math.max(model.everySeconds, Math.floor(calm / mostPoints));
  const lines = seriesToLines(
    seriesText(
      { ...model, everySeconds },
      (field) => `${lead === 0 ? '' : `${stepOf(field)} for ${calm}s, `}${change(field)} for ${bad}s`,
    ),
  );
  if (!lines.ok) return undefined;
  const isSilent = model.fields.every((field) => change(field) === 'gap');
  const input = {
    script: task.script,
    type: null,
    dbrps: task.dbrps,
    vars: varsOf(task.vars),
    wallNs: 0n,
    ending: 'open',
  } as const;
  const data = {
    writes: [{ place: model, points: lines.value }],
    restNs: isSilent ? BigInt(bad) * 1_000_000_000n : 0n,
  };
  const outcome = preview({ ...input, ...data, limits: { pointsPerNode: 0 } }, () => 0);
  if (
    outcome.kind === 'refused' ||
    !outcome.nodes.some(({ kind, stats }) => kind === 'alert' && (stats['collected'] ?? 0) > 0)
  )
    return undefined;
  const last = firedEvents(outcome).at(-1);
  if (last === undefined) return 'OK';
  // In a group that it shares with real series, their points would end the alert again and again.
  if (Object.values(model.tags).includes(madeUp) && !last.group.includes(madeUp)) return undefined;
  return last.level === 'OK' ? 'INFO' : last.level;
}
