/**
 * Runs all tasks and handlers of a project on a standalone member with a virtual clock. Handlers render their requests,
 * and nothing is sent. A project's tests and its backtests use this.
 */
import type { AlertEvent, HandlerSpec, PrepareHandler } from '../../../../member/alerts/model/event.ts';
import type { AttemptFailure, HandlerPort } from '../../../../member/alerts/model/handler-port.ts';
import type { Publication } from '../../../../member/alerts/model/publication.ts';
import { ok } from '../../../../member/base/errors/result.ts';
import { perMemberKinds, isScriptTopic } from '../../../../member/base/rules/script-topic.ts';
import { localZone, type TimeZone } from '../../../../member/base/time/time-zone.ts';
import { assumedEnvironment } from '../../../../member/handlers/assumed-services.ts';
import type { HandlerEnvironment } from '../../../../member/handlers/environment.ts';
import { prepareForCore, Preparation } from '../../../../member/handlers/handlers.ts';
import type { Delivery } from '../../../../member/handlers/handler-kind.ts';
import { compileMatch } from '../../../../member/handlers/match.ts';
import type { WriteBody } from '../../../../member/influx/block.ts';
import type { QueriedBatch } from '../../../../member/influx/queried-batch.ts';
import type { Dbrp } from '../../../../member/pipeline/task-types.ts';
import { ScheduledQueryNode } from '../../../../member/pipeline/nodes/query/scheduled-query.ts';
import type { EffectPorts } from '../../../../member/pipeline/environment.ts';
import { effectPorts } from '../../preview/effects.ts';
import type { RunWatch } from '../../../../member/pipeline/engine/machine.ts';
import { besideAlerts } from '../../../../member/pipeline/graph/alert-feeders.ts';
import type { RunnableProject, RunnableTask } from '../project/runnable-project.ts';
import type { NodeCounts, NodeProblem } from '../../script-tests/node-doubts.ts';
import { createAlertPort } from '../../../../member/daemon/compose/alert-port.ts';
import { LoneMember } from '../../../../member/daemon/compose/virtual/lone-member.ts';
import { VirtualTasks } from '../../../../member/daemon/compose/virtual/virtual-tasks.ts';

export interface Sent {
  /** See `nameOfHandler`. */
  readonly handler: string;
  readonly atMs: number;
  readonly event: AlertEvent;
  readonly delivery: Delivery;
}

/** A task with a node that has failed for every point. */
export interface FailingTask extends NodeProblem {
  readonly task: RunnableTask;
}

export interface RunWitness {
  /** How much history the member keeps, if less than usual. Its store is in memory. */
  readonly historyBytes?: number;
  readonly onSent: (sent: Sent) => void;
  /** Called for each event of an alert node, unless it is inhibited. */
  readonly onPublished?: (publication: Publication) => void;
  readonly watchOf?: (task: string) => RunWatch | undefined;
}

/** `topic/id`, or `main:TASK/KIND` for a handler in a script, whose own name changes with every edit. */
export function nameOfHandler({ topic, id, kind }: Pick<HandlerSpec, 'topic' | 'id' | 'kind'>): string {
  const [, task] = /^(main:.+):alert\d+$/.exec(topic) ?? [];
  return task !== undefined && id.startsWith(`${kind}-`) ? `${task}/${kind}` : `${topic}/${id}`;
}

export class ProjectRun {
  readonly lone: LoneMember;
  readonly #project: RunnableProject;
  readonly #witness: RunWitness;
  readonly #tasks: VirtualTasks;
  readonly #zone: TimeZone;
  readonly #preparations = new WeakMap<HandlerSpec, Preparation>();
  /** The first failure of each task and handler. */
  readonly #failures = new Map<string, string>();

  private constructor(project: RunnableProject, startMs: number, witness: RunWitness, zone: TimeZone) {
    this.#zone = zone;
    this.#project = project;
    this.#witness = witness;
    const prepare: PrepareHandler = (spec) => {
      const runtime = { nowMs: () => process.wallMs(), wallNs: () => this.#tasks.wallNs(), zone: this.#zone };
      return prepareForCore(
        () => this.#environmentOf(spec),
        (text) => compileMatch(text, runtime),
      )(spec);
    };
    const handlers: HandlerPort = {
      attempt: (spec, event, done) => {
        const failure = this.#attempt(spec, event);
        process.later(0, () => done({ failure, durationMs: 0 }));
      },
    };
    const { historyBytes } = witness;
    this.lone = new LoneMember(startMs, prepare, handlers, historyBytes === undefined ? {} : { historyBytes });
    const { member, process } = this.lone;
    const port = createAlertPort(member, prepare, () => []);
    this.#tasks = new VirtualTasks({
      member,
      process,
      hostname: 'localhost',
      zone: this.#zone,
      sharesHandler: (kind) => project.sharesHandlers !== false && !perMemberKinds.includes(kind),
      alerts: {
        ...port,
        publish(publication) {
          // The task's own topic gets the same events.
          if (!isScriptTopic(publication.topic)) witness.onPublished?.(publication);
          return port.publish(publication);
        },
      },
      onFailure: ({ task, error }) => this.#fail(`the task ${task} stopped`, error),
    });
  }

  /** @throws if a member would refuse a handler, or a task can't start. */
  static async start(
    project: RunnableProject,
    startMs: number,
    witness: RunWitness,
    zone = localZone(),
  ): Promise<ProjectRun> {
    const run = new ProjectRun(project, startMs, witness, zone);
    const { lone } = run;
    await lone.finish(lone.member.settled);
    for (const spec of project.handlers) {
      const made = await lone.finish(lone.member.handlers.create(spec));
      if (!made.ok) throw new Error(`the handler ${nameOfHandler(spec)}: ${made.error.message}`);
    }
    for (const { silence, author } of project.silences) {
      const made = await lone.finish(lone.member.silences.add(silence, { login: '', author }));
      if (!made.ok) throw new Error(made.error.message);
    }
    lone.at(startMs, () => {
      for (const task of project.tasks) {
        const watch = witness.watchOf?.(task.id);
        const started = run.#tasks.start({ ...task, watch }, task.definition, run.#effectsOf(task));
        if (!started.ok) throw new Error(`the task ${task.id} can't start: ${started.error}`);
      }
    });
    return run;
  }

  /** The points arrive at this time. */
  write(atMs: number, place: Dbrp, body: WriteBody): void {
    this.lone.advanceTo(atMs);
    this.#tasks.write(place, body);
  }

  /** Gives a batch task an answer at the time at which it would have asked for it. `stopMs` ends the queried period. */
  answer({ id, definition }: RunnableTask, query: number, stopMs: number, batch: QueriedBatch): number {
    const node = definition.nodes.filter((one) => one instanceof ScheduledQueryNode)[query];
    const atMs = stopMs + Number((node?.offsetNs ?? 0n) / 1_000_000n);
    this.lone.at(atMs, () => {
      this.#tasks.runner.deliverBatch(id, query, batch);
      this.#tasks.settle();
    });
    return atMs;
  }

  /** The tasks that have stopped or fail for every point, and the handlers that could not render a request. */
  failures(): readonly string[] {
    return [...this.breakdowns(), ...this.failingTasks().map(({ text }) => text)];
  }

  /** The tasks that have stopped, and the handlers that could not render a request. */
  breakdowns(): readonly string[] {
    return Array.from(this.#failures, ([what, error]) => `${what}: ${error}`);
  }

  failingTasks(): readonly FailingTask[] {
    return this.#project.tasks.flatMap((task) => {
      const node = this.#tasks.runner.failingNode(task.id);
      if (node === undefined) return [];
      const { name, error, missing } = node;
      return [{ task, missing, text: `in the task ${task.id}, ${name} failed for every point: ${error}` }];
    });
  }

  nodeCounts(tasks: readonly RunnableTask[]): readonly NodeCounts[] {
    return tasks.flatMap(({ id, definition }) => {
      const beside = besideAlerts(definition.nodes);
      return (this.#tasks.runner.stats(id)?.nodes ?? []).map(({ name, kind, values, lastError }) => {
        const { collected = 0, emitted = 0, errors = 0 } = values;
        const isQuiet = definition.nodes.some((node) => node.name === name && node.isQuiet);
        const error = isQuiet || lastError === undefined ? null : `${lastError.message}: ${lastError.error}`;
        return {
          name: `${name} of the task ${id}`,
          kind,
          isBesideAlerts: beside.has(name),
          collected,
          emitted,
          errors,
          lastError: error,
          missing: lastError?.missing,
        };
      });
    });
  }

  /** Only the handlers go on from here. */
  pauseTasks(): void {
    this.#tasks.pause();
  }

  #fail(what: string, error: string): void {
    if (!this.#failures.has(what)) this.#failures.set(what, error);
  }

  #environmentOf(spec: HandlerSpec): HandlerEnvironment {
    return assumedEnvironment(spec, this.#zone);
  }

  #attempt(spec: HandlerSpec, event: AlertEvent): AttemptFailure | null {
    const preparation = this.#preparations.get(spec) ?? new Preparation(this.#environmentOf(spec));
    this.#preparations.set(spec, preparation);
    const delivery = preparation.deliveryOf(spec, event);
    const handler = nameOfHandler(spec);
    if (!delivery.ok) {
      this.#fail(`the handler ${handler} can't send`, delivery.error);
      return { kind: 'sender-refused', message: delivery.error };
    }
    if (delivery.value === null) return null;

    // A script topic's name doesn't say which node has sent the event, but that of the handler's own topic does.
    const sent = { handler, event: { ...event, topic: spec.topic }, delivery: delivery.value };
    this.#witness.onSent({ ...sent, atMs: this.lone.process.wallMs() });
    return null;
  }

  /** Requests to other services succeed. Only `kapacitorLoopback` has an effect. */
  #effectsOf({ id, sideload }: RunnableTask): EffectPorts {
    const soon = (run: () => void): void => this.lone.process.later(0, run);
    const unwatched = { sent: () => undefined, wrote: () => undefined, log: () => undefined };
    const write: EffectPorts['loopback']['write'] = (body) => {
      const { database: db = '', retentionPolicy: rp = '' } = body.blocks[0] ?? {};
      soon(() => this.#tasks.write({ db, rp }, body));
      return ok(undefined);
    };
    const effects = effectPorts('', unwatched, (answer) => soon(() => this.#tasks.runInTask(id, answer)), sideload);
    return { ...effects, loopback: { write } };
  }
}
