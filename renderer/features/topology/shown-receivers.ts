/** The receivers of the topic or rule that the map shows, and their words. */
import { createContext } from 'react';
import { eventAccounts } from '../../../electron/contract/alert-account.ts';
import type { HostState, LevelName } from '../../../electron/contract/state.ts';
import type { ListedReceiver, ListedReceivers } from '../../../member/api/receivers.ts';
import { taskOfTopic } from '../../../member/base/script-topic.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { arrivedText } from '../../state/selectors/inbox.ts';

/** Null if they are unknown, and in a presentation, which is about the inbox. */
export const ShownReceivers = createContext<ListedReceivers | null>(null);

const countOf = ({ places }: ListedReceivers): number => Object.values(places).reduce((all, count) => all + count, 0);
const isInbox = ({ kind, place }: ListedReceiver): boolean => kind === 'post' && place === 'inbox';

/** Whether the alerts go somewhere, and none of them through the lab's inbox. */
export const bypassesInbox = (all: ListedReceivers | null): boolean =>
  all !== null && countOf(all) > 0 && all.places['inbox'] === undefined;

const isOnlyInbox = (all: ListedReceivers): boolean =>
  countOf(all) > 0 && all.places['inbox'] === countOf(all) && all.receivers.every(isInbox);

/** The receivers, unless the inbox's own card stands for them. Without a topic, nothing is chosen that could have any. */
export function drawnReceivers(
  all: ListedReceivers | null,
  topic: string | null,
  isLab: boolean,
): ListedReceivers | null {
  return all === null || topic === null || (isLab && isOnlyInbox(all)) ? null : all;
}

/** Such as `Slack`, or `PagerDuty +2` if there are other kinds too. */
export function receiversTitle({ receivers }: ListedReceivers): string {
  const titles = receivers.map((one) => (isInbox(one) ? 'Inbox' : (handlerKind(one.kind)?.form.title ?? one.kind)));
  const [first = 'Nobody', ...others] = new Set(titles);
  return others.length === 0 ? first : `${first} +${others.length}`;
}

/** The entries in the configuration, or else the handlers. */
export function receiverNames({ receivers }: ListedReceivers): string {
  const nameOf = ({ entry, handler, topic }: ListedReceiver): string =>
    entry || (taskOfTopic(topic) === undefined ? handler : 'in the script');
  return [...new Set(receivers.map(nameOf))].join(', ') || 'no handler gets it';
}

/** What a lab does with them. Null if there is nothing to say. */
export function placeText(
  all: ListedReceivers,
  isLab: boolean,
): { readonly text: string; readonly isWarning: boolean } | null {
  const [count, { inbox = 0, outside = 0 }] = [countOf(all), all.places];
  const unusable = all.receivers.filter(({ usable }) => !usable).length;
  if (unusable > 0) return { text: unusable === count ? 'can’t send' : `${unusable} can’t send`, isWarning: true };
  if (!isLab || count === 0) return null;
  if (outside > 0) return { text: 'sent for real', isWarning: true };
  if (inbox > 0) return { text: inbox === count ? 'kept in the inbox' : 'partly in the inbox', isWarning: false };
  return { text: 'bypasses the inbox', isWarning: false };
}

/** The last event that one of these receivers has accepted. The members report that, wherever the receiver is. */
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
