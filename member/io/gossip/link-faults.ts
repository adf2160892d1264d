/**
 * The current faults on this member's links (rule D30). They determine whether data is lost or delayed.
 *
 * A cut link swallows packets, and refuses nothing. This holds for gossip and RPC, from a member's first packet on. A
 * stream needs both directions, so a one-way cut stalls it too. Loss drops datagrams, and delays a stream as TCP's
 * resending would.
 */
import type { LinkSettings } from '../../api/link-settings.ts';
import type { LinkFault } from '../../api/private-channel.ts';
import { randomFloat, type Random } from '../../base/cores/random.ts';
import type { Endpoint } from '../../gossip/input.ts';
import { formatEndpoint } from '../../gossip/ip-address.ts';

type Direction = 'outgoing' | 'incoming';

/** How long Linux waits before it first sends lost data, or a lost SYN, again. Each further wait is twice as long. */
const resendMs = { data: 200, handshake: 1_000 };
/** Every caller has given up by then. */
const longestResendMs = 120_000;

export class LinkFaults {
  readonly #random: Random;
  #faults: Readonly<Record<Direction, ReadonlyMap<string, LinkSettings>>> = {
    outgoing: new Map(),
    incoming: new Map(),
  };

  constructor(random: Random) {
    this.#random = random;
  }

  replace(outgoing: readonly LinkFault[], incoming: readonly LinkFault[]): void {
    this.#faults = { outgoing: byAddress(outgoing), incoming: byAddress(incoming) };
  }

  /** Null if the packet is lost. */
  packetDelayMs(to: Endpoint): number | null {
    const fault = this.#faultOf('outgoing', to);
    if (fault === undefined) return 0;
    return fault.cut || randomFloat(this.#random) < fault.loss ? null : this.#delayMs(fault);
  }

  isCutFrom(from: Endpoint): boolean {
    return this.#faultOf('incoming', from)?.cut === true;
  }

  /** Whether streams with this peer are stalled. A stream needs both directions, so either one can stall it. */
  isStalled(peer: Endpoint | null): boolean {
    return dropsAll(this.#faultOf('outgoing', peer)) || dropsAll(this.#faultOf('incoming', peer));
  }

  /** How long data in a stream takes in this direction. */
  streamDelayMs(direction: Direction, peer: Endpoint | null): number {
    const fault = this.#faultOf(direction, peer);
    return fault === undefined ? 0 : this.#delayMs(fault) + this.#resendingMs(fault.loss, resendMs.data);
  }

  /** How long it takes to open a stream, which needs one packet in each direction. */
  handshakeMs(peer: Endpoint | null): number {
    const [there, back] = [this.#faultOf('outgoing', peer), this.#faultOf('incoming', peer)];
    const loss = 1 - (1 - (there?.loss ?? 0)) * (1 - (back?.loss ?? 0));
    return this.#delayMs(there) + this.#delayMs(back) + this.#resendingMs(loss, resendMs.handshake);
  }

  #faultOf(direction: Direction, peer: Endpoint | null): LinkSettings | undefined {
    const faults = this.#faults[direction];
    return peer === null || faults.size === 0 ? undefined : faults.get(formatEndpoint(peer));
  }

  #delayMs(fault: LinkSettings | undefined): number {
    return fault === undefined ? 0 : fault.delayMs + fault.jitterMs * randomFloat(this.#random);
  }

  /** A link that loses everything stalls its streams instead, so that they continue as soon as it is healed. */
  #resendingMs(loss: number, firstWaitMs: number): number {
    if (loss === 0 || loss === 1) return 0;
    let waitedMs = 0;
    while (waitedMs < longestResendMs && randomFloat(this.#random) < loss) waitedMs += waitedMs + firstWaitMs;
    return waitedMs;
  }
}

function byAddress(faults: readonly LinkFault[]): ReadonlyMap<string, LinkSettings> {
  return new Map(faults.flatMap((fault) => fault.peerAddresses.map((address) => [address, fault] as const)));
}

function dropsAll(fault: LinkSettings | undefined): boolean {
  return fault !== undefined && (fault.cut || fault.loss === 1);
}
