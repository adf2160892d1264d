/** What has happened to one firing alert, and the handlers of its topic. */
import { useState } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { useHandlers, type TopicHandlers } from '../../../shared/api/topics.ts';
import { useHasOriginalApi, useHost } from '../../../shared/app/lab-context.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { useHistory, useNameOf } from '../history/use-history.ts';
import { withOwnRecoveries } from '../own-recoveries.ts';
import { isCurrent, type Change } from './level-spans.ts';
import { seenChanges } from './seen-changes.ts';

/** These reads share the member's budget with the list of alerts. Handlers rarely change. */
const everyMs = { handlers: 12_000, history: 4_000 };
/** A first read bypasses that budget, and in a busy cluster the alert that is shown changes by itself. */
const nextTopicAfterMs = 3_000;

export interface AlertPast {
  /** Oldest first. Null until the history has been read. */
  readonly changes: readonly Change[] | null;
  /** The member whose history this is. Null if the changes are only those that the app has seen. */
  readonly keeper: string | null;
  readonly notAsked: readonly string[];
  /** When the history was read. Null if it has not been. */
  readonly readAt: number | null;
  /** True if the history or the handlers are from an earlier reading, because the latest has failed. */
  readonly isOutdated: boolean;
  /** Why the history can't be read. Null if an earlier answer is shown. */
  readonly error: string | null;
  readonly topic: TopicHandlers | undefined;
}

/** `members` may be asked if the alert's own member keeps no history. */
export function useAlertPast(alert: Firing, members: readonly string[]): AlertPast {
  const { member, topic, id, level, since, local } = alert;
  const now = useNow(1000);
  const [asked, setAsked] = useState({ member, topic, at: now });
  if ((asked.member !== member || asked.topic !== topic) && Math.abs(now - asked.at) >= nextTopicAfterMs)
    setAsked({ member, topic, at: now });
  const areOriginals = useHasOriginalApi();
  const read = useHandlers(areOriginals ? null : asked.member, [asked.topic], { everyMs: everyMs.handlers }).get(topic);
  const others = local === true ? [] : members.filter((other) => other !== member);
  const query = { topic, id };
  // What was read before the level changed would describe an earlier message.
  const history = useHistory(areOriginals ? [] : [member, ...others], query, everyMs.history, `${level} ${since}`);
  const { answer } = history;
  const readAt = answer?.at ?? null;
  const error = answer === null ? history.error : null;
  const isOutdated = (answer !== null && history.error !== null) || Boolean(read?.handlers && read.error);
  const nameOf = useNameOf(answer?.page.members);
  const entries = answer === null ? undefined : withOwnRecoveries(answer.page.entries, alert.task, true);
  const changes = entries?.toReversed().flatMap((entry) =>
    // An ID with a star also finds other alerts.
    entry.kind === 'change' && entry.topic === topic && entry.id === id
      ? {
          ...entry,
          member: entry.member === undefined ? undefined : nameOf(entry.member),
          handlers: entry.handlers.map((result) => ({ ...result, member: nameOf(result.member) })),
        }
      : [],
  );
  const notAsked = answer?.page['not-asked'].map((one) => nameOf(one.member)) ?? [];
  const hasNone = history.isAbsent || areOriginals;
  // The history may lack what was sent by a member that could not be asked.
  const hasGap = notAsked.length > 0 && changes?.some((change) => isCurrent(change, alert)) === false;
  const events = useHost((host) => (hasNone || hasGap || error !== null ? host.alerts : null));
  const seen = seenChanges(events ?? [], alert, read?.handlers ?? []);
  if (hasNone || seen.some((change) => isCurrent(change, alert)))
    return { changes: seen, keeper: null, notAsked, readAt, isOutdated, error, topic: read };
  return { changes: changes ?? null, keeper: answer?.member ?? null, notAsked, readAt, isOutdated, error, topic: read };
}
