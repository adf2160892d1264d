/**
 * Checks that acknowledged data survives a crash (invariant 5 in resources/docs/internals/cluster.md). At the moment a member
 * sends a response, all data that the response acknowledges must already be on its disk.
 */
import { isObject } from '../base/values/shape.ts';
import { compareStamps } from '../cluster/hybrid-clock.ts';
import { isTableEntry, isMemberRecord, isRemovedRecord } from '../cluster/message-reader.ts';
import type { ClusterRequest, ClusterResponse } from '../cluster/messages.ts';
import type { PeerRequest } from '../alerts/wire/messages.ts';
import type { SimStore } from '../daemon/compose/virtual/sim-store.ts';
import type { LeavingAnswer } from './sim-rpc.ts';
import type { SimMember } from './sim-world.ts';

/** Describes any data that the response acknowledges but that is not yet on disk. Returns null if there is none. */
export function checkAcknowledgement(
  { store, id, member }: SimMember,
  { call, answer }: LeavingAnswer,
  hasBegun: (topic: string, timeNs: string) => boolean,
): string | null {
  if (!answer.ok) return null;
  if (call.request.service === 'cluster' && answer.value.service === 'cluster') {
    return checkCluster(store, call.request.message, answer.value.message);
  }
  // Skip the check for a member that is leaving the cluster, because it has already moved its data out of the store.
  const isLeaving = member?.clusterView().state !== 'initialized';
  // A `busy` response acknowledges nothing, so there is nothing to check. The publisher keeps the events.
  const isBusy = answer.value.message.kind === 'busy';
  const isAlerts = call.request.service === 'alerts' && !isLeaving && !isBusy;
  return isAlerts ? checkAlerts(store, id, call.request.message, hasBegun) : null;
}

function checkCluster(store: SimStore, request: ClusterRequest, response: ClusterResponse): string | null {
  switch (request.kind) {
    case 'invite': {
      if (response.kind !== 'invite' || response.outcome.kind !== 'joined') return null;
      const identity = store.rows('cluster-identity').get('self');
      const isStored = isObject(identity) && identity['clusterId'] === request.clusterId;
      return isStored ? null : `membership of cluster ${request.clusterId}`;
    }
    case 'push-handlers': {
      const rows = Array.from<unknown>(store.rows('cluster-handlers').values()).filter(isTableEntry);
      for (const entry of request.entries) {
        const row = rows.find(({ key }) => key === entry.key);
        const isCovered = row !== undefined && compareStamps(row.stamp, entry.stamp) >= 0;
        // A deleted handler's tombstone may be missing from the disk, because it is purged once all members have
        // acknowledged it.
        if (!isCovered && entry.definition !== null) return `handler ${entry.key}`;
      }
      return null;
    }
    case 'sync-members':
      for (const record of request.membership.members) {
        const row = store.rows('cluster-members').get(record.id);
        const isHeld = isMemberRecord(row) && row.epoch >= record.epoch;
        const isRemoved = removedEpoch(store, record.id) >= record.epoch;
        if (!isHeld && !isRemoved) return `member ${record.id} of epoch ${record.epoch}`;
      }
      return null;
    case 'tell-removed':
      if (response.kind !== 'tell-removed' || !response.isKnown) return null;
      return removedEpoch(store, request.member) >= request.epoch ? null : `removal from cluster ${request.clusterId}`;
    default:
      return null;
  }
}

function checkAlerts(
  store: SimStore,
  self: string,
  request: PeerRequest,
  hasBegun: (topic: string, timeNs: string) => boolean,
): string | null {
  switch (request.kind) {
    case 'publications':
      for (const { key } of request.copies) {
        if (!store.rows('alert-pending').has(key) && !store.rows('alert-completed').has(key))
          return `publication ${key}`;
      }
      return null;
    case 'completions':
      for (const { key, topic, timeNs, owners } of request.completions) {
        // A completion is another owner's notice that it has handled the event. A member that has already started
        // handling the event need not store that notice, because it will store its own completion when it finishes.
        const isMissing = owners.some((owner) => owner === self) && !store.rows('alert-completed').has(key);
        if (isMissing && !hasBegun(topic, timeNs)) return `completion ${key}`;
      }
      return null;
    default:
      return null;
  }
}

function removedEpoch(store: SimStore, member: string): number {
  const row: unknown = store.rows('cluster-removed').get(member);
  return isRemovedRecord(row) ? row.epoch : 0;
}
