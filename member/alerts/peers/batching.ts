/**
 * Says how long a message to another member waits, so that more can join it in the same call. A call costs far more
 * than an entry in it, so a busy member trades a little time for far fewer calls. On a quiet one, the first entry after
 * a pause goes at once.
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { PeersState } from './state.ts';

/** A member is busy from this many events per second. */
const busyRate = 30;

/**
 * Each wait is a share of `delayPerMemberMs`, but at most `quietMs`. On a busy member it is at most `busyMs` for each
 * peer, so that a member of a large cluster makes no more calls than one of a small cluster.
 */
const waits = {
  /** From the first event of a burst to the call that carries the burst to the first owner. */
  burst: { share: 1 / 100, quietMs: 0, busyMs: 5 },
  /** The same if this member is an owner too. The first owner may then be about to send its own copy. */
  echo: { share: 1 / 100, quietMs: 0, busyMs: 50 },
  /** The same for a copy to a later owner. No handler waits for it, so one call may as well carry the whole burst. */
  backup: { share: 1 / 100, quietMs: 0, busyMs: 25 },
  /** Between two calls with events. */
  publish: { share: 1 / 40, quietMs: 50, busyMs: 50 },
  /** Between two calls with completions for an owner. If the sender crashes meanwhile, these events are sent twice. */
  tellOwner: { share: 1 / 20, quietMs: 100, busyMs: 200 },
  /** The same for a member that doesn't own the topic, and only keeps its state up to date. */
  tellOther: { share: 1 / 4, quietMs: 1_000, busyMs: 500 },
  /** Before a spare copy is sent (see `isSpare`). Most events are complete by then. */
  spare: { share: 1 / 10, quietMs: 0, busyMs: 400 },
} as const;

export function waitMs(state: PeersState, kind: keyof typeof waits): Millis {
  const { share, quietMs, busyMs } = waits[kind];
  const limitMs = rateOf(state) >= busyRate ? busyMs * state.peers.size : quietMs;
  return Math.min(share * state.view.delayPerMemberMs, limitMs);
}

/** Call this for each event that this member publishes or completes. */
export function countEvent(state: PeersState): void {
  state.eventRate = { perSecond: rateOf(state) + 1, atMs: state.nowMs };
}

/** Events per second, averaged over about the last second. */
function rateOf({ eventRate, nowMs }: PeersState): number {
  return eventRate.perSecond * Math.exp((eventRate.atMs - nowMs) / 1_000);
}
