/** The `/cluster` routes: membership and this member's observations (http-api.md#cluster). */
import type { ServerResponse } from 'node:http';
import { crc32 } from 'node:zlib';
import type { ClusterComparison, ClusterTopics, ClusterTraffic, ClusterView } from '../../api/cluster-routes.ts';
import type { MemberDuties } from '../../api/duties.ts';
import type { LoadedDefinition, loadedList } from '../../api/loaded.ts';
import type { MemberReport } from '../../api/member-report.ts';
import type { OperationError } from '../../api/operation-error.ts';
import {
  clusterPath,
  clusterTopicsPath,
  membersPath,
  trafficPath,
  basePath,
  dutiesPath,
  loadedPath,
  receiversPath,
  sharedTasksPath,
  sourcesPath,
} from '../../api/paths.ts';
import type { ListedReceivers } from '../../api/receivers.ts';
import type { ClusterBody, clusterBody, clusterTopicsBody, trafficBody } from '../../api/routes/cluster.ts';
import type { Sent } from '../../api/routes/route.ts';
import type { SharedTasksView } from '../../api/shared-tasks.ts';
import type { MemberSources } from '../../api/sources.ts';
import type { StampedObservation } from '../../base/cores/observation.ts';
import type { Result } from '../../base/errors/result.ts';
import { isWireObject } from '../../base/values/wire-value.ts';
import { withoutSecrets } from '../../services/users/without-secrets.ts';
import { failure, json, noContent, quickList, replyOf, type Exchange, type PlainReply } from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Route } from '../router.ts';
import { lineBatcher } from './line-batcher.ts';

export interface ClusterApi {
  view(): ClusterView;
  topics(): ClusterTopics;
  receivers(topic: string | undefined, inbox: string): ListedReceivers;
  add(
    rpcAddress: string,
  ): Promise<
    Result<
      { readonly view: ClusterView; readonly wasAlreadyThere: boolean; readonly handlersSetAside: readonly string[] },
      OperationError
    >
  >;
  remove(
    id: string,
  ): Promise<
    Result<
      { readonly undelivered: number; readonly wasTold: boolean; readonly historyFrom: string | null },
      OperationError
    >
  >;
  /** Rotates the cluster's keys. Returns the members that are not using the new keys yet. */
  rotateKeys(): Promise<Result<readonly string[], OperationError>>;
  /**
   * Lists the files in `removed/`, which hold data that is no longer used: handlers whose IDs were already taken when
   * this member joined (rule D9), the handlers and topic states it had before it was removed (rule D11), and the
   * versions of tasks that shared saves have displaced (rule D46).
   */
  setAside(): Promise<readonly string[]>;
  /**
   * Problems that do not stop the member, such as members having different cluster-wide settings (rules D4, D6, D28).
   */
  warnings(): readonly string[];
  duties(): MemberDuties;
  report(): MemberReport | undefined;
  /** Null for a standalone member. */
  comparison(): ClusterComparison | null;
  sharedScriptHandlers(): ClusterBody['shared-script-handlers'];
  sharedTasks(): SharedTasksView;
  traffic(): ClusterTraffic;
  loaded(): readonly LoadedDefinition[];
  sources(): MemberSources;
  readonly observations: {
    after(seq: number): readonly StampedObservation[];
    subscribe(listener: (observation: StampedObservation) => void): () => void;
  };
}

/**
 * Maximum amount of data to buffer for a slow reader before the stream is closed. The reader can reconnect and use the
 * `after` parameter to resume where it left off.
 */
const backlogLimitBytes = 8 * 1024 * 1024;

function receiversRoute(api: Pick<ClusterApi, 'receivers'>): Route {
  return {
    method: 'GET',
    pattern: basePath + receiversPath,
    // The answer for an `inbox` would confirm a guessed address.
    handle: ({ query, hidesSecrets }) =>
      quickList(api.receivers(query.all('topic')[0], hidesSecrets === true ? '' : query.get('inbox'))),
  };
}

export function clusterRoutes(api: ClusterApi): readonly Route[] {
  const cluster = basePath + clusterPath;
  return [
    { method: 'GET', pattern: cluster, handle: (exchange) => json(clusterJson(exchange, api)) },
    { method: 'POST', pattern: basePath + membersPath, handle: (exchange) => addMember(exchange, api) },
    {
      method: 'DELETE',
      pattern: `${cluster}/members/`,
      handle: async (exchange) => {
        const id = exchange.path.slice(cluster.length + '/members/'.length);
        if (id === '') return failure(400, 'must specify member id on path');
        return replyOf(await api.remove(id), ({ undelivered, wasTold, historyFrom }) =>
          undelivered === 0 && wasTold && historyFrom === null
            ? noContent
            : json({
                undelivered,
                'was-told': wasTold,
                ...(historyFrom !== null && { 'history-complete-from': historyFrom }),
              }),
        );
      },
    },
    {
      method: 'POST',
      pattern: `${cluster}/keys`,
      handle: async () => replyOf(await api.rotateKeys(), (members) => json({ 'waiting-for': members })),
    },
    { method: 'GET', pattern: `${cluster}/removed`, handle: async () => json({ removed: await api.setAside() }) },
    {
      method: 'GET',
      pattern: basePath + loadedPath,
      handle: () => json({ loaded: api.loaded() } satisfies Sent<typeof loadedList>),
    },
    { method: 'GET', pattern: basePath + dutiesPath, handle: () => quickList(api.duties()) },
    receiversRoute(api),
    { method: 'GET', pattern: basePath + sharedTasksPath, handle: () => quickList(api.sharedTasks()) },
    { method: 'GET', pattern: basePath + sourcesPath, handle: () => json(api.sources()) },
    {
      method: 'GET',
      pattern: basePath + trafficPath,
      handle: () => json({ ...api.traffic() } satisfies Sent<typeof trafficBody>),
    },
    { method: 'GET', pattern: basePath + clusterTopicsPath, handle: () => json(topicsJson(api.topics())) },
    {
      method: 'GET',
      pattern: `${cluster}/observations`,
      isPlain: true,
      handle: (exchange) => {
        const after = exchange.query.get('after');
        if (after !== '' && !/^\d{1,15}$/.test(after))
          return failure(400, `invalid after parameter ${JSON.stringify(after)}: must be the number of an observation`);
        const oneIn = exchange.query.get('one-in') || '1';
        if (!/^[1-9]\d{0,8}$/.test(oneIn))
          return failure(400, `invalid one-in parameter ${JSON.stringify(oneIn)}: must be a whole number from 1`);
        return {
          kind: 'stream',
          write: (response) =>
            streamObservations(response, { after: Number(after), oneIn: Number(oneIn) }, exchange, api),
        };
      },
    },
  ];
}

async function addMember(exchange: Exchange, api: ClusterApi): Promise<PlainReply> {
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, `invalid JSON: ${body.error}`);
  const rpc = isWireObject(body.value) ? body.value['rpc'] : undefined;
  if (typeof rpc !== 'string' || !/^(?:\[[^\]]+\]|[^:\s]+):\d{1,5}$/.test(rpc)) {
    return failure(400, 'rpc must be the host:port of a member\'s RPC service, as in {"rpc":"kapacitor-2:9091"}');
  }
  return replyOf(await api.add(rpc), ({ view, wasAlreadyThere, handlersSetAside }) =>
    json({
      ...viewJson(view, api.warnings()),
      'was-already-there': wasAlreadyThere ? true : undefined,
      'handlers-set-aside': handlersSetAside.length === 0 ? undefined : handlersSetAside,
    }),
  );
}

function clusterJson({ hidesSecrets, showsDigests }: Exchange, api: ClusterApi): Sent<typeof clusterBody> {
  const hidden = hidesSecrets === true ? 'hidden' : undefined;

  return {
    ...viewJson(api.view(), api.warnings()),
    report: api.report(),
    comparison: api.comparison() ?? undefined,
    'shared-script-handlers': api.sharedScriptHandlers(),
    definitions: showsDigests === true ? 'digests' : hidden,
  };
}

function viewJson(view: ClusterView, warnings: readonly string[]): Sent<typeof clusterBody> {
  return {
    state: view.state,
    'cluster-id': view['cluster-id'],
    'member-id': view['member-id'],
    members: view.members.map((member) => ({ ...member })),
    warnings,
  };
}

function topicsJson({ topics, backlogs = [] }: ClusterTopics): Sent<typeof clusterTopicsBody> {
  return {
    topics: topics.map((topic) => ({ ...topic, owners: topic.owners.map((owner) => ({ ...owner })) })),
    backlogs: backlogs.length === 0 ? undefined : backlogs,
  };
}

/**
 * Streams observations as JSON lines until the client disconnects. Past observations with a number higher than `after`
 * are sent first, followed by new ones as they occur. All members choose the same one in `oneIn` alert events.
 */
async function streamObservations(
  response: ServerResponse,
  { after, oneIn }: { readonly after: number; readonly oneIn: number },
  { hidesSecrets }: Exchange,
  api: ClusterApi,
): Promise<void> {
  response.writeHead(200, { 'Content-Type': 'application/x-ndjson; charset=utf-8', 'Cache-Control': 'no-store' });
  response.flushHeaders();
  const addLine = lineBatcher((chunk) => {
    if (!response.destroyed && !response.writableEnded) response.write(chunk);
    if (response.writableLength > backlogLimitBytes) response.destroy();
  });
  const write = (observation: StampedObservation): void => {
    const isChosen = oneIn === 1 || !('key' in observation) || crc32(observation.key) % oneIn === 0;
    if (isChosen) addLine(JSON.stringify(hidesSecrets === true ? withoutSecrets(observation) : observation));
  };
  for (const observation of api.observations.after(after)) write(observation);
  const unsubscribe = api.observations.subscribe(write);
  await new Promise<void>((resolve) => response.once('close', resolve));
  unsubscribe();
}
