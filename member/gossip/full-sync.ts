/**
 * Exchanges the full state with one peer. This recovers updates that gossip missed and gives a new member the complete
 * member list.
 */
import type { MemberStatus } from '../base/cores/observation.ts';
import { endpointOf } from './dissemination.ts';
import { handleAlive, handleDead, handleSuspect } from './membership.ts';
import { emitEvent, observeRejection, type GossipState } from './state.ts';
import type { Endpoint } from './input.ts';
import { dialStream } from './streams.ts';
import { findIncompatibility, parseVersions, versionBytes, type VersionedRecord } from './versions.ts';
import type { FullSync, SyncRecord } from './wire/message.ts';
import { writeStreamMessage } from './wire/message-codec.ts';

/** The statuses, indexed by their numeric value in the protocol. */
const statuses: readonly MemberStatus[] = ['alive', 'suspect', 'dead', 'left'];

const rangeByteCount = 5;

/** Starts a full sync with a random live member, unless such a sync is already running. */
export function syncWithSomebody(state: GossipState): void {
  for (const session of state.streams.values())
    if (session.kind === 'dialled' && session.purpose.kind === 'full-sync') return;
  const [partner] = state.members.pick(1, (record) => record.name !== state.name && record.status === 'alive');
  if (partner !== undefined) dialStream(state, endpointOf(partner), { kind: 'full-sync' }, ourState(state, false));
}

/** Encodes our full state as a message, including our own record. */
export function ourState(state: GossipState, isJoin: boolean): Uint8Array {
  const records = state.members.all().map((record): SyncRecord => {
    const { name, address, port, meta, incarnation } = record;
    return {
      name,
      address,
      port,
      meta,
      incarnation,
      state: statuses.indexOf(record.status),
      versions: versionBytes(record.versions),
    };
  });
  return writeStreamMessage({ kind: 'full-sync', isJoin, records, userState: state.userState });
}

/** Merges the state received from another member. Returns null on success, or the reason nothing was merged. */
export function mergeState(state: GossipState, from: Endpoint, sync: FullSync): string | null {
  const remote = sync.records.map((record) => versioned(record.name, record.state === 0, record.versions));
  const local = state.members
    .all()
    .map((record) => versioned(record.name, record.status === 'alive', versionBytes(record.versions)));
  const refusal = findIncompatibility(remote, local);
  if (refusal !== null) return refusal;
  for (const record of sync.records) {
    const flaw = mergeRecord(state, record);
    if (flaw !== null) observeRejection(state, from, flaw);
  }
  if (sync.userState.length > 0) emitEvent(state, { kind: 'user-state', state: sync.userState, isJoin: sync.isJoin });
  return null;
}

/** A member that the peer considers dead is only marked suspect here, so that it can still refute the claim. */
function mergeRecord(state: GossipState, record: SyncRecord): string | null {
  const { name: node, incarnation, address, port, meta, versions } = record;
  const status = statuses[record.state];
  switch (status) {
    case 'alive':
      return handleAlive(state, { kind: 'alive', incarnation, node, address, port, meta, versions });
    case 'left':
      handleDead(state, { kind: 'dead', incarnation, node, from: node });
      return null;
    case 'suspect':
    case 'dead':
      handleSuspect(state, { kind: 'suspect', incarnation, node, from: state.name });
      return null;
    default:
      return `state ${record.state} of a member`;
  }
}

function versioned(name: string, isAlive: boolean, versions: Uint8Array): VersionedRecord {
  return { name, isAlive, versions: parseVersions(versions), hasRange: versions.length >= rangeByteCount };
}
