/** Runs real tasks on a simulated member, from its start until it stops or crashes. */
import { present } from '../base/assert.ts';
import { seededRandom } from '../base/random.ts';
import { err, ok, type Result } from '../base/result.ts';
import { utc } from '../base/time-zone.ts';
import type { Publication } from '../alerts/publication.ts';
import { createAlertPort } from '../daemon/compose/alert-port.ts';
import { CoreDriver } from '../daemon/compose/core-driver.ts';
import type { Member } from '../daemon/compose/member.ts';
import { LineProtocolParser } from '../influx/line-protocol/parse.ts';
import { definePipeline } from '../pipeline/define.ts';
import type { InfluxPort, PipelineEnvironment } from '../pipeline/environment.ts';
import { TaskRunner } from '../tasks/task-runner.ts';
import { simSendLimits } from './sim-receiver.ts';
import type { SimMember } from './sim-world.ts';

const source = { db: 'db', rp: 'rp' };
const absent = (): Result<never, string> => err('the simulator has no such service');

export class SimTasks {
  readonly runner = new TaskRunner();
  readonly #target: SimMember;
  readonly #member: Member;
  readonly #driver: CoreDriver<never, never>;
  readonly #parser = new LineProtocolParser();
  readonly #alerts: PipelineEnvironment['alerts'];
  readonly #influx: InfluxPort;

  /** `answerQuery` returns InfluxDB's answer to any query. */
  constructor(target: SimMember, answerQuery: () => string, onPublished: (publication: Publication) => void) {
    this.#target = target;
    this.#member = present(target.member, 'a running member');
    const { runner } = this;
    const core = {
      step: (_wake: unknown, { nowMs }: { readonly nowMs: number }) => {
        runner.wake(nowMs);
        return [];
      },
      nextDeadline: () => runner.nextDeadline(),
    };
    this.#driver = new CoreDriver(core, target.process.clock(), () => undefined);
    const prepared = ok({ effect: { kind: 'send', ...simSendLimits }, matches: null } as const);
    const port = createAlertPort(
      this.#member,
      () => prepared,
      () => [],
    );
    this.#alerts = {
      ...port,
      publish(publication) {
        onPublished(publication);
        return port.publish(publication);
      },
      inhibited(publication, by) {
        onPublished(publication);
        port.inhibited(publication, by);
      },
    };
    this.#influx = {
      check: () => ok(undefined),
      write: () => undefined,
      execute: () => undefined,
      select: (_cluster, _statement, receiver) => {
        target.process.later(5, () => {
          receiver.line(answerQuery());
          receiver.done(null);
          this.#settle();
        });
        return () => undefined;
      },
    };
  }

  /** Starts a task. One that is running is stopped first, as in a reload. */
  start(id: string, script: string): void {
    this.runner.stop(id);
    const defined = definePipeline(script);
    if (!defined.ok) throw new Error(defined.error.message);
    const started = this.runner.start({ id, dbrps: [source] }, defined.value, this.#environmentOf(id), null);
    if (!started.ok) throw new Error(started.error);
    this.#settle();
  }

  delete(id: string): void {
    this.runner.stop(id);
    this.#member.tasks.forget(id);
    this.#settle();
  }

  /** Timestamps are in seconds. */
  write(lines: string): void {
    const request = { database: source.db, retentionPolicy: source.rp, precision: 's', nowNs: this.#wallNs() } as const;
    const body = this.#parser.parse(new TextEncoder().encode(lines), request);
    if (!body.ok) throw new Error(body.error);
    this.#member.tasks.dataArrived(source.db, source.rp);
    for (const id of this.runner.targets(source.db, source.rp)) this.runner.deliver(id, body.value);
    this.#settle();
  }

  #settle(): void {
    this.#driver.step({ kind: 'wake' });
    const [failure] = this.runner.takeFailures();
    if (failure !== undefined) throw new Error(`${failure.task}: ${failure.stack ?? failure.error}`);
  }

  #wallNs(): bigint {
    return BigInt(this.#target.process.wallMs()) * 1_000_000n;
  }

  #environmentOf(taskId: string): PipelineEnvironment {
    const member = this.#member;
    const clock = this.#target.process.clock();
    return {
      taskId,
      taskMaster: 'main',
      server: { hostname: this.#target.name, clusterId: member.clusterId(), serverId: member.memberId },
      replay: null,
      clock: { wallNs: () => this.#wallNs(), monotonicMs: () => clock.nowMs(), zone: utc },
      random: seededRandom(1),
      alerts: this.#alerts,
      live: member.tasks.liveOf(taskId, (work) => {
        this.runner.act(taskId, work);
        this.#settle();
      }),
      http: { endpoint: () => undefined, post: () => undefined },
      influx: this.#influx,
      loopback: { write: absent },
      sideload: { open: absent },
      autoscale: { cluster: absent },
      log: () => undefined,
      timingInterval: Number.MAX_SAFE_INTEGER,
    };
  }
}
