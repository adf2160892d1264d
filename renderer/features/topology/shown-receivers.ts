/**
 * The receivers of the topic or rule that the map shows, and the texts of their card. A listing’s `places` counts the
 * receivers by where a lab sends their alerts, such as `inbox` or `outside`.
 */
import { createContext } from 'react';
import { eventAccounts } from '../../../electron/contract/alert-account.ts';
import type { HostState, LevelName } from '../../../electron/contract/state.ts';
import type { ListedReceiver, ListedReceivers } from '../../../member/api/receivers.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { arrivedText } from '../../state/selectors/inbox.ts';

/** Null if they are unknown, and in a presentation, which is about the inbox. */
export const ShownReceivers = createContext<ListedReceivers | null>(null);

const receiverCount = ({ places }: ListedReceivers): number =>
  Object.values(places).reduce((sum, count) => sum + count, 0);
const isInbox = ({ kind, place }: ListedReceiver): boolean => kind === 'post' && place === 'inbox';

/** Whether the alerts go somewhere, and none of them through the lab's inbox. */
export const bypassesInbox = (listing: ListedReceivers | null): boolean =>
  listing !== null && receiverCount(listing) > 0 && listing.places['inbox'] === undefined;

const isOnlyInbox = (listing: ListedReceivers): boolean =>
  receiverCount(listing) > 0 && listing.places['inbox'] === receiverCount(listing) && listing.receivers.every(isInbox);

/** The receivers to draw a card for. Null if no topic is chosen, or if the inbox's own card stands for them. */
export function drawnReceivers(
  listing: ListedReceivers | null,
  topic: string | null,
  isLab: boolean,
): ListedReceivers | null {
  if (listing === null || topic === null) return null;
  return isLab && isOnlyInbox(listing) ? null : listing;
}

/** Such as `Slack`, or `PagerDuty +2` if there are other kinds too. */
export function receiversTitle({ receivers }: ListedReceivers): string {
  const titles = receivers.map(receiverTitle);
  const [first = 'Nobody', ...others] = new Set(titles);
  return others.length === 0 ? first : `${first} +${others.length}`;
}

function receiverTitle(receiver: ListedReceiver): string {
  if (isInbox(receiver)) return 'Inbox';
  return handlerKind(receiver.kind)?.form.title ?? receiver.kind;
}

/** Names the receivers by their entries in the configuration, or else by their handlers. */
export function receiverNames({ receivers }: ListedReceivers): string {
  const nameOf = ({ entry, handler, topic }: ListedReceiver): string => {
    if (entry) return entry;

    const isInScript = taskOfTopic(topic) !== undefined;
    return isInScript ? 'in the script' : handler;
  };

  return [...new Set(receivers.map(nameOf))].join(', ') || 'no handler gets it';
}

export interface PlaceText {
  readonly text: string;
  readonly isWarning: boolean;
}

/** Says where the alerts really end up, which in a lab may be its inbox. Null if there is nothing to say. */
export function placeText(listing: ListedReceivers, isLab: boolean): PlaceText | null {
  const count = receiverCount(listing);
  const { inbox = 0, outside = 0 } = listing.places;

  const unusable = listing.receivers.filter(({ usable }) => !usable).length;
  if (unusable > 0) return { text: unusable === count ? 'can’t send' : `${unusable} can’t send`, isWarning: true };
  if (!isLab || count === 0) return null;
  if (outside > 0) return { text: 'sent for real', isWarning: true };
  if (inbox > 0) return { text: inbox === count ? 'kept in the inbox' : 'partly in the inbox', isWarning: false };
  return { text: 'bypasses the inbox', isWarning: false };
}

/** The last event that one of these receivers has accepted, as the members report it. Null if there is none. */
export function lastAccepted(
  host: HostState,
  { receivers }: ListedReceivers,
): { readonly level: LevelName; readonly text: string } | null {
  const topics = new Set(receivers.map(({ topic }) => topic));
  const [last] = eventAccounts(host)
    .filter(({ alert, sentAt }) => sentAt !== null && topics.has(alert.topic))
    .sort((a, b) => (b.sentAt ?? 0) - (a.sentAt ?? 0));
  if (last === undefined) return null;

  const { level, inline: isInline } = last.alert;
  return { level, text: arrivedText({ count: last.times, senders: last.senders, isInline }) };
}
