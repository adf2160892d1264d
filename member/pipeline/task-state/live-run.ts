/**
 * Gives a running task what a preview or a replay doesn't have: saved state (`RunMemory`), a warm-up (`WarmUp`), copies
 * from other members (`RunCopy`), and the connection of its alerts to the member (`LiveTask`).
 *
 * `start.ts` calls, in this order: the constructor, `attach`, and at the end `beginStop`, `carryOverState` and `close`.
 */
import type { Dbrp, TaskType } from '../task-types.ts';
import type { GroupTable } from '../engine/groups.ts';
import type { Machine } from '../engine/machine.ts';
import type { PipelineEnvironment } from '../environment.ts';
import type { PipelineNode } from '../graph/node.ts';
import type { Lookback } from '../engine/warm-up-progress.ts';
import { readParameters, type Parameters } from '../graph/parameters.ts';
import { ancestorsOf } from '../graph/walk.ts';
import type { LiveTask } from '../ports/live-task.ts';
import { AlertMachine } from '../nodes/alert/alert-machine.ts';
import { inlineTopicOf } from '../nodes/alert/definition/node-topics.ts';
import { InfluxdbOutMachine, InfluxdbOutNode } from '../nodes/influxdb-out/influxdb-out.ts';
import { JoinNode } from '../nodes/join/join.ts';
import { JoinMachine } from '../nodes/join/join-machine.ts';
import { QueryMachine } from '../nodes/query/query-machine.ts';
import { scheduleKey } from '../nodes/query/saved-schedule.ts';
import { StatsMachine } from '../nodes/stats.ts';
import { chooseCopiedNodes } from './copy/copied-nodes.ts';
import type { StateAges } from './copy/copied-run.ts';
import { RunCopy } from './copy/run-copy.ts';
import { takeOverState, nodesToCarryOver, type CarriedOverState } from './carried-over-state.ts';
import { RunMemory } from './run-memory.ts';
import { WarmUp } from './warm-up.ts';

export interface LiveRunOptions {
  /** The member's side of the task. */
  readonly live: LiveTask;
  readonly environment: PipelineEnvironment;
  readonly type: TaskType;
  readonly dbrps: readonly Dbrp[];
  readonly groups: GroupTable;
  /** See `RunOptions`. */
  readonly edition: string;
  /** What the task's last run has left, if the task was edited since. */
  readonly carriedOver: CarriedOverState | undefined;
  /** Parents come before their children. */
  readonly machines: ReadonlyMap<PipelineNode, Machine>;
}

export class LiveRun {
  readonly memory: RunMemory;
  readonly warmUp: WarmUp;
  private readonly options: Omit<LiveRunOptions, 'carriedOver'>;
  /** The alert nodes, and the nodes that they depend on. */
  private readonly alerting: readonly PipelineNode[];
  /** The joins that hold one side back, as for a comparison with yesterday. */
  private readonly shiftedJoins: readonly JoinMachine[];
  /** How many points each node below a join with `fill` had got when the run began to stop. */
  private readonly receivedBeforeStop = new Map<Machine, number>();
  /** Undefined if no node has state that can be copied. */
  private readonly copy: RunCopy | undefined;

  // Each of these undoes a part of `attach`. It is undefined before that call, and if the run has no such part.

  private detachCopy: (() => void) | undefined;
  private detach: (() => void) | undefined;
  private detachWriters: (() => void) | undefined;

  /** Call this before the machines start. */
  constructor({ carriedOver, ...options }: LiveRunOptions) {
    this.options = options;

    const { live, environment, machines, groups, dbrps } = options;
    const { clock } = environment;
    // The alerts, and the nodes that they depend on, warm up and are compared with the last run.
    const alerts = [...machines.keys()].filter(({ remembers }) => remembers === 'level');
    const feeding = ancestorsOf(alerts, ({ feeders }) => feeders);
    const nodes = [...machines.keys()].filter((node) => node.remembers === 'level' || feeding.has(node));
    const parameters = new Map(nodes.map((node) => [node, readParameters(node.parameters())]));
    const parametersOf = (node: PipelineNode): Parameters => parameters.get(node) ?? readParameters(node.parameters());

    this.alerting = nodes;

    // A node that writes windows to InfluxDB must know which of them lack data, so it takes part in the warm-up too.
    const writers = [...machines.keys()].filter((node) => node instanceof InfluxdbOutNode && node.writesWindows);
    const writing = new Set([...writers, ...ancestorsOf(writers)]);
    const shifted = [...machines.keys()].filter((node) => node instanceof JoinNode && node.leadSeconds > 0);

    this.shiftedJoins = shifted.map((node) => machines.get(node)).filter((machine) => machine instanceof JoinMachine);

    // These only remember that they have run before.
    const onlyRecorded = new Set([...writers, ...shifted]);
    const remembering = [...machines.keys()].filter((node) =>
      node.remembers === undefined ? onlyRecorded.has(node) : node.remembers === 'state' || parameters.has(node),
    );

    const port = live.run.memory;
    const scheduleKeys = new Set(this.queries().map(({ context }) => scheduleKey(context.name)));
    this.memory = new RunMemory(remembering, { port, clock, groups, dbrps, parametersOf, scheduleKeys });
    this.reportDamage();

    // A lambda with state, such as `sigma()`, depends on all earlier points.
    const lookbackOf = (node: PipelineNode): Lookback | undefined => {
      if (!parameters.has(node) && node.kind !== 'window') return undefined;
      return parametersOf(node).isStateful ? { points: Number.POSITIVE_INFINITY } : node.lookback;
    };

    const warming = [...machines.keys()].filter((node) => parameters.has(node) || writing.has(node));
    const holesByJoin = new Map(this.shiftedJoins.map(({ context, holes }) => [context.name, holes]));
    this.warmUp = new WarmUp(warming, lookbackOf, holesByJoin, clock.monotonicMs());

    for (const [node, { context, inputs }] of machines) {
      context.memory = this.memory.ofNode.get(node);
      context.warmUp = this.warmUp.ofNode.get(node);
      for (const edge of inputs) edge.progress = context.warmUp?.progress;
    }

    // The time for which the task didn't run is a hole in what a shifted join holds back.
    if (!this.memory.isFirstRun) for (const join of this.shiftedJoins) join.noteGap(this.wallSeconds());

    const hasCarriedOverState = carriedOver !== undefined && takeOverState(carriedOver, machines, dbrps);
    this.copy = this.createCopy(hasCarriedOverState ? carriedOver.copy?.ages : undefined);
    if (carriedOver?.copy !== undefined) this.copy?.takeOverGates(carriedOver.copy);

    // The topic of a script's own handlers is named after its node, so it must follow if an edit has renumbered that.
    const renamed = [...this.memory.renamed].filter(([name]) => name.startsWith('alert'));
    const topicOf = (name: string): string => inlineTopicOf(environment, name);
    if (renamed.length > 0)
      live.run.renameInlineTopics(new Map(renamed.map(([from, to]) => [topicOf(from), topicOf(to)])));
  }

  private queries(): readonly QueryMachine[] {
    return [...this.options.machines.values()].filter((machine) => machine instanceof QueryMachine);
  }

  private reportDamage(): void {
    const { environment, machines } = this.options;

    for (const [node, { damagedPages }] of this.memory.ofNode) {
      if (damagedPages === 0) continue;

      const message = 'dropped damaged pages of saved state; their groups begin anew';
      const fields = [['pages', String(damagedPages)]] as const;
      environment.log({ level: 'error', message, node: machines.get(node)?.context.name ?? '', fields });
    }
  }

  /** Undefined if no node has state that can be copied. */
  private createCopy(carriedOverAges: StateAges | undefined): RunCopy | undefined {
    const { machines, type, dbrps, groups, environment } = this.options;
    const nodes = chooseCopiedNodes(machines, type, dbrps);
    if (nodes.length === 0) return undefined;

    const parts = { nodes, machines: [...machines.values()], groups, warmUp: this.warmUp, clock: environment.clock };
    return new RunCopy({ ...parts, isFirstRun: this.memory.isFirstRun, carriedOverAges });
  }

  /** Call this once the machines have started. */
  attach(): void {
    const { live, environment, type, dbrps, machines } = this.options;
    const sources = type === 'stream' ? dbrps : [];
    const noteGap = (): void => this.noteGap();

    this.detachCopy = this.copy && live.run.attachCopy(this.copy, sources);

    const writers = [...machines.values()]
      .filter((machine) => machine instanceof InfluxdbOutMachine)
      .filter(({ context }) => context.warmUp !== undefined);

    if (writers.length > 0) this.detachWriters = live.run.attachWriters({ sources, writers, noteGap });

    const alerts = [...machines.values()].filter((machine) => machine instanceof AlertMachine);
    if (alerts.length === 0) return;

    const isResumed = alerts.some(({ context }) => context.memory?.lastRun === 'same');
    this.detach = live.run.attach({
      sources,
      alerts: alerts.map((machine) => machine.attachment()),
      deadmen: [...machines.values()].flatMap(
        (machine) => (machine instanceof StatsMachine && machine.attachment()) || [],
      ),
      noteGap,
      isWarmingUp: () => this.warmUp.filledAtMs(environment.clock.monotonicMs(), isResumed, this.alerting) !== null,
      warmInMs: () => this.warmInMs(isResumed),
    });
  }

  /** Call this before the numbers are given to other groups. */
  forget(groups: readonly number[]): void {
    this.warmUp.forget(groups);
    this.copy?.forget(groups);
  }

  /** The member has missed some of the task's input. */
  private noteGap(): void {
    this.copy?.noteGap();
    this.warmUp.restart(this.options.environment.clock.monotonicMs());
    for (const join of this.shiftedJoins) join.noteGap(this.wallSeconds());
  }

  /** How long it takes at most until the alerts are warm. `isResumed` says that they have run here before, unedited. */
  private warmInMs(isResumed: boolean): number {
    const { warmUp, alerting } = this;
    const nowMs = this.options.environment.clock.monotonicMs();
    let longestMs = (warmUp.filledAtMs(nowMs, isResumed || warmUp.isLate, alerting) ?? nowMs) - nowMs;

    for (const { missedAt, leadSeconds, context } of this.shiftedJoins) {
      if (!alerting.some(({ name }) => name === context.name)) continue;
      const untilWholeMs = 1000 * (missedAt + leadSeconds - this.wallSeconds());
      longestMs = Math.max(longestMs, untilWholeMs + warmUp.periodsMs(alerting));
    }
    return longestMs;
  }

  private wallSeconds(): number {
    return Number(this.options.environment.clock.wallNs()) / 1e9;
  }

  /** Call this before the machines pass on what they have buffered. */
  beginStop(): void {
    const { machines } = this.options;
    const flushing = [...machines.keys()].filter((node) => node instanceof JoinNode && node.flushesHalves);
    const below = ancestorsOf(flushing, ({ children }) => children);

    for (const [node, machine] of machines) {
      if (machine instanceof JoinMachine) machine.isStopping = true;
      if (below.has(node)) this.receivedBeforeStop.set(machine, machine.pointCounts().received);
    }
  }

  /** Leaves the nodes' state for the next run. Call this when the run stops without an error. */
  carryOverState(): void {
    const { live, machines, dbrps, groups, edition } = this.options;
    // A join with `fill` flushes unpaired points when it stops. The state that has got them is of no use any more.
    const hasGotHalves = (machine: Machine): boolean =>
      machine.pointCounts().received > (this.receivedBeforeStop.get(machine) ?? Number.POSITIVE_INFINITY);

    const nodes = nodesToCarryOver(machines, dbrps, hasGotHalves);
    if (nodes.length === 0 && this.copy === undefined) return;

    const left: CarriedOverState = { edition, groups, wasFirstRun: this.memory.isFirstRun, copy: this.copy, nodes };
    live.run.carryOverState(left);
  }

  close(): void {
    this.detach?.();
    this.detachCopy?.();
    this.detachWriters?.();
    this.memory.close();
  }
}
