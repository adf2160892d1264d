/** Sends queries and writes to one InfluxDB installation, using the first of its URLs that works. */
import { gzipSync } from 'node:zlib';
import { remembered } from '../../base/values/remembered.ts';
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import { hideSentUnlessResults, withDocumentLines } from '../../base/influx/answer-documents.ts';
import type { FluxQuery, InfluxQuery } from '../../influx/query.ts';
import type { AnswerReceiver, InfluxFailure } from '../../pipeline/environment.ts';
import { streamAnswer } from './answer-stream.ts';
import { isObject } from '../../base/values/shape.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { TlsOptions } from '../../handlers/ports.ts';
import { jsonObject } from '../documents/json-object.ts';
import type { ClientTls, HttpSender, OutgoingOutcome, OutgoingRequest } from '../senders/http-sender.ts';
import { readTls } from '../senders/read-tls.ts';
import { systemClock } from '../clock/system-clock.ts';

export interface InfluxSettings {
  readonly urls: readonly string[];
  /** Returns the Authorization header for the next request, or undefined if there is no login. */
  readonly authorization: () => string | undefined;
  readonly compressesWrites: boolean;
  /** Null means no limit. */
  readonly timeoutMs: number | null;
  readonly tls: TlsOptions;
}

/** One series from the first result in InfluxDB's response. Values are JSON as sent by InfluxDB. */
export interface InfluxSeries {
  readonly name: string;
  readonly tags?: Readonly<Record<string, unknown>>;
  readonly columns: readonly string[];
  readonly values: readonly (readonly unknown[])[];
}

export interface InfluxClient {
  /** Runs a query whose response is read line by line. Returns a function that cancels the query. */
  select(statement: InfluxQuery, lines: AnswerReceiver): () => void;
  query(statement: string, database?: string): Promise<Result<readonly InfluxSeries[], string>>;
  /** Runs a statement that returns no result. Equal statements that follow each other closely are sent once. */
  execute(statement: string, done: (failure: InfluxFailure | null) => void): void;
  write(
    parameters: Readonly<Record<string, string>>,
    lines: string,
    done: (failure: InfluxFailure | null) => void,
  ): void;
  /** Returns the server's version. */
  ping(timeoutMs: number): Promise<Result<string, string>>;
  /** Any answer from InfluxDB itself will do, because a token for one database may not be allowed to ping. */
  reach(timeoutMs: number): Promise<Result<void, string>>;
  /** Whether the last `reach` has failed. A batch task keeps its last chance meanwhile (rule D47). */
  isAway(): boolean;
}

export function createInfluxClient(settings: InfluxSettings, sender: HttpSender): Result<InfluxClient, string> {
  const tls = readTls(settings.tls);
  if (!tls.ok) return tls;
  const { length: attempts } = settings.urls;
  /** The index of the URL that requests try first. */
  let current = 0;
  /** Each request walks the URLs by itself, so that requests that fail together don't skip the one that works. */
  const walk = (asked: Asked) => {
    let index = current;
    return {
      request: (): OutgoingRequest => outgoing(settings, tls.value, index, asked),
      nextUrl(): void {
        const next = (index + 1) % attempts;
        if (current === index) current = next;
        index = next;
      },
    };
  };
  const request = async (asked: Asked): Promise<OutgoingOutcome> => {
    const urls = walk(asked);
    let outcome: OutgoingOutcome = { kind: 'failed', reason: 'no URL is configured' };
    for (let attempt = 0; attempt < attempts; attempt++) {
      const sent = urls.request();
      outcome = await sender.exchange(sent);
      if (outcome.kind === 'answer' && outcome.status < 500) {
        const body = hideSentUnlessResults(outcome.body, { url: sent.url, headers: Object.entries(sent.headers) });
        return { ...outcome, body };
      }
      urls.nextUrl();
    }
    return outcome;
  };
  const inLine = limited(request);

  return ok({
    select(statement, lines) {
      const isFlux = typeof statement !== 'string';
      const asked = isFlux ? fluxRequest(statement) : queryRequest({ q: statement, chunked: 'true' });
      return streamAnswer({
        sender,
        attempts,
        ...walk(asked),
        lines,
        format: isFlux ? 'csv' : 'json',
        errorOf,
      });
    },
    execute: sharingStatements(inLine),
    query: (statement, database = '') => queryWhole(request, { q: statement, db: database }),
    write(parameters, lines, done) {
      const path = `/write?${new URLSearchParams(parameters).toString()}`;
      void inLine({ method: 'POST', path, ...writeBody(lines, settings.compressesWrites) }).then((outcome) => {
        if (outcome.kind === 'failed') return done({ message: outcome.reason, isTransient: true });
        const { status, body } = outcome;
        const isDone = status === 204 || status === 200;
        done(isDone ? null : { message: errorOf(status, body), isTransient: isUnable(status) });
      });
    },
    ...pinging(request),
  });
}

/** InfluxDB 1 cuts an answer at its `max-row-limit`, and doesn't always say so, unless it may send it in chunks. */
async function queryWhole(
  request: (asked: Asked) => Promise<OutgoingOutcome>,
  parameters: Readonly<Record<string, string>>,
): ReturnType<InfluxClient['query']> {
  const outcome = await request(queryRequest({ ...parameters, chunked: 'true' }));
  if (outcome.kind === 'failed') return err(outcome.reason);
  if (outcome.status !== 200) return err(errorOf(outcome.status, outcome.body));

  const chunks = withDocumentLines(outcome.body).split(/\n(?=\{)/);
  const series: InfluxSeries[] = [];
  for (const chunk of chunks) {
    const answer = readAnswer(outcome.status, chunk);
    if (!answer.ok) return answer;
    series.push(...answer.value);
  }
  return ok(series);
}

/** Tasks count as starting together until none has asked for this long. */
const togetherMs = 250;

/** Each of Chronograf's rules creates the same database when it starts, and thousands may start together. */
function sharingStatements(request: (asked: Asked) => Promise<OutgoingOutcome>): InfluxClient['execute'] {
  const answers = new Map<string, Promise<InfluxFailure | null>>();
  let askedMs = 0;

  const send = async (statement: string): Promise<InfluxFailure | null> => {
    const failure = statementFailure(await request(queryRequest({ q: statement })));
    if (failure !== null) answers.delete(statement);
    return failure;
  };

  return (statement, done) => {
    const nowMs = systemClock.nowMs();
    if (nowMs - askedMs > togetherMs) answers.clear();
    askedMs = nowMs;

    void remembered(answers, statement, () => send(statement)).then(done);
  };
}

function statementFailure(outcome: OutgoingOutcome): InfluxFailure | null {
  if (outcome.kind === 'failed') return { message: outcome.reason, isTransient: true };

  const answer = readAnswer(outcome.status, outcome.body);
  return answer.ok ? null : { message: answer.error, isTransient: isUnable(outcome.status) };
}

/** Each of Chronograf's rules writes its alerts, so a storm would open a connection for each. Queries don't wait in this line. */
const mostWrites = 16;

/** A write that takes longer gives up its place, so that a few dead connections can't hold up all others. */
const longestTurnMs = 10_000;

function limited(request: (asked: Asked) => Promise<OutgoingOutcome>): typeof request {
  const waiting: (() => void)[] = [];
  let running = 0;
  return async (asked) => {
    if (running < mostWrites) running++;
    else await new Promise<void>((resume) => waiting.push(resume));
    let hasPlace = true;
    const leave = (): void => {
      if (!hasPlace) return;
      hasPlace = false;
      const next = waiting.shift();
      if (next === undefined) running--;
      else next();
    };
    const timer = setTimeout(leave, longestTurnMs).unref();
    try {
      return await request(asked);
    } finally {
      clearTimeout(timer);
      leave();
    }
  };
}

/** What a proxy answers in front of a dead server. */
const gatewayStatuses: ReadonlySet<number> = new Set([502, 503, 504]);

function pinging(request: (asked: Asked) => Promise<OutgoingOutcome>): Pick<InfluxClient, 'ping' | 'reach' | 'isAway'> {
  let isAway = false;
  const ping = (timeoutMs: number) => request({ method: 'GET', path: '/ping', body: '', timeoutMs });
  return {
    async ping(timeoutMs) {
      const outcome = await ping(timeoutMs);
      if (outcome.kind === 'failed') return err(outcome.reason);
      if (outcome.status !== 204 && outcome.status !== 200) return err(errorOf(outcome.status, outcome.body));
      return ok(outcome.headers['x-influxdb-version'] ?? 'unknown');
    },
    async reach(timeoutMs) {
      const outcome = await ping(timeoutMs);
      isAway = outcome.kind !== 'answer' || gatewayStatuses.has(outcome.status);
      if (!isAway) return ok(undefined);
      return err(outcome.kind === 'failed' ? outcome.reason : errorOf(outcome.status, outcome.body));
    },
    isAway: () => isAway,
  };
}

/**
 * Whether the status means that the server is unavailable (busy, starting, or unreachable behind a proxy). Other errors
 * mean that the request is invalid.
 */
function isUnable(status: number): boolean {
  return status >= 500 || status === 429;
}

/** Builds a query request. As in 1.5.4, the query goes in the URL, where proxies and access logs expect it. */
function queryRequest(parameters: Readonly<Record<string, string>>): Asked {
  // Up to 3.6, InfluxDB 3 takes an empty `db` for a name that contradicts the statement's database.
  const given = Object.entries(parameters).filter(([name, value]) => name !== 'db' || value !== '');
  return { method: 'POST', path: `/query?${new URLSearchParams(given).toString()}`, body: '' };
}

function fluxRequest({ script, nowNs, org, orgId }: FluxQuery): Asked {
  const parameters = new URLSearchParams(Object.entries({ org, orgID: orgId }).filter(([, value]) => value !== ''));
  const dialect = { annotations: ['datatype', 'default', 'group'], delimiter: ',', header: true };
  return {
    method: 'POST',
    path: `/api/v2/query?${parameters.toString()}`,
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ type: 'flux', now: formatRfc3339(nowNs), query: script, dialect }),
  };
}

function writeBody(lines: string, isCompressed: boolean): Pick<Asked, 'headers' | 'body'> {
  const headers = { 'Content-Type': 'text/plain; charset=utf-8' };
  if (!isCompressed) return { headers, body: lines };
  // The fastest level, because the tasks wait for it.
  return { headers: { ...headers, 'Content-Encoding': 'gzip' }, body: gzipSync(lines, { level: 1 }) };
}

interface Asked {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array;
  /** Overrides the configured timeout. */
  readonly timeoutMs?: number;
}

function outgoing(
  { urls, authorization, timeoutMs }: InfluxSettings,
  tls: ClientTls | undefined,
  index: number,
  { method, path, headers: own, body, timeoutMs: ownTimeoutMs }: Asked,
): OutgoingRequest {
  const headers: Record<string, string> = { 'User-Agent': 'KapacitorInfluxDBClient', ...own };
  const login = authorization();
  if (login !== undefined) headers['Authorization'] = login;
  return {
    method,
    url: (urls[index] ?? '').replace(/\/$/, '') + path,
    headers,
    body,
    timeoutMs: ownTimeoutMs ?? timeoutMs,
    tls,
  };
}

function readAnswer(status: number, body: string): Result<readonly InfluxSeries[], string> {
  const parsed = jsonObject(body);
  if (status !== 200 || !parsed.ok) return err(errorOf(status, body));
  const answer = parsed.value;
  if (typeof answer['error'] === 'string') return err(answer['error']);
  if (!Array.isArray(answer['results'])) return err(errorOf(status, body));
  const series: InfluxSeries[] = [];
  for (const result of listOf(answer['results'])) {
    if (typeof result['error'] === 'string') return err(result['error']);
    for (const item of listOf(result['series'])) {
      const { name, tags, columns, values } = item;
      series.push({
        name: typeof name === 'string' ? name : '',
        ...(typeof tags === 'object' && { tags: { ...tags } }),
        columns: Array.isArray(columns) ? columns.map(String) : [],
        values: Array.isArray(values) ? values.filter((row): row is readonly unknown[] => Array.isArray(row)) : [],
      });
    }
  }
  return ok(series);
}

function errorOf(status: number, body: string): string {
  const parsed = jsonObject(body);
  // InfluxDB 2 calls it `message`.
  const error = parsed.ok ? (parsed.value['error'] ?? parsed.value['message']) : undefined;
  return typeof error === 'string' ? error : `invalid response: code ${status}: body: ${body.slice(0, 200).trim()}`;
}

function listOf(value: unknown): readonly Readonly<Record<string, unknown>>[] {
  return Array.isArray(value) ? value.filter(isObject) : [];
}
