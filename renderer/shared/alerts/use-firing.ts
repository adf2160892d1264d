/** What is firing in the cluster, and its silences. The sidebar and all screens share one reading of each. */
import { useEffect, useMemo } from 'react';
import { isRead, readFiring, type MemberFiring } from '../../../electron/contract/firing.ts';
import type { TopicOwners } from '../../../electron/contract/state.ts';
import { mergeFiring, type Firing } from '../../../member/api/firing-account.ts';
import { listSilences } from '../../../member/api/routes/alerts.ts';
import type { silenceList } from '../../../member/api/silences.ts';
import { ok } from '../../../member/base/errors/result.ts';
import type { z } from 'zod';
import { useAnswering, useLastHeard } from '../api/use-live.ts';
import { useValues } from '../api/use-source.ts';
import { useHasOriginalApi, useHost, useIsPast, useMemberNames } from '../app/lab-context.tsx';
import { unreadOpenTopics, withWorstLevels, type UnreadTopic } from './firing.ts';
import { incidentsIn } from './heartbeats.ts';
import { withSeenLevels, type SeenFiring } from './seen-levels.ts';
import { figure } from '../../state/selectors/words.ts';
import type { Source } from '../api/source.ts';

/** How many rows on screen show each topic. */
const shownTopics = new Map<string, number>();

/** An original is read topic by topic. While the component is drawn, this topic comes before the others. */
export function useReadFirst(topic: string): void {
  useEffect(() => {
    const count = (by: number): void => {
      const rows = (shownTopics.get(topic) ?? 0) + by;
      if (rows > 0) shownTopics.set(topic, rows);
      else shownTopics.delete(topic);
    };
    count(1);
    return () => count(-1);
  }, [topic]);
}

export const firingLists: Source<SeenFiring> = {
  name: 'firing',
  async read(reading, before) {
    const read = await readFiring(reading, before, undefined, shownTopics);
    return read.ok ? ok(withSeenLevels(before, read.value, reading.now)) : read;
  },
  // A long list costs the member and the page more, so it is read less often.
  everyMs: (value) => 1_500 + (value?.alerts.length ?? 0) / 3,
};

export const silenceLists: Source<z.infer<typeof silenceList>> = {
  name: 'silences',
  read: ({ get }) => get(listSilences),
  everyMs: () => 3_000,
};

export interface ClusterFiring {
  /** Null until a member has been read. */
  readonly alerts: readonly Firing[] | null;
  /** The same without the heartbeats that work. These are what *Firing* lists and counts. */
  readonly incidents: readonly Firing[] | null;
  /** Each has at least one alert besides `alerts`. */
  readonly unreadOpen: readonly UnreadTopic[];
  /** The members whose lists count: those that respond, or the last ones that did. */
  readonly members: readonly string[];
  readonly lists: ReadonlyMap<string, SeenFiring>;
  /** The members that have silences, acknowledgements and delivery states. */
  readonly capable: readonly string[];
  readonly topics: { readonly unread: number; readonly failed: number; readonly all: number };
  /** The members that may have alerts of their own, and could not be read. */
  readonly unread: readonly string[];
  /** False if there may be more alerts than are listed. */
  readonly isWhole: boolean;
}

type Merged = Readonly<Record<'alerts' | 'incidents', readonly Firing[]>>;

/** Several components need the same merged list, and it may be long. */
let lastMerge: (Merged & { readonly lists: readonly unknown[] }) | null = null;

function merged(lists: ReadonlyMap<string, MemberFiring>): Merged {
  const parts = [...lists].flatMap(([member, { alerts }]) => [member, alerts]);
  if (lastMerge?.lists.length !== parts.length || lastMerge.lists.some((part, at) => part !== parts[at])) {
    const alerts = mergeFiring(lists);
    lastMerge = { lists: parts, alerts, incidents: incidentsIn(alerts) };
  }
  return lastMerge;
}

export function useFiring(): ClusterFiring {
  const heard = useLastHeard();
  const isLive = useHost((host) => host.lab.status === 'running');
  const isPast = useIsPast();
  const all = useMemberNames();
  const areApart = useHost((host) => host.members.some(({ clusterState }) => clusterState !== 'initialized'));
  const members = useMemo(() => (isPast || !isLive ? [] : heard), [heard, isLive, isPast]);
  const lists = useValues(firingLists, members);
  return useMemo(() => {
    const read = [...lists.values()].flatMap(({ topics }) => [...(topics?.values() ?? [])]);
    const failed = read.filter(({ failedAt }) => failedAt !== undefined).length;
    const topics = { all: read.length, failed, unread: read.filter((one) => !isRead(one)).length };
    // A cluster's members share their topics. Separate servers each have their own.
    const unread = (areApart ? all : members).filter((member) => !lists.has(member));
    const { alerts, incidents } = lists.size === 0 ? { alerts: null, incidents: null } : merged(lists);
    return {
      alerts,
      incidents,
      unreadOpen: unreadOpenTopics(lists.values(), alerts ?? []),
      members,
      lists,
      capable: [...lists].flatMap(([member, list]) => (list.topics === null ? [member] : [])),
      topics,
      unread,
      isWhole: lists.size > 0 && topics.unread === 0 && unread.length === 0,
    };
  }, [all, areApart, lists, members]);
}

/** Such as `12 open`, or `150+ open` if there may be more. */
export function openWords({ incidents, unreadOpen, isWhole }: ClusterFiring): string {
  return `${figure((incidents?.length ?? 0) + unreadOpen.length)}${isWhole ? '' : '+'} open`;
}

/** The cluster's topics, with levels that are right for an original Kapacitor too. */
export function useTopics(): readonly TopicOwners[] {
  const topics = useHost((host) => host.topics);
  const { alerts } = useFiring();
  const open = useHasOriginalApi() ? alerts : null;
  return useMemo(() => (open === null ? topics : withWorstLevels(topics, open)), [open, topics]);
}

/** An original's OK counts only once the topic has been read. */
export function isUnchecked(
  { topic, level }: Pick<TopicOwners, 'topic' | 'level'>,
  lists: ClusterFiring['lists'],
): boolean {
  return level === 'OK' && [...lists.values()].some(({ topics }) => topics?.get(topic)?.alerts === null);
}

/** The counts beside the views of the Alerts screen. */
export function useAlertViewCounts(): Readonly<Record<string, number | null>> {
  const { incidents, capable, topics } = useFiring();
  const [silences] = useValues(silenceLists, capable.slice(0, 1)).values();
  // A tab has no room to say how old its count is.
  if (useAnswering().length === 0) return { firing: null, silences: null };

  return {
    firing: topics.unread > 0 ? null : (incidents?.length ?? null),
    silences: silences?.silences.filter(({ status }) => status === 'active').length ?? null,
  };
}
