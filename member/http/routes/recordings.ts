/** `/recordings` (http-api.md#recordings). */
import { recordingsPath, basePath } from '../../api/paths.ts';
import type { recordedData, recordingBody } from '../../api/routes/recordings.ts';
import type { Sent } from '../../api/routes/route.ts';
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import { isWireObject } from '../../base/values/wire-value.ts';
import type { Recording } from '../../tasks/recordings/recording.ts';
import type { GoJson } from '../../io/documents/go-json.ts';
import type { RecordingService } from '../../services/recordings/recording-service.ts';
import { failure, json, replyOf, type Exchange, type PlainReply } from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Route } from '../router.ts';
import { collectionRoutes, listPage, workOn, type Work } from './collection.ts';
import { type Linked, selfLink } from './task-view.ts';

const path = basePath + recordingsPath;
const fields = ['link', 'id', 'type', 'size', 'date', 'error', 'status', 'progress'];

export function recordingRoutes(api: RecordingService): readonly Route[] {
  const post = (kind: string, begin: Work<Recording>): Route => ({
    method: 'POST',
    pattern: `${path}/${kind}`,
    handle: (exchange) => workOn(exchange, begin, (recording) => json(recordingView(recording), 201)),
  });
  return [
    ...collectionRoutes({
      path,
      kind: 'recording',
      list: (exchange) =>
        listPage(exchange, 'recordings', fields, api.list(), (recording, field) => recordingView(recording)[field]),
      show: (id, exchange) => show(id, exchange, api),
      remove: (id) => api.remove(id),
    }),
    post('stream', (body) => api.recordStream(body)),
    post('batch', (body) => api.recordBatch(body)),
    post('query', (body) => api.recordQuery(body)),
    post('points', (body) => api.recordPoints(body)),
    { method: 'POST', pattern: `${path}/stop`, handle: (exchange) => stop(exchange, api) },
  ];
}

function recordingView(recording: Recording): Readonly<Record<string, GoJson>> {
  const { id, type, size, dateNs, error, status, progress } = recording;
  const link = selfLink(`${path}/${id}`);
  return { link, id, type, size, date: formatRfc3339(dateNs), error, status, progress } satisfies Linked<
    Sent<typeof recordingBody>
  > & { progress: number };
}

async function show(id: string, exchange: Exchange, api: RecordingService): Promise<PlainReply> {
  if (id.endsWith('/data')) return showData(id.slice(0, -'/data'.length), exchange, api);
  const recording = api.get(id);
  // As in 1.5.4, an unknown recording causes a server error.
  if (recording === undefined) return failure(500, 'error finding recording: no recording exists');
  return json(recordingView(recording), recording.status === 'running' ? 202 : 200);
}

const defaultLimit = 100_000;

async function showData(id: string, { query }: Exchange, api: RecordingService): Promise<PlainReply> {
  const limit = query.get('limit');
  if (!/^\d{0,9}$/.test(limit)) return failure(400, `limit must be a number of points, not ${JSON.stringify(limit)}`);
  const data = await api.data(id, limit === '' ? defaultLimit : Number(limit));
  if (!data.ok) return failure(data.error.status, data.error.message);
  const { points, fromNs, toNs, dbrps, writes, queries } = data.value;
  const timeOf = (time: bigint | null): string | null => (time === null ? null : formatRfc3339(time));
  return json({
    points,
    from: timeOf(fromNs),
    to: timeOf(toNs),
    dbrps: dbrps.map((dbrp) => ({ ...dbrp })),
    writes: writes.map((write) => ({ ...write })),
    queries,
  } satisfies Sent<typeof recordedData>);
}

async function stop(exchange: Exchange, api: RecordingService): Promise<PlainReply> {
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, body.error);
  const id = isWireObject(body.value) ? body.value['id'] : undefined;
  if (typeof id !== 'string') return failure(400, 'the body must contain a recording id');
  return replyOf(api.stop(id));
}
