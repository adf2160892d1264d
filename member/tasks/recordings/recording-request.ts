/** Reads the requests that start recordings and replays. Checks run in the same order as in Kapacitor 1.5.4. */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { parseRfc3339, zeroTimeNs } from '../../base/time/rfc3339.ts';
import type { TaskType } from '../../pipeline/task-types.ts';
import { badRequest, invalidId, type ApiError } from '../api-error.ts';
import { isValidId } from '../task.ts';
import { readBody, type RequestBody } from '../task-request.ts';
import { isWireList, isWireObject, type WireObject, type WireValue } from '../../base/values/wire-value.ts';
import type { RecordedWrite } from './recorded-data.ts';
import type { ReplayClock } from './recording.ts';

export interface RecordBatchRequest {
  readonly id: string;
  readonly task: string;
  readonly startNs: bigint;
  readonly stopNs: bigint;
}

export interface RecordQueryRequest {
  readonly id: string;
  readonly query: string;
  readonly type: TaskType;
  readonly cluster: string;
}

export interface ReplayRequest {
  readonly id: string;
  readonly task: string;
  readonly hasRecordingTime: boolean;
  readonly clock: ReplayClock;
}

export interface RequestContext {
  readonly nowNs: bigint;
  readonly newId: () => string;
}

export function readRecordStream(
  body: WireValue,
  context: RequestContext,
): Result<Omit<RecordBatchRequest, 'startNs'>, ApiError> {
  const read = readTimedBody(body, ['task'], ['stop']);
  if (!read.ok) return read;
  const id = readId('recording', read.value.object, context);
  // Without a stop time, the recording ends as soon as the first point arrives.
  return id.ok ? ok({ id: id.value, task: read.value.texts.task, stopNs: read.value.times.stop ?? zeroTimeNs }) : id;
}

export function readRecordBatch(body: WireValue, context: RequestContext): Result<RecordBatchRequest, ApiError> {
  const read = readTimedBody(body, ['task'], ['start', 'stop']);
  if (!read.ok) return read;
  const { texts, times } = read.value;
  const id = readId('recording', read.value.object, context);
  if (!id.ok) return id;
  const startNs = times.start;
  if (startNs === undefined) return err(badRequest('must provide start time'));
  return ok({ id: id.value, task: texts.task, startNs, stopNs: times.stop ?? context.nowNs });
}

export function readRecordQuery(body: WireValue, context: RequestContext): Result<RecordQueryRequest, ApiError> {
  const read = readBody(body, ['query', 'type', 'cluster']);
  if (!read.ok) return read;
  const { query, type, cluster } = read.value.texts;
  if (type !== '' && type !== 'stream' && type !== 'batch') return err(badRequest(`unknown TaskType ${type}`));
  const id = readId('recording', read.value.object, context);
  if (!id.ok) return id;
  if (query === '') return err(badRequest('must provide query'));
  // Kapacitor 1.5.4 accepts an empty type and then crashes, so reject it here.
  if (type === '') return err(badRequest('must provide type, "stream" or "batch"'));
  return ok({ id: id.value, query, type, cluster });
}

interface RecordPointsRequest {
  readonly id: string;
  readonly writes: readonly RecordedWrite[];
}

export function readRecordPoints(body: WireValue, context: RequestContext): Result<RecordPointsRequest, ApiError> {
  const read = readBody(body, []);
  if (!read.ok) return read;
  const id = readId('recording', read.value.object, context);
  if (!id.ok) return id;
  const given = read.value.object['writes'];
  const writes: RecordedWrite[] = [];
  for (const write of isWireList(given) ? given : []) {
    const { db, rp, lines } = isWireObject(write) ? write : {};
    if (typeof db !== 'string' || typeof rp !== 'string' || typeof lines !== 'string')
      return err(badRequest('each write must have db, rp and lines, all strings'));
    writes.push({ db, rp, lines });
  }
  return writes.length === 0 ? err(badRequest('must provide writes')) : ok({ id: id.value, writes });
}

export function readReplay(
  body: WireValue,
  context: RequestContext,
): Result<ReplayRequest & { readonly recording: string }, ApiError> {
  const read = readReplayBody(body, ['recording'], [], context);
  return read.ok ? ok({ ...read.value.request, recording: read.value.texts.recording }) : read;
}

export function readReplayBatch(
  body: WireValue,
  context: RequestContext,
): Result<ReplayRequest & { readonly startNs: bigint | undefined; readonly stopNs: bigint }, ApiError> {
  const read = readReplayBody(body, [], ['start', 'stop'], context);
  if (!read.ok) return read;
  const { request, times } = read.value;
  return ok({ ...request, startNs: times.start, stopNs: times.stop ?? context.nowNs });
}

export function readReplayQuery(
  body: WireValue,
  context: RequestContext,
): Result<ReplayRequest & { readonly query: string; readonly cluster: string }, ApiError> {
  const read = readReplayBody(body, ['query', 'cluster'], [], context);
  if (!read.ok) return read;
  const { query, cluster } = read.value.texts;
  return query === '' ? err(badRequest('must provide query')) : ok({ ...read.value.request, query, cluster });
}

type TimeName = 'start' | 'stop';

interface TimedBody<Name extends string> extends RequestBody<Name> {
  /** The request's timestamps. A timestamp is undefined if the request omits it or sets it to Go's zero time. */
  readonly times: { readonly [Time in TimeName]?: bigint };
}

function readReplayBody<Name extends string>(
  body: WireValue,
  texts: readonly Name[],
  times: readonly TimeName[],
  context: RequestContext,
): Result<TimedBody<Name> & { readonly request: ReplayRequest }, ApiError> {
  const read = readTimedBody(body, ['task', 'clock', ...texts], times);
  if (!read.ok) return read;
  const { task, clock } = read.value.texts;
  if (clock !== '' && clock !== 'fast' && clock !== 'real') return err(badRequest(`unknown Clock ${clock}`));
  const hasRecordingTime = read.value.object['recording-time'] ?? false;
  if (typeof hasRecordingTime !== 'boolean')
    return err(badRequest('invalid JSON: recording-time must be true or false'));
  const id = readId('replay', read.value.object, context);
  if (!id.ok) return id;
  const request = { id: id.value, task, hasRecordingTime, clock: clock === 'real' ? 'real' : 'fast' } as const;
  return ok({ ...read.value, request });
}

function readTimedBody<Name extends string>(
  body: WireValue,
  texts: readonly Name[],
  timeNames: readonly TimeName[],
): Result<TimedBody<Name>, ApiError> {
  const read = readBody(body, texts);
  if (!read.ok) return read;
  const times: { [Time in TimeName]?: bigint } = {};
  for (const name of timeNames) {
    const value = read.value.object[name] ?? null;
    if (value === null) continue;
    const time = typeof value === 'string' ? parseRfc3339(value) : undefined;
    if (time === undefined)
      return err(badRequest(`invalid JSON: ${name} must be a time such as "2006-01-02T15:04:05Z"`));
    if (time !== zeroTimeNs) times[name] = time;
  }
  return ok({ ...read.value, times });
}

function readId(kind: 'recording' | 'replay', body: WireObject, context: RequestContext): Result<string, ApiError> {
  const given = body['id'] ?? '';
  if (typeof given !== 'string') return err(badRequest('invalid JSON: id must be a string'));
  if (given === '') return ok(context.newId());
  return isValidId(given) ? ok(given) : err(invalidId(kind, given));
}
