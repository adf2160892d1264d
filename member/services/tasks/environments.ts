/**
 * Builds each task's environment: the services that the member provides to a running pipeline, such as topics, HTTP
 * posts, InfluxDB and the log.
 */
import { ok } from '../../base/errors/result.ts';
import type {
  AlertPort,
  HttpPort,
  InfluxPort,
  LogEntry,
  PipelineEnvironment,
  ServerInfo,
} from '../../pipeline/environment.ts';
import type { LiveTask } from '../../pipeline/ports/live-task.ts';
import type { AutoscalePort, LoopbackPort, SideloadPort } from '../../pipeline/ports/node-ports.ts';
import type { UdfPort, UdfReceiver } from '../../pipeline/ports/udf-port.ts';
import type { LogField, LogMap } from '../../io/log/log-event.ts';
import type { Logger } from '../../io/log/log.ts';
import type { Task } from '../../tasks/task.ts';
import { createSystemRandom } from '../../io/crypto/system-random.ts';
import { systemClock } from '../../io/clock/system-clock.ts';
import { withoutRepeats } from './error-log.ts';
import { createTurns } from './turns.ts';

export interface PipelinePorts {
  readonly alerts: AlertPort;
  readonly liveOf: (task: string, runInTask: RunInTask) => LiveTask;
  readonly sharedHandlers: (task: Task) => PipelineEnvironment['sharesHandler'];
  readonly http: HttpPort;
  readonly influx: InfluxPort;
  readonly loopback: LoopbackPort;
  readonly sideload: SideloadPort;
  readonly autoscale: AutoscalePort;
  readonly udf: UdfPort;
  readonly server: ServerInfo;
  readonly logger: Logger;
  readonly timingInterval: number;
  /**
   * Runs a callback from one of the task's nodes, for example when an HTTP response arrives. If the callback throws,
   * only that task stops.
   */
  readonly runInTask: (task: string, work: () => void) => void;
  /** Whether this task's backlog is too large for it to receive more data right now. */
  readonly isBackedUp: (task: string) => boolean;
}

/** A replay of a task, separate from its live run. */
export interface ReplayContext {
  readonly id: string;
  readonly runInTask: RunInTask;
}

/** Runs a callback that belongs to one of a task's nodes. If the callback throws, only that task stops. */
export type RunInTask = (work: () => void) => void;

export type EnvironmentOf = (task: Task, replay?: ReplayContext) => PipelineEnvironment;

export function createEnvironments(ports: PipelinePorts): EnvironmentOf {
  const logger = ports.logger.with(['service', 'kapacitor']);
  const nextTurn = createTurns();
  const random = createSystemRandom();
  return (task, replay) => {
    const runInTask: RunInTask = replay?.runInTask ?? ((work): void => ports.runInTask(task.id, work));
    const taskMaster = replay?.id ?? 'main';
    const live = replay === undefined ? ports.liveOf(task.id, runInTask) : undefined;
    return {
      taskId: task.id,
      taskMaster,
      server: ports.server,
      replay: replay?.id ?? null,
      clock: { wallNs: (live?.cluster ?? systemClock).wallNs, monotonicMs: systemClock.nowMs, zone: systemClock.zone },
      random,
      alerts: ports.alerts,
      live,
      sharesHandler: replay === undefined ? ports.sharedHandlers(task) : undefined,
      http: {
        endpoint: (name) => ports.http.endpoint(name),
        post: (request, done) => ports.http.post(request, taking(runInTask, done)),
      },
      influx: {
        check: (cluster) => ports.influx.check(cluster),
        hasTimeout: (cluster) => ports.influx.hasTimeout?.(cluster) === true,
        isAway: (cluster) => ports.influx.isAway?.(cluster) === true,
        serverOf: (cluster) => ports.influx.serverOf?.(cluster),
        write: (request, done) => ports.influx.write(request, taking(runInTask, done)),
        select: (cluster, statement, receiver) =>
          ports.influx.select(cluster, statement, {
            line: taking(runInTask, (text) => receiver.line(text)),
            done: (error, isForbidden) => runInTask(() => receiver.done(error, isForbidden)),
            hasRoom: () => !ports.isBackedUp(task.id),
          }),
        execute: (cluster, statement, done) => ports.influx.execute(cluster, statement, taking(runInTask, done)),
      },
      // As in 1.5.4, points that a replay writes with `kapacitorLoopback` do not reach other tasks.
      loopback: replay === undefined ? ports.loopback : { write: () => ok(undefined) },
      sideload: { open: (source, loaded) => ports.sideload.open(source, taking(runInTask, loaded)) },
      autoscale: autoscalePort(ports.autoscale, runInTask),
      udf: { open: (name, receiver) => ports.udf.open(name, udfReceiver(runInTask, receiver)) },
      nextTurn: (work) => nextTurn(() => runInTask(work)),
      log: withoutRepeats((entry) => writeLog(logger, taskMaster, task.id, entry)),
      timingInterval: ports.timingInterval,
    };
  };
}

function taking<T>(runInTask: RunInTask, done: (outcome: T) => void): (outcome: T) => void {
  return (outcome) => runInTask(() => done(outcome));
}

function udfReceiver(runInTask: RunInTask, receiver: UdfReceiver): UdfReceiver {
  return {
    opened: () => runInTask(() => receiver.opened()),
    received: taking(runInTask, (bytes) => receiver.received(bytes)),
    drained: () => runInTask(() => receiver.drained()),
    ended: taking(runInTask, (error) => receiver.ended(error)),
    logged: (text) => receiver.logged(text),
  };
}

function autoscalePort(port: AutoscalePort, runInTask: RunInTask): AutoscalePort {
  return {
    cluster(system, id) {
      const found = port.cluster(system, id);
      if (!found.ok) return found;
      const cluster = found.value;
      return ok({
        replicas: (resource, done) => cluster.replicas(resource, taking(runInTask, done)),
        setReplicas: (resource, replicas, done) => cluster.setReplicas(resource, replicas, taking(runInTask, done)),
      });
    },
  };
}

function writeLog(logger: Logger, taskMaster: string, task: string, entry: LogEntry): void {
  if (!logger.isHeard(entry.level)) return;
  const fields: LogField[] = [['task_master', taskMaster], ['task', task], ['node', entry.node], ...entry.fields];
  if (entry.tags !== undefined) fields.push(['tag', new Map(Object.entries(entry.tags))]);
  if (entry.values !== undefined) fields.push(['field', mapOf(entry.values)]);
  logger[entry.level](entry.message, ...fields);
}

function mapOf(values: NonNullable<LogEntry['values']>): LogMap {
  const map = new Map<string, string | number | bigint | boolean>();
  for (const [key, value] of Object.entries(values))
    map.set(key, typeof value === 'object' ? JSON.stringify(value) : value);
  return map;
}
