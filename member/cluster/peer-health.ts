/**
 * Detects problems that gossip can't see but that delay or duplicate alerts: members that can't be called, addresses
 * that point to a different member, clock skew, and versions that don't match. Each problem is reported when it starts
 * and when it clears.
 */
import { formatGoDuration } from '../base/time/duration.ts';
import type { Millis } from '../base/time/deadline.ts';
import type { MemberId } from '../base/cluster/ids.ts';
import { warning, type Warning } from '../health/warnings/warning.ts';
import type { CallPurpose } from './call-purpose.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { CallResult } from './cluster-io.ts';
import { clockRestoredMs, clockToleranceMs } from './cluster-time.ts';
import { describeVersionMismatch, isOlder, type VersionMismatch } from './versions.ts';

type Trouble = 'calls' | 'address' | 'clock' | 'older' | 'newer';

const checkTimeoutMs = 2_000;
/**
 * Calls must fail for this long before a problem is reported. A single call can fail for many reasons, and gossip may
 * list a member as alive for a moment after it has stopped.
 */
const silenceLimitMs = 5_000;
const checkIntervalMs = 15_000;

interface Peer {
  silentSinceMs: Millis | null;
  checkedMs: Millis;
  /** The version mismatch that each of the two sources has shown last, or null. */
  readonly mismatch: Record<'gossip' | 'calls', VersionMismatch | null>;
  readonly warnings: Map<Trouble, Warning>;
}

export class PeerHealth {
  readonly #context: ClusterContext;
  readonly #peers = new Map<MemberId, Peer>();

  constructor(context: ClusterContext) {
    this.#context = context;
  }

  warnings(): readonly Warning[] {
    return this.#warningsAbout(['calls', 'address', 'clock', 'older']);
  }

  /** One message for each member that is too new for this one. Only the older side is unhealthy (rule D7). */
  versionMismatches(): readonly Warning[] {
    return this.#warningsAbout(['newer']);
  }

  /** The highest RPC version of a member that this one can't work with. */
  refusedVersion(member: MemberId): number | undefined {
    const { gossip, calls } = this.#peers.get(member)?.mismatch ?? {};
    const known = gossip ?? calls;
    return known?.service === 'rpc' ? known.theirs.max : undefined;
  }

  #warningsAbout(troubles: readonly Trouble[]): readonly Warning[] {
    return [...this.#peers].flatMap(([member, { warnings }]) =>
      this.#context.membership.get(member) === undefined ? [] : troubles.flatMap((one) => warnings.get(one) ?? []),
    );
  }

  /** Records whether a member's versions match ours. A null `mismatch` means that they do. */
  versionsSeen(member: MemberId, source: keyof Peer['mismatch'], mismatch: VersionMismatch | null): void {
    const record = this.#context.membership.get(member);
    if (record === undefined) return;
    const peer = this.#peerOf(member);
    peer.mismatch[source] = mismatch;
    const known = peer.mismatch.gossip ?? peer.mismatch.calls;
    this.#tell(peer, 'newer', known !== null && isOlder(known) ? describeNewer(record.rpc, known) : null);
    this.#tell(peer, 'older', known !== null && !isOlder(known) ? describeOlder(record.rpc, known) : null);
  }

  /**
   * Handles the result of the periodic call that syncs the member list with a peer (about every 30 s). It shows whether
   * the peer can be reached.
   */
  called(member: MemberId, result: CallResult): void {
    const record = this.#context.membership.get(member);
    if (record === undefined) {
      this.#peers.delete(member);
      return;
    }
    const { nowMs, statuses } = this.#context;
    const peer = this.#peerOf(member);
    const failure = result.ok ? null : result.error;
    const refusal = failure?.kind === 'refused' ? failure.refusal : null;
    // A member that has stopped may come back with any version.
    if (failure?.kind === 'unreachable' && failure.isRejected !== true) peer.mismatch.gossip = null;
    if (failure?.kind !== 'timeout') this.versionsSeen(member, 'calls', refusal?.kind === 'versions' ? refusal : null);
    if (result.ok) {
      peer.silentSinceMs = null;
      this.#tell(peer, 'calls', null);
      if (nowMs < peer.checkedMs + checkIntervalMs) return;
      peer.checkedMs = nowMs;
      this.#checkAddress(member, record.rpc, peer.warnings.has('address'));
      const comparing = { kind: 'comparing-clocks', member, askedMs: nowMs } as const;
      this.#context.call(comparing, record.rpc, { kind: 'probe' }, checkTimeoutMs);
      return;
    }
    // Don't report a connection problem if the peer refused the call, because it did respond. Don't report one if the
    // peer is down either, because that is reported separately.
    if (result.error.kind === 'refused' || statuses.of(member).status !== 'alive') {
      peer.silentSinceMs = null;
      this.#tell(peer, 'calls', null);
      return;
    }
    peer.silentSinceMs ??= nowMs;
    if (nowMs >= peer.silentSinceMs + silenceLimitMs) this.#tell(peer, 'calls', describeSilence(record.rpc));
  }

  /**
   * Checks that the member's address really leads to that member. If it led to a different member last time
   * (`wasWrong`), opens a new connection, because the old connection would still go to the wrong host even after the
   * host name has been corrected.
   */
  #checkAddress(member: MemberId, rpc: string, wasWrong: boolean): void {
    const hello = this.#context.hello();
    this.#context.call({ kind: 'checking-address', member }, rpc, hello, checkTimeoutMs, undefined, wasWrong);
  }

  /**
   * Clears the record of failed calls to a dead member. Those calls failed because it was down, so they don't show
   * whether its port will be reachable once it is back.
   */
  died(member: MemberId): void {
    const peer = this.#peers.get(member);
    if (peer !== undefined) peer.silentSinceMs = null;
  }

  addressChecked(member: MemberId, result: CallResult): void {
    const record = this.#context.membership.get(member);
    if (record === undefined || !result.ok || result.value.kind !== 'hello') return;
    const { member: found } = result.value;
    const isRight = found === member;
    const who = found === this.#context.self ? 'this member itself' : `member ${found}`;
    this.#tell(this.#peerOf(member), 'address', isRight ? null : describeAddress(record.rpc, member, who));
  }

  clockCompared({ member, askedMs }: Extract<CallPurpose, { kind: 'comparing-clocks' }>, result: CallResult): void {
    const record = this.#context.membership.get(member);
    if (record === undefined || !result.ok || result.value.kind !== 'probe' || result.value.wallMs === null) return;
    const { nowMs, wallMs } = this.#context;
    const theirs = result.value.wallMs;
    this.#context.emit({ kind: 'clock-read', member, reading: { askedMs, answeredMs: nowMs, wallMs: theirs } });
    // The peer read its clock at some point between our request and now, which can be a long interval on a busy host.
    // So if the time it reported falls within that interval, the clock skew counts as 0.
    const aheadMs = Math.max(0, wallMs - (nowMs - askedMs) - theirs) + Math.min(0, wallMs - theirs);
    const peer = this.#peerOf(member);
    if (Math.abs(aheadMs) > clockToleranceMs) {
      if (!peer.warnings.has('clock')) this.#tell(peer, 'clock', describeClock(record.rpc, aheadMs));
    } else if (Math.abs(aheadMs) < clockRestoredMs) this.#tell(peer, 'clock', null);
  }

  #peerOf(member: MemberId): Peer {
    const known = this.#peers.get(member);
    if (known !== undefined) return known;
    const peer: Peer = {
      silentSinceMs: null,
      checkedMs: Number.NEGATIVE_INFINITY,
      mismatch: { gossip: null, calls: null },
      warnings: new Map(),
    };
    this.#peers.set(member, peer);
    return peer;
  }

  /** A null `found` means the problem is resolved. */
  #tell({ warnings }: Peer, trouble: Trouble, found: Warning | null): void {
    const before = warnings.get(trouble)?.text;
    if (before === found?.text) return;
    if (before !== undefined) this.#context.observe({ kind: 'health-restored', reason: before });
    if (found === null) warnings.delete(trouble);
    else {
      warnings.set(trouble, found);
      this.#context.observe({ kind: 'health-warning', reason: found.text });
    }
  }
}

function describeSilence(rpc: string): Warning {
  return warning(
    'rpc-unreachable',
    [rpc],
    `the RPC service at ${rpc} can't be reached from here, although gossip reaches that member`,
    ': alerts may arrive late or twice; let members connect to this port over TCP',
  );
}

function describeNewer(rpc: string, mismatch: VersionMismatch): Warning {
  const rest = `: ${describeVersionMismatch(mismatch)}. Alerts may arrive twice; upgrade this member`;
  return warning('too-old-for-peer', [rpc], `cannot work with the member at ${rpc}`, rest);
}

export function describeOlder(rpc: string, mismatch: VersionMismatch): Warning {
  const rest = `: ${describeVersionMismatch(mismatch)}. Until it is upgraded or stopped, alerts may arrive twice`;
  return warning('peer-too-old', [rpc], `the member at ${rpc} is too old, and is kept out`, rest);
}

function describeAddress(rpc: string, member: MemberId, who: string): Warning {
  const summary = `the address ${rpc} belongs to member ${member}, but leads to ${who} from here`;
  const rest = ': alerts may arrive late or twice; set hostname to a name that resolves to that member on every host';
  return { ...warning('address-misleads', [rpc], summary, rest), idParts: [rpc, member, who] };
}

/** It has no subject, because one wrong clock makes every member find a difference. */
function describeClock(rpc: string, aheadMs: number): Warning {
  const difference = formatGoDuration(BigInt(Math.round(Math.abs(aheadMs) / 1_000)) * 1_000_000_000n);
  const where = `${difference} ${aheadMs > 0 ? 'ahead of' : 'behind'} that of the member at ${rpc}`;
  return warning(
    'clocks-differ',
    [],
    `the clock of this member is ${where}`,
    ': synchronize the clocks of both hosts with NTP',
  );
}
