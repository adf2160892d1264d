/** Gives a simulated member the real task service and the real HTTP routes, without a socket. */
import type { RawResponse } from '../../member/api/client.ts';
import { basePath } from '../../member/api/paths.ts';
import { present } from '../../member/base/errors/assert.ts';
import { ok } from '../../member/base/errors/result.ts';
import type { StoreBatch } from '../../member/base/cores/store.ts';
import { utc } from '../../member/base/time/time-zone.ts';
import { seededRandom } from '../../member/base/cores/random.ts';
import { createAlertPort } from '../../member/daemon/compose/alert-port.ts';
import type { Member } from '../../member/daemon/compose/member.ts';
import { VirtualTasks } from '../../member/daemon/compose/virtual/virtual-tasks.ts';
import { createTaskSharing, type TaskSharing } from '../../member/daemon/task-sharing.ts';
import { LineProtocolParser } from '../../member/influx/line-protocol/parse.ts';
import { failure, type Exchange, type Reply } from '../../member/http/exchange.ts';
import { createRouter, type Router } from '../../member/http/router.ts';
import { clusterRoutes } from '../../member/http/routes/cluster.ts';
import { handlerTestRoutes } from '../../member/http/routes/handler-tests.ts';
import { historyRoutes } from '../../member/http/routes/history.ts';
import { silenceRoutes } from '../../member/http/routes/silences.ts';
import { taskPastRoutes } from '../../member/http/routes/task-past.ts';
import { taskRoutes } from '../../member/http/routes/tasks.ts';
import { topicRoutes } from '../../member/http/routes/topics.ts';
import { compactJson } from '../../member/io/documents/go-json.ts';
import { parseQuery } from '../../member/io/network/query.ts';
import { FormerHandlers } from '../../member/runtime/topics/former-handlers.ts';
import { createLanguage } from '../../member/services/tasks/language.ts';
import { TaskService } from '../../member/services/tasks/task-service.ts';
import { simSendLimits } from '../../member/sim/sim-receiver.ts';
import { source } from '../../member/sim/sim-tasks.ts';
import type { SimMember } from '../../member/sim/sim-world.ts';
import type { Task } from '../../member/tasks/task.ts';
import type { SiteOptions } from './site.ts';

const deadman = { isGlobal: false, threshold: 0, intervalNs: 10_000_000_000n, id: '', message: '' };
const language = createLanguage(deadman, new Map(), utc);
const prepared = ok({ effect: { kind: 'send', ...simSendLimits }, matches: null } as const);

const logger = {
  info: () => undefined,
  error(message: string, ...details: unknown[]) {
    throw new Error(`${message}: ${JSON.stringify(details)}`);
  },
};

/** One run of a member, from its start until it crashes. */
export class ServedMember {
  /** The version of each task as it was when it last started. */
  readonly started = new Map<string, Task>();
  readonly service: TaskService;
  noteCrash = (): void => undefined;
  readonly crashed = new Promise<null>((resolve) => (this.noteCrash = () => resolve(null)));
  readonly formerHandlers: FormerHandlers;
  readonly #member: Member;
  readonly #globalKinds: readonly string[];
  readonly #tasks: VirtualTasks;
  readonly #sharing: TaskSharing;
  readonly #router: Router;
  readonly #parser = new LineProtocolParser();

  constructor(target: SimMember, { sharesTasks, hasGlobal }: SiteOptions) {
    const member = present(target.member, 'a running member');
    const port = target.store.port(target.process);
    const store = {
      rows: (table: string) => port.rows(table),
      row: (table: string, key: string) => port.row(table, key),
      commit: (batch: StoreBatch) => new Promise((resolve) => port.commit(batch, () => resolve(ok(undefined)))),
      problem: async () => undefined,
    };

    this.#member = member;
    this.#globalKinds = hasGlobal ? ['pagerduty2'] : [];
    this.#tasks = new VirtualTasks({
      member,
      process: target.process,
      hostname: target.name,
      zone: utc,
      alerts: alertPortOf(member, this.#globalKinds),
      onFailure: ({ task, error }) => logger.error(task, error),
    });
    this.service = this.#createService(target, store, sharesTasks);

    const config = { data_dir: '', cluster: { 'share-tasks': sharesTasks } };
    this.#sharing = createTaskSharing({ config, member, tasks: this.service, load: null, enduring: store, logger });
    this.#router = this.#createRouter();
    this.formerHandlers = new FormerHandlers({
      member,
      clock: target.process.clock(),
      onDeleted: () => undefined,
      onError: () => undefined,
    });
  }

  /** Resolves once the enabled tasks run. */
  async start(): Promise<void> {
    await this.#sharing.startEnabled();

    const own = () => {
      const tasks = this.service.feeding().map(({ id, script }) => ({ id, digest: script, members: [], savedMs: 0 }));
      return { tasks, options: [] };
    };
    this.#member.setups.start({ key: 'key', graceMs: 0, own, serviceOf: () => null });
  }

  /** Timestamps are in milliseconds. */
  write(lines: string): void {
    const request = { database: source.db, retentionPolicy: source.rp, precision: 'ms', nowNs: 0n } as const;
    const body = this.#parser.parse(new TextEncoder().encode(lines), request);
    if (!body.ok) throw new Error(body.error);

    this.#tasks.write(source, body.value);
  }

  /** `uri` is below `/kapacitor/v1`. */
  async answer(method: string, uri: string, json: unknown): Promise<RawResponse> {
    const [encodedPath = '', query = ''] = (basePath + uri).split('?');
    const path = decodeURIComponent(encodedPath);
    const exchange: Exchange = {
      method,
      path,
      uri: basePath + uri,
      query: parseQuery(query),
      mayPost: () => true,
      hasLeft: () => false,
      connection: {},
      header: () => undefined,
      body: async () => Buffer.from(JSON.stringify(json ?? null)),
    };

    const reply = await (this.#router.find(method, path)?.handle(exchange) ?? failure(404, 'Not Found'));
    return toResponse(reply);
  }

  #createService(target: SimMember, store: object, sharesTasks: boolean): TaskService {
    const member = this.#member;
    const tasks = this.#tasks;
    const clock = target.process.clock();
    const alerts = alertPortOf(member, this.#globalKinds);
    let idCount = 0;

    return new TaskService({
      store,
      view: { runner: tasks.runner, language, nowNs: member.clock.wallNs, isClustered: () => true },
      newId: () => `${target.name}.${target.process.incarnation}.${idCount++}`,
      environmentOf: ({ id }) => ({
        taskId: id,
        taskMaster: 'main',
        server: { hostname: target.name, clusterId: member.clusterId(), serverId: member.memberId },
        replay: null,
        clock: { wallNs: member.clock.wallNs, monotonicMs: () => clock.nowMs(), zone: utc },
        random: seededRandom(1),
        alerts,
        live: member.tasks.liveOf(id, (work) => tasks.runInTask(id, work)),
        sharesHandler: sharesTasks ? () => true : undefined,
        http: { endpoint: () => undefined },
        log: () => undefined,
        timingInterval: Number.MAX_SAFE_INTEGER,
      }),
      logger,
      observe: (observation) => member.observations.add(observation),
      onStarted: (task) => this.started.set(task.id, task),
      onDeleted({ id }) {
        for (let node = 1; node < 9; node++) member.deleteInlineTopic(`main:${id}:alert${node}`);
      },
      memory: member.tasks,
      settled: () => tasks.settle(),
    });
  }

  #createRouter(): Router {
    const member = this.#member;
    const cluster = {
      view: () => member.clusterView(),
      topics: () => member.topics.owners(),
      sharedTasks: () => this.#sharing.view(),
      sharedScriptHandlers: () => undefined,
      comparison: () => null,
      report: () => undefined,
      warnings: () => [],
    };

    return createRouter([
      ...taskRoutes(
        this.#sharing.api,
        () => undefined,
        () => new Map(),
      ),
      ...taskPastRoutes(this.service, member.topics, member.handlers),
      ...topicRoutes({ topics: member.topics, handlers: member.handlers, prepareHandler: () => prepared }),
      ...handlerTestRoutes({ kindObstacle: () => null, serviceGaps: () => ({}), globalKinds: () => this.#globalKinds }),
      ...silenceRoutes(member.silences, member.topics, () => []),
      ...historyRoutes(member.history, member.status, () => []),
      ...clusterRoutes(cluster),
    ]);
  }
}

function alertPortOf(member: Member, globalKinds: readonly string[]) {
  return createAlertPort(
    member,
    () => prepared,
    () => globalKinds.map((kind) => ({ kind, isStateChangesOnly: false })),
  );
}

function toResponse(reply: Reply): RawResponse {
  if (reply.kind === 'json') return { status: reply.status, body: compactJson(reply.value) };
  if (reply.kind === 'text') return { status: reply.status, body: reply.text };
  if (reply.kind === 'pieces') return { status: reply.status, body: [...reply.pieces].join('') };
  if (reply.kind === 'empty') return { status: reply.status, body: '' };
  throw new Error(`no client of a change reads a reply of the kind ${reply.kind}`);
}
