/** The environment for a previewed task. Nothing is sent, every request succeeds, and the caller advances the clock. */
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import type { Level, Publication } from '../../../member/alerts/model/publication.ts';
import type { EventState } from '../../../member/alerts/model/register.ts';
import { Inhibitors } from '../../../member/alerts/publishing/inhibitors.ts';
import type { Millis } from '../../../member/base/time/deadline.ts';
import { seededRandom } from '../../../member/base/cores/random.ts';
import { ok } from '../../../member/base/errors/result.ts';
import type { TimeZone } from '../../../member/base/time/time-zone.ts';
import type { AlertPort, PipelineEnvironment, ServerInfo } from '../../../member/pipeline/environment.ts';
import type { UdfConnection } from '../../../member/pipeline/ports/udf-port.ts';
import type { PipelineRun } from '../../../member/pipeline/run.ts';
import type { RunWatch } from '../../../member/pipeline/engine/machine.ts';
import type { Bounds } from './bounds.ts';
import { effectPorts } from './effects.ts';
import type { PreviewLimits, SideloadFolders } from './input.ts';
import type { PreviewAlert } from './outcome.ts';
import type { Watcher } from './watcher.ts';

/** Hears of all that the nodes pass on. */
export type Observer = Pick<RunWatch, 'rows' | 'batch'>;

export interface WorldOptions {
  readonly taskId: string;
  readonly server: ServerInfo;
  /** The run's start time. */
  readonly startNs: bigint;
  readonly zone: TimeZone;
  readonly limits: PreviewLimits;
  readonly bounds: Bounds;
  readonly watcher: Watcher;
  readonly observers: readonly Observer[];
  readonly sideload: SideloadFolders | undefined;
}

/** A stand-in's connection, which never opens. */
const silentUdf: UdfConnection = { timeoutMs: 0, hasRoom: () => false, write() {}, end() {}, close() {} };

export class PreviewWorld implements RunWatch {
  readonly alerts: PreviewAlert[] = [];
  cutAlerts = 0;
  private nowMs: Millis = 0;
  private readonly options: WorldOptions;
  private readonly handlers = new Map<string, readonly HandlerSpec[]>();
  private readonly events = new Map<string, Map<string, EventState>>();
  /** A fixed seed, so that a preview or a test always gives the same result. */
  private readonly random = seededRandom(1);
  private readonly inhibitors = new Inhibitors();
  private readonly answers: (() => void)[] = [];

  constructor(options: WorldOptions) {
    this.options = options;
  }

  get wallNs(): bigint {
    return this.options.startNs + BigInt(Math.round(this.nowMs * 1e6));
  }

  readonly rows: RunWatch['rows'] = (of, ...passedOn) => {
    for (const observer of this.options.observers) observer.rows(of, ...passedOn);
    this.options.watcher.rows(of, ...passedOn);
  };

  readonly batch: RunWatch['batch'] = (of, batch) => {
    for (const observer of this.options.observers) observer.batch(of, batch);
    this.options.watcher.batch(of, batch);
  };

  environmentOf(node: string): PipelineEnvironment {
    const { taskId, server, watcher } = this.options;
    return {
      taskId,
      taskMaster: 'main',
      server,
      replay: 'preview',
      clock: { wallNs: () => this.wallNs, monotonicMs: () => this.nowMs, zone: this.options.zone },
      random: this.random,
      alerts: this.alertPort(node),
      ...effectPorts(node, watcher, (answer) => this.answers.push(answer), this.options.sideload),
      udf: { open: () => ok(silentUdf) },
      timingInterval: Number.MAX_SAFE_INTEGER,
      lambdaBackEnd: 'closures',
    };
  }

  /** If `wallNs` is in the future, advances the clock to that time and runs everything that becomes due. */
  advanceTo(wallNs: bigint, run: PipelineRun): void {
    const end = Number(wallNs - this.options.startNs) / 1e6;
    for (let due = run.nextDeadline(); due <= end; due = run.nextDeadline()) {
      this.nowMs = Math.max(this.nowMs, due);
      this.options.bounds.spend(1);
      run.wake(this.nowMs);
      this.answerAll();
    }
    this.nowMs = Math.max(this.nowMs, end);
  }

  /** Delivers all pending responses to the nodes. If a node reacts with a new request, that request is answered too. */
  answerAll(): void {
    for (let answer = this.answers.shift(); answer !== undefined; answer = this.answers.shift()) {
      this.options.bounds.spend(1);
      answer();
    }
  }

  private alertPort(node: string): AlertPort {
    const { watcher } = this.options;
    return {
      registerInlineTopic: (topic, handlers) => {
        this.handlers.set(topic, handlers);
        return ok(undefined);
      },
      globalHandlers: () => [],
      closeInlineTopic: () => {},
      publish: (publication) => {
        if (!publication.isStateOnly) this.show(node, publication, false);
        const { event, level, timeNs, durationNs, message, details } = publication;
        const texts = { message: watcher.cut(message), details: watcher.cut(details) };
        this.eventsOf(publication.topic).set(event, { level, timeNs, durationNs, ...texts });
        return ok(undefined);
      },
      inhibited: (publication) => {
        if (!publication.isStateOnly) this.show(node, publication, true);
      },
      eventState: (topic, event) => this.events.get(topic)?.get(event),
      updateEvent: (topic, event, state) => {
        this.eventsOf(topic).set(event, state);
      },
      inhibitors: this.inhibitors,
    };
  }

  private eventsOf(topic: string): Map<string, EventState> {
    let events = this.events.get(topic);
    if (events === undefined) {
      events = new Map();
      this.events.set(topic, events);
    }
    return events;
  }

  private show(node: string, publication: Publication, isInhibited: boolean): void {
    const { limits, bounds, watcher } = this.options;
    bounds.spend(1);
    if (this.alerts.length >= limits.alerts) {
      this.cutAlerts++;
      return;
    }
    const { topic, event: id, level, message, details, timeNs, durationNs, fields } = publication;
    const { name, group, tags, category, recoverable } = publication;
    const previousLevel: Level = this.events.get(topic)?.get(id)?.level ?? 'OK';
    this.alerts.push({
      node,
      topic,
      id,
      level,
      previousLevel,
      timeNs,
      durationNs,
      name,
      group,
      tags,
      category,
      recoverable,
      message: watcher.cut(message),
      details: watcher.cut(details),
      fields: watcher.cutValues(fields),
      isInhibited,
      handlers: (this.handlers.get(topic) ?? []).map(({ kind, options }) => ({ kind, options })),
    });
  }
}
