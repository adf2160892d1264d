import type { LinkFault } from '../../api/private-channel.ts';
import type { Random } from '../../base/cores/random.ts';
import type { Endpoint } from '../../gossip/input.ts';
import { LinkFaults } from '../gossip/link-faults.ts';

/**
 * Applies link faults to RPC messages (rule D30). While a link is cut in either direction, requests and responses are
 * held until it is restored. On a slow or lossy link they are delayed. Nothing is rejected.
 */
export class LinkGate {
  readonly #faults: LinkFaults;
  readonly #timers = new Set<NodeJS.Timeout>();
  #held: { readonly peer: string; readonly run: () => void }[] = [];

  constructor(random: Random) {
    this.#faults = new LinkFaults(random);
  }

  replace(outgoing: readonly LinkFault[], incoming: readonly LinkFault[]): void {
    this.#faults.replace(outgoing, incoming);
    const held = this.#held;
    this.#held = [];
    for (const { peer, run } of held) this.whenOpen(peer, run);
  }

  /** Calls `run` as soon as the link with this address isn't cut. */
  whenOpen(peer: string, run: () => void): void {
    if (this.#faults.isStalled(endpointOf(peer))) this.#held.push({ peer, run });
    else run();
  }

  /** Calls `run` when a message to this address would arrive, or immediately if the link has no fault. */
  pass(to: string, run: () => void): void {
    const delayMs = this.#faults.streamDelayMs('outgoing', endpointOf(to));
    if (delayMs === 0) return this.whenOpen(to, run);
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      this.whenOpen(to, run);
    }, delayMs);
    this.#timers.add(timer);
  }

  close(): void {
    this.#held = [];
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers.clear();
  }
}

function endpointOf(address: string): Endpoint | null {
  const colon = address.lastIndexOf(':');
  const port = Number(address.slice(colon + 1));
  if (colon < 1 || !Number.isInteger(port)) return null;
  return { host: address.slice(0, colon).replace(/^\[|\]$/g, ''), port };
}
