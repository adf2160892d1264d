/**
 * The page's copy of the lab: the host's last state, the health of the links, the reasons for suspicions, and the
 * status log. The functions here are pure. They take the old copy, a notice from the host and the time, and return the new
 * copy.
 */
import type { HostState } from '../../electron/contract/state.ts';
import { applyChanges } from '../../electron/contract/apply-change.ts';
import type { ObservationNotice, PastChange, StateNotice } from '../../electron/contract/notices.ts';
import { emptyFacts, observe, type GossipFacts } from './gossip-facts.ts';
import { emptyStatusLog, recordState, withPast, type StatusLog } from './status-log.ts';

/** While the connection status is `lost`, the last known state stays on screen, labelled with its age. */
export type Connection = 'connecting' | 'live' | 'lost';

export interface World {
  readonly connection: Connection;
  /** When `connection` last changed, in wall-clock milliseconds. */
  readonly connectionSince: number;
  readonly host: HostState | null;
  /**
   * The latest state reported by the host process, normally the same as `host`. The two differ after the host process
   * has exited (which stops the lab) and a new one has replaced it. `host` then keeps the old state on screen, and
   * `latest` holds the new process's state (see `hasEnded`).
   */
  readonly latest: HostState | null;
  /** Sequence number of the last notice applied. */
  readonly seq: number;
  /**
   * The page has received every change to this lab since this time. It is reset when a snapshot arrives or another lab
   * is opened.
   */
  readonly seenSince: number;
  readonly facts: GossipFacts;
  readonly statusLog: StatusLog;
}

export const emptyWorld: World = {
  connection: 'connecting',
  connectionSince: 0,
  host: null,
  latest: null,
  seq: 0,
  seenSince: 0,
  facts: emptyFacts,
  statusLog: emptyStatusLog,
};

/** If `gap` is true, a notice was missed. The state is then unchanged, and the caller must request a new snapshot. */
export function takeStateNotice(
  world: World,
  notice: StateNotice,
  at: number,
): { readonly world: World; readonly gap: boolean } {
  if (notice.kind === 'snapshot')
    return { world: { ...withHost(world, notice.state, notice.seq, at), seenSince: at }, gap: false };
  if (world.latest === null || notice.seq !== world.seq + 1) return { world, gap: notice.seq > world.seq };
  return { world: withHost(world, applyChanges(world.latest, notice.changes), notice.seq, at), gap: false };
}

export function takeObservations(world: World, notices: readonly ObservationNotice[], at: number): World {
  const members = world.host?.members ?? [];
  const facts = observe(world.facts, notices, members, at);
  return facts === world.facts ? world : { ...world, facts };
}

/** Adds earlier changes from the lab's journal to the status log. They come from the `lab.past` request. */
export function takePast(world: World, changes: readonly PastChange[]): World {
  const { host, statusLog, seenSince } = world;
  return host === null ? world : { ...world, statusLog: withPast(statusLog, host, changes, seenSince) };
}

export function takeLoss(world: World, at: number): World {
  if (world.host === null) return world;
  const connectionSince = world.connection === 'lost' ? world.connectionSince : at;
  return { ...world, connection: 'lost', connectionSince, latest: world.host };
}

/**
 * True if the host process was replaced, and the lab on screen stopped when the old host exited. The user can restart
 * the lab.
 */
export function hasEnded(world: World): boolean {
  return world.latest !== world.host;
}

function withHost(world: World, host: HostState, seq: number, at: number): World {
  const wasRunning = world.connection === 'lost' && world.host?.lab.status === 'running';
  if (wasRunning && /^(planned|stopped)$/.test(host.lab.status)) return { ...world, latest: host, seq };
  const isSameLab = world.host?.lab.plan.dir === host.lab.plan.dir;
  return {
    ...world,
    connection: 'live',
    connectionSince: world.connection === 'live' ? world.connectionSince : at,
    seenSince: isSameLab ? world.seenSince : at,
    host,
    latest: host,
    seq,
    statusLog: recordState(world.statusLog, world.host, host, at),
  };
}
