/** What a judge needs to know about a run. The simulator supplies it, and so does `kapacitor-lab stir` for real members. */

/** A fault in a member, the network or, if its kind begins with `receiver`, a receiver. */
export interface Fault {
  readonly kind: string;
  /** Null if the fault affects the whole network. */
  readonly member: string | null;
  readonly fromMs: number;
  toMs: number;
}

export interface RunFacts {
  readonly faults: readonly Fault[];
  /** When members learned that they had been removed. */
  readonly departures: readonly { readonly atMs: number }[];
  /** Whether a fault of a member or a link was at work in this period. */
  wasDisturbed(fromMs: number, toMs?: number, isIgnored?: (fault: Fault) => boolean): boolean;
  violate(invariant: 8, text: string): void;
}

/** The time between two changes of an alert's level. */
export interface Episode {
  readonly number: number;
  readonly level: string;
  readonly fromMs: number;
  /** The members that have had one of its events on their disk. */
  readonly durableAt: Set<string>;
}

export interface ChangingAlert {
  readonly topic: string;
  readonly id: string;
  readonly episodes: readonly Episode[];
}

export interface Changes {
  readonly alerts: readonly ChangingAlert[];
  /** The episode that an event belongs to. Undefined for the events of other alerts. */
  episodeOf(topic: string, id: string, timeNs: bigint): Episode | undefined;
}

/** A request from a handler, which is named `topic/id`. The event's message is its episode's number. */
export interface Delivery {
  readonly atMs: number;
  readonly member: string;
  readonly handler: string;
  readonly event: {
    readonly topic: string;
    readonly id: string;
    readonly timeNs: bigint;
    readonly level: string;
    readonly message: string;
  };
}

/** An event in a member's outbox or among its pending events. */
export interface StoredEvent {
  readonly topic: string;
  readonly event: string;
  readonly timeNs: bigint;
}

/** Whether the fault only keeps its member from running, and leaves the others and their links alone. */
export function isDowntime({ kind }: Fault): boolean {
  return kind === 'crash' || kind === 'stop' || kind === 'freeze' || kind === 'stall';
}

/** How long after a fault the members may still act on it, for example by regarding a member as dead. */
const aftermathMs = 12_000;

/** Whether the fault, or its aftermath, disturbed the members in this period. Faults of the receiver don't count. */
export function disturbs(fault: Fault, fromMs: number, toMs: number): boolean {
  return !fault.kind.startsWith('receiver') && fault.fromMs <= toMs && fault.toMs + aftermathMs >= fromMs;
}
