/**
 * A fake environment for pipeline tests. The test controls the clock, HTTP posts are recorded, and topics support
 * `post` handlers.
 */
import { Inhibitors } from '../../alerts/publishing/inhibitors.ts';
import type { EventState } from '../../alerts/model/register.ts';
import { eventJson } from '../../handlers/event-json.ts';
import type { HandlerSpec } from '../../alerts/model/event.ts';
import type { Level, Publication } from '../../alerts/model/publication.ts';
import { seededRandom } from '../../base/cores/random.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { utc, type TimeZone } from '../../base/time/time-zone.ts';
import type { WriteBody } from '../../influx/block.ts';
import type { InfluxQuery } from '../../influx/query.ts';
import type { ScalingCluster, SideloadFiles, SideloadSource } from '../ports/node-ports.ts';
import type { UdfPort } from '../ports/udf-port.ts';
import type {
  AlertPort,
  AnswerReceiver,
  HttpOutcome,
  HttpRequest,
  InfluxFailure,
  InfluxWrite,
  LogEntry,
  PipelineEnvironment,
} from '../environment.ts';

const startNs = 1_800_000_000_000_000_000n;

export interface FakeTopic {
  handlers: readonly HandlerSpec[];
  readonly events: Map<string, EventState & { readonly previous: Level }>;
}

export class FakeWorld {
  readonly posts: {
    readonly label: string;
    readonly body: unknown;
    readonly headers: Readonly<Record<string, string>>;
  }[] = [];
  readonly topics = new Map<string, FakeTopic>();
  readonly publications: Publication[] = [];
  readonly server = { hostname: '@HOSTNAME@', clusterId: '@UUID@', serverId: '@UUID@' };
  readonly writes: InfluxWrite[] = [];
  readonly selects: { readonly statement: InfluxQuery; readonly receiver: AnswerReceiver }[] = [];
  readonly logs: LogEntry[] = [];
  readonly loopbacks: WriteBody[] = [];
  /** If not empty, writes from `kapacitorLoopback` nodes fail with this error. */
  loopbackProblem = '';
  /** InfluxDB's response to writes and statements. Null means success. */
  influxFailure: InfluxFailure | null = null;
  readonly statements: string[] = [];
  /** The files that every sideload source returns. */
  sideloadFiles: SideloadFiles = new Map();
  openSideloads = 0;
  /** The number of replicas of each resource, by name. Resources whose name begins with `stuck` can't be changed. */
  readonly replicas = new Map<string, number>();
  readonly scalingCalls: string[] = [];
  /** Undefined means that there are no user-defined functions. */
  udf: UdfPort | undefined;
  carried: PipelineEnvironment['carried'];
  nowMs = 0;
  zone: TimeZone = utc;
  private readonly answers: (() => void)[] = [];

  environment(taskId = '@CASE@'): PipelineEnvironment {
    return {
      taskId,
      taskMaster: 'main',
      server: this.server,
      replay: null,
      clock: { wallNs: () => this.wallNs, monotonicMs: () => this.nowMs, zone: this.zone },
      random: seededRandom(1),
      alerts: this.alertPort(),
      carried: this.carried,
      http: {
        endpoint: () => undefined,
        post: (request, done) => {
          this.answers.push(() => done(this.collect(request)));
        },
      },
      influx: {
        check: (cluster) => (cluster === '' ? ok(undefined) : err(`no such InfluxDB config ${cluster}`)),
        write: (request, done) => {
          this.writes.push(request);
          this.answers.push(() => done(this.influxFailure));
        },
        select: (_cluster, statement, receiver) => {
          this.selects.push({ statement, receiver });
          return () => {};
        },
        execute: (_cluster, statement, done) => {
          this.statements.push(statement);
          this.answers.push(() => done(this.influxFailure));
        },
      },
      loopback: {
        write: (body) => {
          if (this.loopbackProblem !== '') return err(this.loopbackProblem);
          this.loopbacks.push(body);
          return ok(undefined);
        },
      },
      sideload: {
        open: (url, loaded) => {
          if (url.startsWith('http://')) return ok(this.fetchedSideload(url, loaded));
          if (!url.startsWith('file://')) return err(`no such source ${url}`);
          this.openSideloads++;
          return ok({ files: () => this.sideloadFiles, close: () => this.openSideloads-- });
        },
      },
      autoscale: {
        cluster: (system, id) =>
          id === '' ? ok(this.scalingCluster()) : err(`unknown ${system} cluster "${id}", cannot get client`),
      },
      ...(this.udf === undefined ? {} : { udf: this.udf }),
      log: (entry) => this.logs.push(entry),
      timingInterval: 10,
    };
  }

  /** The current wall-clock time, which starts at 2027-01-15T08:00:00Z. */
  get wallNs(): bigint {
    return startNs + BigInt(Math.round(this.nowMs * 1e6));
  }

  /** Adds a response to the queue that `answerAll` sends. */
  later(answer: () => void): void {
    this.answers.push(answer);
  }

  /** Sends all pending responses, including those to any new requests that they trigger. */
  answerAll(): void {
    for (let answer = this.answers.shift(); answer !== undefined; answer = this.answers.shift()) answer();
  }

  topic(name: string): FakeTopic {
    let topic = this.topics.get(name);
    if (topic === undefined) {
      topic = { handlers: [], events: new Map() };
      this.topics.set(name, topic);
    }
    return topic;
  }

  private fetchedSideload(url: string, loaded: (outcome: Result<void, string>) => void): SideloadSource {
    let files: SideloadFiles | undefined;
    this.answers.push(() => {
      if (url.startsWith('http://collector/')) files = this.sideloadFiles;
      loaded(files === undefined ? err('connection refused') : ok(undefined));
    });
    return { files: () => files, close: () => {} };
  }

  private scalingCluster(): ScalingCluster {
    return {
      replicas: ({ name }, done) => {
        this.scalingCalls.push(`get ${name}`);
        const replicas = this.replicas.get(name);
        this.answers.push(() => done(replicas === undefined ? err(`${name} not found`) : ok(replicas)));
      },
      setReplicas: ({ name }, replicas, done) => {
        this.scalingCalls.push(`set ${name} ${replicas}`);
        const isStuck = name.startsWith('stuck');
        if (!isStuck) this.replicas.set(name, replicas);
        this.answers.push(() => done(isStuck ? err(`${name} is being changed`) : ok(undefined)));
      },
    };
  }

  private alertPort(): AlertPort {
    return {
      registerInlineTopic: (name, handlers) => {
        this.topic(name).handlers = handlers;
        return ok(undefined);
      },
      globalHandlers: () => [],
      closeInlineTopic: (name) => {
        this.topic(name).handlers = [];
      },
      publish: (publication) => {
        this.publish(publication);
        return ok(undefined);
      },
      inhibited: () => {},
      eventState: (topic, event) => this.topics.get(topic)?.events.get(event),
      updateEvent: (topic, event, state) => {
        this.topic(topic).events.set(event, { ...state, previous: 'OK' });
      },
      inhibitors: new Inhibitors(),
    };
  }

  private publish(publication: Publication): void {
    const { events, handlers } = this.topic(publication.topic);
    const { event, level, timeNs, durationNs, message, details } = publication;
    const previous = events.get(event)?.level ?? 'OK';
    events.set(event, { level, timeNs, durationNs, message, details, previous });
    if (publication.isStateOnly) return;
    this.publications.push(publication);
    for (const handler of handlers) {
      const url = handler.options?.['url'];
      if (handler.kind === 'post' && typeof url === 'string') this.post(url, eventBody(publication, previous), {});
    }
  }

  private collect(request: HttpRequest): HttpOutcome {
    if (request.target.kind !== 'url') return { kind: 'failed', reason: 'no such endpoint' };
    const { url } = request.target;
    if (!url.startsWith('http://collector/')) return { kind: 'failed', reason: `Post ${url}: connection refused` };
    this.post(url, jsonOf(request.body), request.headers);
    return { kind: 'answer', status: Number(/[?&]status=(\d+)/.exec(url)?.[1] ?? 200), body: '{"ok":true}' };
  }

  private post(url: string, body: unknown, headers: Readonly<Record<string, string>>): void {
    const label = url.split('?')[0]?.split('/').at(-1) ?? '';
    this.posts.push({ label, body, headers });
  }
}

function eventBody(publication: Publication, previousLevel: Level): unknown {
  const json = eventJson({ ...publication, id: publication.event, previousLevel });
  return jsonOf(json.ok ? json.value : json.error);
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return { raw: text };
  }
}
