/**
 * Runs one script on past data, with the member's engine and a clock that follows the data. Nothing is sent. Only the
 * changes of level are kept, so memory does not grow with the number of points.
 */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { TimeZone } from '../../../member/base/time/time-zone.ts';
import type { WireValue } from '../../../member/base/values/wire-value.ts';
import { timeNs, type Block, type WriteBody } from '../../../member/influx/block.ts';
import { parseSelect } from '../../../member/influx/influxql/parse.ts';
import type { QueriedBatch } from '../../../member/influx/queried-batch.ts';
import { plainError } from '../../../member/pipeline/check/plain-error.ts';
import { definePipeline } from '../../../member/pipeline/define.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import type { Dbrp } from '../../../member/pipeline/task-types.ts';
import type { Rows } from '../../../member/pipeline/engine/rows.ts';
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import { queriedPlaces } from '../../../member/pipeline/nodes/query/queried-places.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import type { PipelineRun } from '../../../member/pipeline/run.ts';
import { jsonVars } from '../../../member/tasks/json-vars.ts';
import { Bounds } from '../preview/bounds.ts';
import { firedEvents } from '../preview/fired-events.ts';
import type { SideloadFolders } from '../preview/input.ts';
import type { PreviewAlert, PreviewShown } from '../preview/outcome.ts';
import { part, sameTimeEnd } from '../preview/sample.ts';
import { Watcher } from '../preview/watcher.ts';
import { PreviewWorld, type Observer } from '../preview/world.ts';
import { testLimits } from '../script-tests/run-test.ts';

export interface BacktestScript {
  readonly task: string;
  readonly script: string;
  readonly dbrps: readonly Dbrp[];
  readonly vars: Readonly<Record<string, unknown>>;
  readonly sideload?: SideloadFolders;
}

/** Hears of the points that a node passes on. */
export type RowsListener = (node: string, rows: Rows, selected: Int32Array, count: number) => void;

/** A compiled script, which can be started many times. */
export interface PreparedScript extends Pick<BacktestScript, 'task' | 'dbrps'> {
  readonly definition: PipelineDefinition;
  readonly sideload: SideloadFolders | undefined;
  readonly zone: TimeZone;
}

/** Only a run with one of these counts what its nodes pass on, because that costs time. */
interface RunOptions {
  readonly onRows?: RowsListener | undefined;
  readonly observers?: readonly Observer[];
  /** Limits a short run. It generates no code for its lambdas, so it also works on the app's page. */
  readonly bounds?: Bounds;
  /** Also keeps an event that is news only for its group, as when several groups share an ID. */
  readonly isPerGroup?: boolean;
}

const limits = { ...testLimits, timeMs: Infinity, work: Infinity, alerts: Infinity };
const sliceRows = 4_096;

export const noBounds = (): Bounds => new Bounds(limits, () => 0);

export class ScriptRun {
  readonly script: PreparedScript;
  readonly definition: PipelineDefinition;
  readonly dbrps: readonly Dbrp[];
  /** The number of events so far, including repeats of the same level. */
  events = 0;
  private readonly world: PreviewWorld;
  private readonly watcher: Watcher;
  private readonly run: PipelineRun;
  private readonly isTimed: boolean;
  private changes: PreviewAlert[] = [];
  /** By node and group. Only with `isPerGroup`. */
  private groupLevels: Map<string, PreviewAlert['level']> | undefined;

  private constructor(script: PreparedScript, world: PreviewWorld, watcher: Watcher, run: PipelineRun) {
    this.script = script;
    this.definition = script.definition;
    this.dbrps = script.dbrps;
    this.world = world;
    this.watcher = watcher;
    this.run = run;
    this.isTimed = script.definition.nodes.some(dependsOnArrival);
  }

  static start(
    script: BacktestScript,
    startNs: bigint,
    zone: TimeZone,
    onRows?: RowsListener,
  ): Result<ScriptRun, string> {
    const prepared = prepareScript(script, startNs, zone);
    return prepared.ok ? ScriptRun.startPrepared(prepared.value, startNs, { onRows }) : prepared;
  }

  static startPrepared(script: PreparedScript, startNs: bigint, options: RunOptions): Result<ScriptRun, string> {
    const { task, definition, dbrps, sideload, zone } = script;
    const { onRows, observers = [], bounds = noBounds() } = options;
    const isShort = options.bounds !== undefined;
    const isCounted = isShort || onRows !== undefined || observers.length > 0;

    const watcher = new Watcher(limits, bounds);
    const server = { hostname: 'localhost', clusterId: '', serverId: '' };
    const world = new PreviewWorld({
      taskId: task,
      server,
      startNs,
      zone,
      limits,
      bounds,
      watcher,
      observers: [],
      sideload,
    });

    const lambdaBackEnd = isShort ? 'closures' : 'generated';
    const environmentOf = (node: string) => ({ ...world.environmentOf(node), lambdaBackEnd }) as const;
    const run = definition.start(environmentOf(''), {
      dbrps,
      watch: {
        environmentOf,
        rows(of, rows, selected, count) {
          if (isCounted) watcher.rows(of, rows, selected, count);
          onRows?.(of.name, rows, selected, count);
          for (const observer of observers) observer.rows(of, rows, selected, count);
        },
        batch(of, batch) {
          if (isCounted) watcher.batch(of, batch);
          for (const observer of observers) observer.batch(of, batch);
        },
      },
    });
    if (!run.ok) return run;

    const started = new ScriptRun(script, world, watcher, run.value);
    if (options.isPerGroup === true) started.groupLevels = new Map();
    return ok(started);
  }

  /** Plays one piece of data. Each block is sorted by time. */
  write(blocks: readonly Block[]): void {
    for (const { atNs, body } of inTimeOrder(blocks, this.isTimed)) {
      this.advanceTo(atNs);
      this.run.write(body);
      this.settle();
    }
  }

  /** Its events are dated by when the query runs, because that is when they page. The data may be hours older. */
  collect(query: number, batch: QueriedBatch, stopNs: bigint): void {
    this.settle();
    this.run.collectBatch(query, batch);
    const node = this.definition.nodes.filter((one) => one instanceof QueryNode)[query];
    this.settle(stopNs + (node?.offsetNs ?? 0n));
  }

  advanceTo(wallNs: bigint): void {
    this.world.advanceTo(wallNs, this.run);
  }

  /** The changes of level since the last call. Fails if the task has stopped. */
  takeChanges(): Result<readonly PreviewAlert[], string> {
    this.settle();
    const { changes } = this;
    this.changes = [];
    const error = this.run.error();
    return error === null ? ok(changes) : err(`the task stopped: ${error}`);
  }

  shown(): Pick<PreviewShown, 'nodes' | 'taskError'> {
    const nodes = this.watcher.nodesOf(this.run.stats().nodes, this.definition.nodes);
    return { nodes, taskError: this.run.error() };
  }

  /** Describes the nodes that have failed for some points. */
  troubles(): readonly string[] {
    return this.shown()
      .nodes.filter(({ errors }) => errors > 0)
      .map(({ name, errors, cause }) => `${name} failed for ${errors} points: ${cause ?? 'reason unknown'}`);
  }

  private settle(atNs?: bigint): void {
    this.world.answerAll();
    if (this.world.alerts.length === 0) return;
    for (const event of firedEvents({ alerts: this.world.alerts.splice(0) })) {
      this.events++;
      // Without recoveries the topic never sees OK. An event that has lasted no time begins a new alert.
      const isNews = event.level !== event.previousLevel || (!event.recoverable && event.durationNs === 0n);
      if (this.noteGroupLevel(event) || isNews) this.changes.push({ ...event, timeNs: atNs ?? event.timeNs });
    }
  }

  /** Returns whether the group's level has changed. */
  private noteGroupLevel({ node, group, level }: PreviewAlert): boolean {
    if (this.groupLevels === undefined) return false;

    const key = `${node}\n${group}`;
    const before = this.groupLevels.get(key) ?? 'OK';
    this.groupLevels.set(key, level);
    return level !== before;
  }
}

/** Compiles a script, unless a backtest can't run it. */
export function prepareScript(
  { task, script, dbrps: given, vars: json, sideload }: BacktestScript,
  startNs: bigint,
  zone: TimeZone,
): Result<PreparedScript, string> {
  const vars = jsonVars(json as WireValue);
  if (!vars.ok) return vars;

  const defined = definePipeline(script, { vars: vars.value, wallNs: startNs, zone });
  if (!defined.ok)
    return err(`${defined.error.line === 0 ? '' : `line ${defined.error.line}: `}${plainError(defined.error.message)}`);

  const definition = defined.value;
  const refusal = backtestRefusal(definition);
  if (refusal !== undefined) return err(refusal);

  const dbrps = [definition.dbrps, given, queriedPlaces(definition.nodes)].find(({ length }) => length > 0);
  if (dbrps === undefined)
    return err('the script does not say which database it reads; add a line such as dbrp "telegraf"."autogen"');

  for (const node of definition.nodes) if (node instanceof AlertNode) prepareAlert(node);
  return ok({ task, definition, dbrps, sideload, zone });
}

/** Merges blocks that are each sorted by time. With `isTimed` or several blocks, each write has only one time. */
export function* inTimeOrder(
  blocks: readonly Block[],
  isTimed: boolean,
): Generator<{ readonly atNs: bigint; readonly body: WriteBody }> {
  const cursors = blocks.filter(({ length }) => length > 0).map((block) => ({ block, row: 0 }));
  const isStepped = isTimed || cursors.length > 1;
  const timeOf = ({ block, row }: (typeof cursors)[number]): bigint =>
    timeNs(block.seconds[row] ?? 0, block.nanos[row] ?? 0);
  for (let [next] = cursors; next !== undefined; [next] = cursors) {
    for (const cursor of cursors) if (cursor !== next && timeOf(cursor) < timeOf(next)) next = cursor;
    const { block, row } = next;
    const [atNs, limit] = [timeOf(next), Math.min(block.length, row + sliceRows)];
    next.row = isStepped ? sameTimeEnd(block, row, limit) : limit;
    const rowCount = next.row - row;
    yield { atNs, body: { blocks: [part(block, row, next.row)], runs: [0, rowCount], rowCount } };
    if (next.row === block.length) cursors.splice(cursors.indexOf(next), 1);
  }
}

/** Why a backtest can't run this script, or undefined. */
export function backtestRefusal({ nodes }: PipelineDefinition): string | undefined {
  if (nodes.some(writesInto)) return 'a backtest only reads, so its queries must not have INTO';
  return nodes.some(({ kind }) => kind === 'queryFlux')
    ? 'a backtest only reads, and a Flux script may write; record the task and replay it instead'
    : undefined;
}

export function prepareAlert(node: AlertNode): void {
  // The handlers of such a node are global ones, in a configuration that a backtest doesn't know.
  if (node.topic === '' && node.handlers.length === 0) node.topic = 'backtest';
  // Nobody reads the details, and the default ones take longer to render than all the rest.
  if (node.details === new AlertNode(node.graph, node.wants).details) node.details = '';
}

/** True if the node's result depends on when points arrive, or on how they are divided into writes. */
function dependsOnArrival(node: PipelineNode): boolean {
  if (node.parents.length > 1 || node.kind === 'stats' || node.kind === 'barrier') return true;
  if (node instanceof AlertNode && node.inhibits.length > 0) return true;
  return lambdasOf(node).some((lambda) => partsOf(lambda).some((each) => each.kind === 'call' && each.name === 'now'));
}

function writesInto(node: PipelineNode): boolean {
  const select = node instanceof QueryNode ? parseSelect(node.query) : undefined;
  return select?.ok === true && select.value.into !== undefined;
}
