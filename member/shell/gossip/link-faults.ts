/** The current faults on this member's links (rule D30). They determine whether data is lost or delayed. */
import type { LinkFault } from '../../api/private-channel.ts';
import { randomFloat, type Random } from '../../base/random.ts';
import type { Endpoint } from '../../gossip/input.ts';
import { formatEndpoint } from '../../gossip/ip-address.ts';

export class LinkFaults {
  readonly #random: Random;
  #outgoing = new Map<string, LinkFault>();
  #incomingCuts: ReadonlySet<string> = new Set();

  constructor(random: Random) {
    this.#random = random;
  }

  /** Replaces all faults. Traffic that arrives from the addresses in `incomingCuts` is blocked. */
  replace(outgoing: readonly LinkFault[], incomingCuts: readonly string[] = []): void {
    this.#outgoing = new Map(
      outgoing.flatMap((fault) => fault.peerAddresses.map((address) => [address, fault] as const)),
    );
    this.#incomingCuts = new Set(incomingCuts);
  }

  /** Null if the packet is lost. */
  packetDelayMs(to: Endpoint): number | null {
    const fault = this.#faultOf(to);
    if (fault === undefined) return 0;
    return fault.cut || randomFloat(this.#random) < fault.loss ? null : this.#delay(fault);
  }

  isCutFrom(from: Endpoint): boolean {
    return this.#incomingCuts.size > 0 && this.#incomingCuts.has(formatEndpoint(from));
  }

  /**
   * Whether streams to this peer are stalled. A stream needs both directions, so a cut in either direction stalls it.
   */
  isStalled(peer: Endpoint | null): boolean {
    return peer !== null && (this.#faultOf(peer)?.cut === true || this.isCutFrom(peer));
  }

  streamDelayMs(to: Endpoint | null): number {
    const fault = to === null ? undefined : this.#faultOf(to);
    return fault === undefined ? 0 : this.#delay(fault);
  }

  #faultOf(endpoint: Endpoint): LinkFault | undefined {
    return this.#outgoing.size === 0 ? undefined : this.#outgoing.get(formatEndpoint(endpoint));
  }

  #delay(fault: LinkFault): number {
    return fault.delayMs + fault.jitterMs * randomFloat(this.#random);
  }
}
