/** The gRPC methods of a member, and the conversion between the cores' messages and bytes. */
import type { MethodDefinition } from '@grpc/grpc-js';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { Check } from '../../base/values/shape.ts';
import { searchAnswer, searchRequest } from '../../alerts/history/note-reader.ts';
import type { Found, Search } from '../../alerts/history/search.ts';
import { peerAnswer, peerRequests, readPeerAnswer, readPeerRequest } from '../../alerts/wire/message-reader.ts';
import type { PeerAnswer, PeerRequest } from '../../alerts/wire/messages.ts';
import {
  opinionsAnswer,
  opinionsRequest,
  type OpinionsAnswer,
  type OpinionsRequest,
} from '../../alerts/publishing/opinions.ts';
import {
  clusterRequests,
  clusterResponses,
  readClusterRequest,
  readClusterResponse,
} from '../../cluster/message-reader.ts';
import type { ClusterRequest, ClusterResponse } from '../../cluster/messages.ts';
import { setupAnswer, setupRequest, type SetupAnswer, type SetupRequest } from '../../cluster/setup.ts';
import { decodeMessage, encodeMessage } from './protobuf.ts';

/** All requests between members. */
export type MemberRequest =
  | { readonly service: 'cluster'; readonly message: ClusterRequest }
  | { readonly service: 'setup'; readonly message: SetupRequest }
  | { readonly service: 'alerts'; readonly message: PeerRequest }
  | { readonly service: 'tasks'; readonly message: OpinionsRequest }
  | { readonly service: 'history'; readonly message: Search };

export type MemberResponse =
  | { readonly service: 'cluster'; readonly message: ClusterResponse }
  | { readonly service: 'setup'; readonly message: SetupAnswer }
  | { readonly service: 'alerts'; readonly message: PeerAnswer }
  | { readonly service: 'tasks'; readonly message: OpinionsAnswer }
  | { readonly service: 'history'; readonly message: Found };

/**
 * One gRPC method, as used by both client and server. It encodes the messages of the cluster and alerts cores as bytes,
 * and decodes and validates them.
 */
export interface RpcMethod {
  readonly path: string;
  writeRequest(request: MemberRequest): Buffer;
  /** Decodes and validates a request. The error describes why the message is invalid. */
  readRequest(bytes: Buffer): Result<MemberRequest, string>;
  writeResponse(response: MemberResponse): Buffer;
  readResponse(bytes: Buffer): Result<MemberResponse, string>;
}

const clusterMethods: Readonly<Record<ClusterRequest['kind'], RpcMethod>> = {
  hello: clusterMethod('hello', 'Hello'),
  invite: clusterMethod('invite', 'Invite'),
  'settle-invitation': clusterMethod('settle-invitation', 'SettleInvitation'),
  'sync-members': clusterMethod('sync-members', 'SyncMembers'),
  'sync-handlers': clusterMethod('sync-handlers', 'SyncHandlers'),
  'push-handlers': clusterMethod('push-handlers', 'PushHandlers'),
  'tell-removed': clusterMethod('tell-removed', 'TellRemoved'),
  drain: clusterMethod('drain', 'Drain'),
  probe: clusterMethod('probe', 'Probe'),
};

const historyMethod: RpcMethod = {
  path: '/kapacitor.member.v1.Alerts/SearchHistory',
  writeRequest: ({ message }) => encodeMessage(searchRequest, message),
  readRequest: (bytes) => inService('history', readKind<Search>('history', searchRequest, bytes)),
  writeResponse: ({ message }) => encodeMessage(searchAnswer, message),
  readResponse: (bytes) => inService('history', readKind<Found>('history', searchAnswer, bytes)),
};

const alertsMethods: Readonly<Record<PeerRequest['kind'], RpcMethod>> = {
  publications: alertsMethod('publications', 'Publish'),
  completions: alertsMethod('completions', 'Complete'),
  ask: alertsMethod('ask', 'Ask'),
  deletion: alertsMethod('deletion', 'DeleteTopic'),
  sync: alertsMethod('sync', 'Sync'),
};

const opinionsMethod: RpcMethod = {
  path: '/kapacitor.member.v1.Tasks/Opinions',
  writeRequest: ({ message }) => encodeMessage(opinionsRequest, message),
  readRequest: (bytes) => inService('tasks', readKind<OpinionsRequest>('opinions', opinionsRequest, bytes)),
  writeResponse: ({ message }) => encodeMessage(opinionsAnswer, message),
  readResponse: (bytes) => inService('tasks', readKind<OpinionsAnswer>('opinions', opinionsAnswer, bytes)),
};

const setupMethod: RpcMethod = {
  path: '/kapacitor.member.v1.Cluster/Setup',
  writeRequest: ({ message }) => encodeMessage(setupRequest, message),
  readRequest: (bytes) => inService('setup', readKind<SetupRequest>('setup', setupRequest, bytes)),
  writeResponse: ({ message }) => encodeMessage(setupAnswer, message),
  readResponse: (bytes) => inService('setup', readKind<SetupAnswer>('setup', setupAnswer, bytes)),
};

export function methodOf(request: MemberRequest): RpcMethod {
  if (request.service === 'setup') return setupMethod;
  if (request.service === 'tasks') return opinionsMethod;
  if (request.service === 'history') return historyMethod;
  return request.service === 'cluster' ? clusterMethods[request.message.kind] : alertsMethods[request.message.kind];
}

export const allMethods: readonly RpcMethod[] = [
  ...Object.values(clusterMethods),
  setupMethod,
  ...Object.values(alertsMethods),
  opinionsMethod,
  historyMethod,
];

/** The method in grpc-js's format. It passes raw bytes through, because we convert and validate messages ourselves. */
export function definitionOf({ path }: RpcMethod): MethodDefinition<Buffer, Buffer> {
  const asItIs = (bytes: Buffer): Buffer => bytes;
  return {
    path,
    requestStream: false,
    responseStream: false,
    requestSerialize: asItIs,
    requestDeserialize: asItIs,
    responseSerialize: asItIs,
    responseDeserialize: asItIs,
  };
}

function clusterMethod(kind: ClusterRequest['kind'], name: string): RpcMethod {
  const request = clusterRequests[kind];
  const response = clusterResponses[kind];
  return {
    path: `/kapacitor.member.v1.Cluster/${name}`,
    writeRequest: ({ message }) => encodeMessage(request, message),
    readRequest: (bytes) => inService('cluster', readClusterRequest({ ...read(request, bytes), kind })),
    writeResponse: ({ message }) => encodeMessage(response, message),
    readResponse: (bytes) => inService('cluster', readClusterResponse({ ...read(response, bytes), kind })),
  };
}

function alertsMethod(kind: PeerRequest['kind'], name: string): RpcMethod {
  const request = peerRequests[kind];
  return {
    path: `/kapacitor.member.v1.Alerts/${name}`,
    writeRequest: ({ message }) => encodeMessage(request, message),
    readRequest: (bytes) => inService('alerts', readPeerRequest({ ...read(request, bytes), kind })),
    writeResponse: ({ message }) => encodeMessage(peerAnswer, message),
    readResponse: (bytes) => inService('alerts', readPeerAnswer(read(peerAnswer, bytes))),
  };
}

function readKind<Message>(kind: string, type: Check, bytes: Uint8Array): Result<Message, string> {
  const message = { ...read(type, bytes), kind };
  const problem = type(message, 'message');
  return problem === null ? ok(message as Message) : err(problem);
}

function inService<Service extends string, Message>(
  service: Service,
  read: Result<Message, string>,
): Result<{ readonly service: Service; readonly message: Message }, string> {
  return read.ok ? ok({ service, message: read.value }) : read;
}

/** Invalid bytes become an empty message, which fails the cores' validation. */
function read(type: Check, bytes: Uint8Array): Readonly<Record<string, unknown>> {
  try {
    return decodeMessage(type, bytes);
  } catch {
    return {};
  }
}
