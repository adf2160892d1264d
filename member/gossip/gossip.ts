/**
 * Gossip-based membership: who is in the cluster and who is alive. It uses the wire format and behaviour of
 * hashicorp/memberlist (SWIM with the Lifeguard refinements), so our members and real memberlist nodes can share one
 * cluster. `resources/docs/internals/membership.md#gossip` describes the protocol.
 *
 * The protocol guarantees that every member learns of every change in bounded time, through gossip or, failing that, a
 * full sync. A member that responds to probes is never declared dead. No network input can make the core throw or use
 * unbounded memory. It must not depend on sockets, clocks, or the meaning of members' metadata.
 *
 * The caller's loop is the same for every core (`base/core.ts`). Outputs must be processed in order, but none has to
 * wait for a disk write. To rejoin after leaving, or to join as another member, create a new instance.
 *
 * ```js
 * const gossip = createGossip({ name: 'm1', advertise: { host: '10.0.0.1', port: 7946 }, meta, settings, random });
 * perform(gossip.step({ kind: 'start' }, now()));
 * const command = { kind: 'join', addresses: ['10.0.0.2:7946'] };
 * perform(gossip.step({ kind: 'command', request: 1, command }, now())); // dials 10.0.0.2
 * wakeAt(gossip.nextDeadline());
 * ```
 *
 * We differ from hashicorp/memberlist on purpose in these points.
 *
 * - If our own process was paused, probes and suspicions are extended by that time (invariant 6).
 * - Messages are dropped if a name is empty, too long or not UTF-8, an address has neither 4 nor 16 bytes, or the
 *   metadata is too large.
 * - A packet unpacks to at most 40 MiB. At most 16,384 records are kept, and unfinished streams are limited too.
 * - A refutation is queued under our name, not our address. The wire shows no difference.
 * - An alive message at incarnation 0 about an unknown member leaves no record. Incarnations stop at 2³² − 1.
 * - If the cluster refuses a record (rule D29), only that record is dropped. The rest of a full sync still counts.
 *
 * A lab's link faults act in the sender's sockets. A member doesn't always know who has opened an incoming stream. So
 * its reply to a full sync can get through a link that is cut in one direction.
 *
 * The interface is `input.ts`, `output.ts` and `options.ts`, and this file handles the inputs and deadlines. The rest
 * is in these files:
 *
 * - Alive, suspect and dead: `membership.ts`, `suspicion.ts`.
 * - Probing: `probe.ts`, `relay.ts`, `awareness.ts`.
 * - What is added to packets: `dissemination.ts`, `broadcast-queue.ts`.
 * - The full sync: `full-sync.ts`, `streams.ts`.
 * - Joining and leaving: `join.ts`, `commands.ts`.
 * - Limits and the wire format: `inbound-packet.ts`, `settings.ts`, `wire/`.
 */
import { assert } from '../base/errors/assert.ts';
import type { Core } from '../base/cores/core.ts';
import { earliest, never, type Millis } from '../base/time/deadline.ts';
import { randomFloat } from '../base/cores/random.ts';
import { expireBroadcastWaits, handleCommand } from './commands.ts';
import { gossipToSome } from './dissemination.ts';
import { syncWithSomebody } from './full-sync.ts';
import { handlePacket } from './inbound-packet.ts';
import type { GossipInput } from './input.ts';
import { handleResolved } from './join.ts';
import { viewOf } from './member-table.ts';
import { announceOurselves, expireSuspicions } from './membership.ts';
import type { GossipOptions } from './options.ts';
import type { GossipMember, GossipOutput } from './output.ts';
import { advanceProbe, handlePacketFailure, probeDeadline, startProbe } from './probe.ts';
import { expireRelays } from './relay.ts';
import { fullSyncIntervalMs } from './scaling.ts';
import { createState, type GossipState } from './state.ts';
import { handleStreamOutcome } from './stream-outcomes.ts';
import {
  acceptStream,
  expireStreams,
  handleConnected,
  handleStreamBytes,
  handleStreamEnd,
  handleStreamFailure,
} from './streams.ts';

/** The gossip state machine. Its first input must be `start`. */
export interface Gossip extends Core<GossipInput, GossipOutput> {
  /**
   * Returns all known records, sorted by name. This includes our own record and those of dead or departed members that
   * have not been removed yet.
   */
  members(): readonly GossipMember[];
  readonly name: string;
  /** This member's estimate of its own health, from 0 (healthy) to 7 (worst). */
  healthScore(): number;
}

/** The options come from the application, not from the network, so they are checked with assertions. */
export function createGossip(options: GossipOptions): Gossip {
  const state = createState(options);
  return {
    name: options.name,
    step(input, { nowMs }) {
      advanceClock(state, nowMs);
      skipIdleTicks(state);
      dispatch(state, input);
      const { outputs } = state;
      state.outputs = [];
      return outputs;
    },
    nextDeadline: () => nextDeadline(state),
    members: () =>
      state.members
        .all()
        .map(viewOf)
        .sort((a, b) => (a.name < b.name ? -1 : 1)),
    healthScore: () => state.awareness.score,
  };
}

/** If an input arrives this long after a deadline, the process must have been paused or starved of CPU time. */
const stallMs = 500;

/**
 * Advances the clock. After a pause, the deadlines of active probes and suspicions are extended by the length of the
 * pause, because responses may still be waiting unread in the socket's buffer.
 */
function advanceClock(state: GossipState, nowMs: Millis): void {
  const heardMs = Math.max(state.nowMs, nextDeadline(state));
  state.nowMs = Math.max(state.nowMs, nowMs);
  const lostMs = state.nowMs - heardMs;
  if (lostMs < stallMs) return;
  if (state.probe !== null) {
    if (state.probe.directDeadlineMs !== null) state.probe.directDeadlineMs += lostMs;
    state.probe.deadlineMs += lostMs;
  }
  for (const [name, suspicion] of state.suspicions) {
    state.suspicions.set(name, {
      ...suspicion,
      startedMs: suspicion.startedMs + lostMs,
      deadlineMs: suspicion.deadlineMs + lostMs,
    });
  }
}

function dispatch(state: GossipState, input: GossipInput): void {
  switch (input.kind) {
    case 'start':
      start(state);
      return;
    case 'wake':
      wake(state);
      return;
    case 'command':
      handleCommand(state, input.request, input.command);
      return;
    case 'packet':
      handlePacket(state, input.from, input.bytes);
      return;
    case 'packet-failed':
      handlePacketFailure(state, input.to);
      return;
    case 'host-resolved':
      handleResolved(state, input.query, input.hosts, input.error);
      return;
    case 'stream-accepted':
      acceptStream(state, input.stream, input.from);
      return;
    case 'stream-connected':
      handleStreamOutcome(state, handleConnected(state, input.stream));
      return;
    case 'stream-bytes':
      handleStreamOutcome(state, handleStreamBytes(state, input.stream, input.bytes));
      return;
    case 'stream-ended':
      handleStreamOutcome(state, handleStreamEnd(state, input.stream));
      return;
    case 'stream-failed':
      handleStreamOutcome(state, handleStreamFailure(state, input.stream, input.reason));
      return;
  }
}

function start(state: GossipState): void {
  assert(state.startedMs === never, 'a gossip machine must be started only once');
  const { settings, nowMs } = state;
  state.startedMs = nowMs;
  state.nextProbeMs = nextTick(state, settings.probeIntervalMs);
  state.nextGossipMs = nextTick(state, settings.gossipIntervalMs);
  if (settings.fullSyncIntervalMs > 0) {
    // A random offset keeps members that started together from syncing at the same time.
    state.nextFullSyncMs = nowMs + Math.floor((1 + randomFloat(state.options.random)) * settings.fullSyncIntervalMs);
  }
  announceOurselves(state, state.options.meta, null);
}

/**
 * Ticks fire at whole multiples of their interval after startup. Missed ticks are skipped. If the interval is 0, no
 * ticks fire.
 */
function nextTick(state: GossipState, intervalMs: number): Millis {
  if (intervalMs <= 0) return never;
  return state.startedMs + intervalMs * (Math.floor((state.nowMs - state.startedMs) / intervalMs) + 1);
}

/** Skips the probe and gossip ticks while no other members are known. Later ticks keep their original schedule. */
function skipIdleTicks(state: GossipState): void {
  if (!isAlone(state)) return;
  const { settings, nowMs } = state;
  if (state.nextProbeMs <= nowMs) state.nextProbeMs = nextTick(state, settings.probeIntervalMs);
  if (state.nextGossipMs <= nowMs) state.nextGossipMs = nextTick(state, settings.gossipIntervalMs);
}

function isAlone(state: GossipState): boolean {
  return state.members.size <= 1;
}

/**
 * Runs everything that is due. Expired probes are handled first, so that a new probe can start at the same instant that
 * the previous one ends.
 */
function wake(state: GossipState): void {
  for (const outcome of expireStreams(state)) handleStreamOutcome(state, outcome);
  expireRelays(state);
  advanceProbe(state);
  expireSuspicions(state);
  expireBroadcastWaits(state);
  const { settings } = state;
  if (state.nextProbeMs <= state.nowMs) {
    state.nextProbeMs = nextTick(state, settings.probeIntervalMs);
    startProbe(state);
  }
  if (state.nextGossipMs <= state.nowMs) {
    state.nextGossipMs = nextTick(state, settings.gossipIntervalMs);
    gossipToSome(state);
  }
  if (state.nextFullSyncMs <= state.nowMs) {
    state.nextFullSyncMs = state.nowMs + fullSyncIntervalMs(settings.fullSyncIntervalMs, state.members.size);
    syncWithSomebody(state);
  }
}

function nextDeadline(state: GossipState): Millis {
  let deadline = state.nextFullSyncMs;
  if (!isAlone(state)) deadline = earliest(deadline, state.nextProbeMs, state.nextGossipMs);
  if (state.probe !== null) deadline = Math.min(deadline, probeDeadline(state.probe));
  for (const timed of [state.suspicions, state.relays, state.streams, state.broadcastWaits]) {
    for (const { deadlineMs } of timed.values()) deadline = Math.min(deadline, deadlineMs);
  }
  return deadline;
}
