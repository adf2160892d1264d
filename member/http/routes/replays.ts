/**
 * `/replays` (http-api.md#replays). While a replay runs, the outputs of its `httpOut` nodes are served under the
 * replay's path, so they don't mix with those of the live task.
 */
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import type { Replay } from '../../tasks/recordings/recording.ts';
import type { ReplayService } from '../../services/recordings/replay-service.ts';
import { basePath } from '../../api/paths.ts';
import { failure, json, type PlainReply } from '../exchange.ts';
import type { GoJson } from '../../io/documents/go-json.ts';
import type { Route } from '../router.ts';
import { collectionRoutes, listPage, outputReply, workOn, type Work } from './collection.ts';
import { selfLink, statsView } from './task-view.ts';

const path = `${basePath}/replays`;
const fields = ['link', 'id', 'recording', 'task', 'recording-time', 'clock', 'date', 'error', 'status', 'progress'];

export function replayRoutes(api: ReplayService): readonly Route[] {
  const post = (pattern: string, begin: Work<Replay>): Route => ({
    method: 'POST',
    pattern,
    handle: (exchange) => workOn(exchange, begin, (replay) => json(replayView(replay), 201)),
  });
  return [
    ...collectionRoutes({
      path,
      kind: 'replay',
      list: (exchange) =>
        listPage(exchange, 'replays', fields, api.list(), (replay, field) => replayView(replay)[field]),
      show: (id) => show(id, api),
      remove: (id) => api.remove(id),
    }),
    post(path, (body) => api.replay(body)),
    post(`${path}/batch`, (body) => api.replayBatch(body)),
    post(`${path}/query`, (body) => api.replayQuery(body)),
  ];
}

function replayView(replay: Replay): Readonly<Record<string, GoJson>> {
  const { id, task, recording, hasRecordingTime, clock, dateNs, error, status, progress, stats } = replay;
  return {
    link: selfLink(`${path}/${id}`),
    id,
    task,
    recording,
    'recording-time': hasRecordingTime,
    clock,
    date: formatRfc3339(dateNs),
    error,
    status,
    progress,
    stats: status === 'finished' && stats !== null ? statsView(stats) : {},
  };
}

function show(id: string, api: ReplayService): PlainReply {
  const slash = id.indexOf('/');
  if (slash > 0) {
    const output = api.output(id.slice(0, slash), id.slice(slash + 1));
    if (output !== undefined) return outputReply(output);
  }
  const replay = api.get(id);
  if (replay === undefined) return failure(404, 'could not find replay: no replay exists');
  return json(replayView(replay), replay.status === 'running' ? 202 : 200);
}
