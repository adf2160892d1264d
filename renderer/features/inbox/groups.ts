/** Groups deliveries by event, and calculates how long after the event each one arrived. */
import type { InboxDelivery } from '../../../electron/contract/inbox.ts';
import type { AlertRecord, LevelName } from '../../../electron/contract/state.ts';
import { startOf } from '../../../electron/contract/alert-times.ts';

export interface EventGroup {
  readonly key: string;
  readonly event: string;
  readonly level: LevelName;
  readonly at: number;
  /** Oldest first. */
  readonly deliveries: readonly InboxDelivery[];
  /**
   * Set if several members have made the same delivery. `inline` means this is expected, because each member runs
   * inline handlers itself.
   */
  readonly repeated: 'twice' | 'inline' | null;
}

/** Expects `deliveries` to be sorted newest first, and returns the groups in the same order. */
export function groupByEvent(
  deliveries: readonly InboxDelivery[],
  alerts: readonly AlertRecord[],
): readonly EventGroup[] {
  const groups = new Map<string, InboxDelivery[]>();
  for (const delivery of deliveries) {
    const key = JSON.stringify([delivery.event, delivery.eventAt, delivery.level]);
    const known = groups.get(key);
    if (known === undefined) groups.set(key, [delivery]);
    else known.push(delivery);
  }
  return Array.from(groups, ([key, [newest, ...others]]): EventGroup | null => {
    if (newest === undefined) return null;
    const { event, level, eventAt: at } = newest;
    const all = [...others.toReversed(), newest];
    return { key, event, level, at, deliveries: all, repeated: repeatedIn(all, alerts) };
  }).filter((group) => group !== null);
}

function repeatedIn(deliveries: readonly InboxDelivery[], alerts: readonly AlertRecord[]): EventGroup['repeated'] {
  const senders = new Map<string, Set<string | null>>();
  for (const { topic, handler, line, member } of deliveries) {
    const same = JSON.stringify([topic, handler, line]);
    senders.set(same, (senders.get(same) ?? new Set()).add(member));
  }
  if (![...senders.values()].some((members) => members.size > 1)) return null;
  const [first] = deliveries;
  return first !== undefined && alertOf(first, alerts)?.inline === true ? 'inline' : 'twice';
}

/**
 * Finds the alert record for a delivery. A delivery's topic comes from the URL path it was posted to, and an inline
 * handler may use any path. So if no record has that topic, an inline alert's record is used.
 */
export function alertOf(
  { topic, event, level, eventAt }: InboxDelivery,
  alerts: readonly AlertRecord[],
): AlertRecord | null {
  const same = alerts.filter((alert) => alert.event === event && alert.level === level && alert.at === eventAt);
  return same.find((alert) => alert.topic === topic) ?? same.find(({ inline }) => inline) ?? null;
}

/** Milliseconds from the event to the delivery. */
export function delayOf(delivery: InboxDelivery, alerts: readonly AlertRecord[]): number {
  const alert = alertOf(delivery, alerts);
  return Math.max(0, delivery.at - (alert === null ? delivery.eventAt : startOf(alert)));
}

/** The previous delivery for the same event ID to the same recipients. `deliveries` is sorted newest first. */
export function messageBefore(
  delivery: InboxDelivery,
  deliveries: readonly InboxDelivery[],
): InboxDelivery | undefined {
  return deliveries.find(
    ({ seq, event, kind, topic, handler }) =>
      seq < delivery.seq &&
      event === delivery.event &&
      kind === delivery.kind &&
      topic === delivery.topic &&
      handler === delivery.handler,
  );
}
