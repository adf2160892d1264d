/**
 * Calls one member's API for the lab. Responses are validated, because the member may be running a different
 * implementation of Kapacitor.
 */
import type { ClientRequest, IncomingMessage } from 'node:http';
import { z } from 'zod';
import { ApiClient } from '../../member/api/client.ts';
import { httpTransport, withoutCredentials } from './api-transport.ts';
import { memberDuties, type MemberDuties } from '../../member/api/duties.ts';
import { memberReport } from '../../member/api/member-report.ts';
import { dutiesPath, topicPath } from '../../member/api/paths.ts';
import type { ClusterTopics, ClusterView } from '../../member/api/cluster-routes.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { httpCall, jsonCall, openRequest, type Access, type HttpAnswer, type HttpCall } from './http-call.ts';
import type { SelfReport } from './member-reports.ts';

const status = z.enum(['alive', 'suspect', 'dead', 'left']);
const clusterView = z.object({
  state: z.enum(['uninitialized', 'initialized']),
  'cluster-id': z.string(),
  'member-id': z.string(),
  members: z.array(
    z.object({
      id: z.string(),
      gossip: z.string(),
      rpc: z.string(),
      api: z.string(),
      roles: z.array(z.string()),
      release: z.string().optional(),
      'may-own': z.boolean().optional(),
      status,
      incarnation: z.number(),
      since: z.string(),
    }),
  ),
  warnings: z.array(z.string()).optional(),
  report: memberReport.optional(),
});
const clusterTopics = z.object({
  topics: z.array(
    z.object({
      topic: z.string(),
      level: z.string(),
      owners: z.array(z.object({ id: z.string(), rank: z.number(), status })),
      pending: z.number(),
      handlers: z.number(),
    }),
  ),
});

const taskStates = z.object({
  tasks: z.array(z.object({ id: z.string(), status: z.string(), executing: z.boolean(), error: z.string() })),
});

export type TaskStates = z.infer<typeof taskStates>['tasks'];

export interface TaskDefinition {
  readonly id: string;
  readonly type: 'stream';
  readonly dbrps: readonly { readonly db: string; readonly rp: string }[];
  readonly script: string;
  readonly status: 'enabled' | 'disabled';
  readonly vars?: Readonly<Record<string, { readonly type: string; readonly value: unknown }>>;
}

export interface HandlerDefinition {
  readonly id: string;
  readonly kind: string;
  readonly options: Readonly<Record<string, unknown>>;
}

export class MemberClient extends ApiClient {
  private readonly root: string;
  private readonly base: string;
  private readonly access: Access;

  /** `api` is the member's base URL, such as `http://127.0.0.1:19092`. */
  constructor(api: string, access: Access = {}) {
    super(withoutCredentials(new URL(api)), httpTransport(new URL(api), access));
    this.root = api;
    this.base = `${api}/kapacitor/v1`;
    this.access = access;
  }

  async isServing(): Promise<boolean> {
    const answer = await this.request('/ping', { timeoutMs: 1_000 });
    return answer.ok && answer.value.status === 204;
  }

  cluster(): Promise<Result<ClusterView & SelfReport, string>> {
    return this.read('/cluster', clusterView);
  }

  /** Null if the member doesn't say. */
  async isReady(): Promise<boolean | null> {
    const answer = await httpCall(`${this.root}/ready`, { ...this.access, timeoutMs: 2_000 });
    return answer.ok && [200, 503].includes(answer.value.status) ? answer.value.status === 200 : null;
  }

  duties(): Promise<Result<MemberDuties, string>> {
    return this.read(dutiesPath, memberDuties, 30_000);
  }

  topics(): Promise<Result<ClusterTopics, string>> {
    return this.read('/cluster/topics', clusterTopics);
  }

  async taskStates(): Promise<Result<TaskStates, string>> {
    const read = await this.read('/tasks?limit=1000000&fields=status&fields=executing&fields=error', taskStates);
    return read.ok ? ok(read.value.tasks) : read;
  }

  /** Adding a member can take up to 10 s to fail, so this call has a longer timeout. */
  addMember(rpc: string): Promise<Result<unknown, string>> {
    return this.call('/cluster/members', { method: 'POST', json: { rpc }, timeoutMs: 15_000 });
  }

  removeMember(id: string): Promise<Result<unknown, string>> {
    // The timeout is longer because the member first spends up to 10 s flushing its queued alerts.
    return this.call(`/cluster/members/${id}`, { method: 'DELETE', timeoutMs: 20_000 });
  }

  /** Defines the task if it doesn't exist. An existing task with that ID is left unchanged. */
  async defineMissingTask(task: TaskDefinition): Promise<Result<'defined' | 'kept', string>> {
    const known = await this.request(`/tasks/${task.id}`, {});
    if (known.ok && known.value.status === 200) return ok('kept');
    const made = await this.call('/tasks', { method: 'POST', json: task });
    return made.ok ? ok('defined') : err(`task ${task.id}: ${made.error}`);
  }

  deleteTask(id: string): Promise<Result<unknown, string>> {
    return this.call(`/tasks/${id}`, { method: 'DELETE' });
  }

  /** An existing handler is kept as it is. */
  async defineMissingHandler(topic: string, handler: HandlerDefinition): Promise<Result<unknown, string>> {
    const path = `${topicPath(topic)}/handlers`;
    const known = await this.call(`${path}/${handler.id}`, {});
    if (known.ok) return known;
    const made = await this.call(path, { method: 'POST', json: handler });
    return made.ok ? made : err(`handler ${handler.id} of ${topic}: ${made.error}`);
  }

  write(db: string, rp: string, lines: string): Promise<Result<unknown, string>> {
    return this.call(`/write?db=${encodeURIComponent(db)}&rp=${encodeURIComponent(rp)}`, {
      method: 'POST',
      body: lines,
    });
  }

  /** Sends an arbitrary API request. The path is relative to `/kapacitor/v1`. */
  request(path: string, call: HttpCall): Promise<Result<HttpAnswer, string>> {
    return httpCall(`${this.base}${path}`, { ...this.access, ...call });
  }

  /** Streams the member's observations with sequence numbers above `after`. The caller must handle request errors. */
  observations(after: number, answer: (response: IncomingMessage) => void, oneIn = 1): ClientRequest {
    return this.stream(
      `${this.base}/cluster/observations?after=${after}${oneIn > 1 ? `&one-in=${oneIn}` : ''}`,
      answer,
    );
  }

  /** Streams the member's new log output, one event per line. The caller must handle request errors. */
  logs(lowestLevel: string, answer: (response: IncomingMessage) => void): ClientRequest {
    return this.stream(`${this.base}preview/logs?lvl=${lowestLevel}%2B`, answer);
  }

  /** Streams the answer to any GET. The path is relative to the member's URL. The caller must handle request errors. */
  open(path: string, answer: (response: IncomingMessage) => void): ClientRequest {
    return this.stream(`${this.root}${path}`, answer);
  }

  private stream(url: string, answer: (response: IncomingMessage) => void): ClientRequest {
    return openRequest(url, { ...this.access, isCompressed: false }, answer);
  }

  /** Like `request`, but with JSON in both directions. A refusal is an error. */
  call(path: string, call: HttpCall & { json?: unknown }): Promise<Result<unknown, string>> {
    return jsonCall(`${this.base}${path}`, { ...this.access, ...call });
  }

  private async read<T>(path: string, schema: z.ZodType<T>, timeoutMs = 2_000): Promise<Result<T, string>> {
    const answer = await this.call(path, { timeoutMs });
    if (!answer.ok) return answer;
    const parsed = schema.safeParse(answer.value);
    return parsed.success
      ? ok(parsed.data)
      : err(`GET ${path} returned an unexpected response: ${parsed.error.issues[0]?.message ?? ''}`);
  }
}
