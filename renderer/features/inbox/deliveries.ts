/** Marks the deliveries that the inbox has got before, and relates each one to its event. */
import type { InboxDelivery } from '../../../electron/contract/inbox.ts';
import type { AlertRecord, HostState } from '../../../electron/contract/state.ts';
import { startOf } from '../../../electron/contract/alert-times.ts';
import { pagePath } from '../../../member/base/alerts/page-link.ts';
import { memberOf } from '../../state/selectors/names.ts';

export interface InboxRow {
  readonly key: string;
  readonly delivery: InboxDelivery;
  /** Set if the same message has arrived before. `inline` is expected, because each member runs such handlers itself. */
  readonly repeat: 'doubled' | 'inline' | null;
}

/** Expects `deliveries` to be sorted newest first, and returns the rows in the same order. */
export function inboxRows(deliveries: readonly InboxDelivery[], alerts: readonly AlertRecord[]): readonly InboxRow[] {
  const senders = new Map<string, readonly (string | null)[]>();
  const rows = deliveries.toReversed().map((delivery): InboxRow => {
    const { seq, event, eventAt, level, topic, handler, line, member } = delivery;
    const message = JSON.stringify([event, eventAt, level, topic, handler, line]);
    const before = senders.get(message) ?? [];
    senders.set(message, [...before, member]);
    if (before.length === 0) return { key: String(seq), delivery, repeat: null };
    const isExpected = !before.includes(member) && alertOf(delivery, alerts)?.inline === true;
    return { key: String(seq), delivery, repeat: isExpected ? 'inline' : 'doubled' };
  });
  return rows.toReversed();
}

/** Other Kapacitor implementations don't identify the sender. */
export function senderOf({ member }: InboxDelivery, { members }: Pick<HostState, 'members'>): string {
  return member === null ? 'a member' : (memberOf(members, member)?.name ?? 'a former member');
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

/**
 * Where a delivery's link opens. A running member answers it, as behind a proxy, because the sender may have crashed
 * since. Whatever host the link names, the result is always one of the lab's members. Null if none is running.
 */
export function pageAddressOf(
  { link = '', member }: InboxDelivery,
  { members }: Pick<HostState, 'members'>,
): string | null {
  const running = members.filter(({ process }) => process === 'running');
  const answering = running.find(({ id }) => id === member) ?? running[0];
  const query = link.split(`${pagePath}alert?`)[1];
  return answering === undefined || query === undefined ? null : `${answering.api}${pagePath}alert?${query}`;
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
