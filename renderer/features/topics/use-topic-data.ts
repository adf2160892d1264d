/** Everything that the screen shows about topics, from the lab's state and the members' API. */
import { useMemo } from 'react';
import type { AlertRecord, HostState, TopicOwners } from '../../../electron/contract/state.ts';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import type { ResponseTo } from '../../../member/api/routes/route.ts';
import { listTopics } from '../../../member/api/routes/topics.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { mentionsRule } from '../../../member/base/rules/rule-name.ts';
import { inlineTopicName, taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { fedTopics } from '../../../member/handlers/check/routes.ts';
import { inlineSpecs } from '../../../member/handlers/routes/inline-specs.ts';
import { alertsIn } from '../../../member/health/routes/outline.ts';
import { isUnchecked, useFiring, useTopics } from '../../shared/alerts/use-firing.ts';
import type { BacklogRow } from '../../shared/api/backlogs.ts';
import { useCatalog, useCatalogs } from '../../shared/api/catalog.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { useHandlers, type TopicHandlers } from '../../shared/api/topics.ts';
import { useAsked, useEachLive } from '../../shared/api/use-live.ts';
import { useHasOriginalApi, useHost, useIsLab } from '../../shared/app/lab-context.tsx';
import { nothingYet, type Live } from '../../shared/query/live.ts';
import { useRuleNames } from '../../shared/tasks/rule-names.tsx';
import { factsOf, hasHiddenScript } from '../../shared/tasks/task-facts.ts';
import { isInlineTopic } from './who-gets-it.ts';

/** Where a topic's events come from: a task, or another topic whose handler forwards them. */
export interface Source {
  readonly kind: 'task' | 'topic';
  readonly name: string;
}

export interface TopicRow extends TopicOwners {
  /** As it is shown, in lower case. */
  readonly name: string;
  /** The topic's event count. Null until it has been fetched from an owner, and while an original's OK is unchecked. */
  readonly events: number | null;
  /** The topic's sources. Null while the tasks or handlers are still loading, unless a source is already known. */
  readonly sources: readonly Source[] | null;
  /** True if the login can't see the scripts, so that `sources` has only the tasks with a recent alert. */
  readonly hasHiddenSources: boolean;
  readonly state: TopicHandlers;
  /** The handlers in a script, if this is that script's own topic. */
  readonly inline: readonly HandlerSpec[];
}

export interface TopicData {
  readonly rows: readonly TopicRow[];
  readonly handlers: ReadonlyMap<string, readonly HandlerSpec[]>;
  /** The member that the data is read from. Null if no member of a lab responds. */
  readonly member: string | null;
  /** When that member has last listed its topics, and why it has failed to since. */
  readonly listing: Live<unknown>;
}

/** For a topic that the members list without handlers, or don't list. */
const noHandlers: TopicHandlers = { handlers: [], readAt: null, error: null };
/** With more topics, their handlers are read one by one. A connection does that within its budget. */
const mostReadAtOnce = { connection: 12, lab: 100 };

/**
 * The members know a topic only once it has had an event or a handler. The rows also have the topics that a task or a
 * handler names, and the `own` one that the user is adding a handler to. The `shown` topics are read first.
 */
export function useTopicData(own: string | null, shown: readonly string[], backlogs: readonly BacklogRow[]): TopicData {
  const listed = useTopics();
  const asked = useAsked();
  const [member = null] = asked;
  const lists = useEachLive(asked, listTopics);
  const tasks = useCatalog(member)?.tasks;
  const alerts = useAlertsOfExistingTasks(tasks, asked);
  const publishers = useMemo(
    () =>
      grouped(
        (tasks ?? []).flatMap((task) => factsOf(task).topics.map((topic) => ({ topic, id: task.id }))),
        ({ topic }) => topic,
      ),
    [tasks],
  );
  const named = useMemo(() => withNames(listed, [...publishers.keys(), own ?? '']), [listed, publishers, own]);
  // A script's own topic can be given more handlers, but that is rare, so those are read last.
  const names = useMemo(
    () => named.map(({ topic }) => topic).sort((a, b) => Number(isInlineTopic(a)) - Number(isInlineTopic(b))),
    [named],
  );
  const { states, isPaced } = useTopicHandlers(member, { named, names, shown });
  const nameOf = useRuleNames(names.some(mentionsRule));
  const firing = useFiring().lists;
  const inline = useMemo(() => listInlineHandlers(tasks ?? [], listed), [tasks, listed]);

  return useMemo(() => {
    const handlers = new Map(names.map((name) => [name, states.get(name)?.handlers ?? []]));
    const collected = countCollected(lists.values());
    const isCounted = lists.size === asked.length && [...lists.values()].some(({ value }) => value !== null);
    const isLoading = tasks === undefined || (isPaced && [...states.values()].some((one) => one.handlers === null));
    const hasHiddenSources = tasks?.some(hasHiddenScript) === true;
    const feeders = listFeeders(handlers);
    const byTopic = grouped(alerts, ({ topic }) => topic);
    const rows = withNames(named, [...feeders.keys(), ...inline.keys(), ...backlogs.map(({ topic }) => topic)]).map(
      (topic) => {
        const sources = sourcesOf(
          topic.topic,
          byTopic.get(topic.topic) ?? [],
          publishers.get(topic.topic) ?? [],
          feeders.get(topic.topic) ?? [],
        );
        return {
          ...topic,
          // A member counts the handlers in a script too, but doesn't list them. The count would fall as topics are read.
          handlers: topic.topic.startsWith('script:') ? 0 : topic.handlers,
          name: nameOf(taskOfTopic(topic.topic) ?? topic.topic).toLowerCase(),
          events: isUnchecked(topic, firing) ? null : (collected.get(topic.topic) ?? (isCounted ? 0 : null)),
          sources: isLoading && sources.length === 0 ? null : sources,
          hasHiddenSources,
          state: states.get(topic.topic) ?? noHandlers,
          inline: inline.get(topic.topic) ?? [],
        };
      },
    );
    return { rows: rows.sort(byName), handlers, member, listing: lists.get(member ?? '') ?? nothingYet };
  }, [
    named,
    alerts,
    names,
    states,
    lists,
    asked,
    tasks,
    publishers,
    member,
    nameOf,
    firing,
    isPaced,
    inline,
    backlogs,
  ]);
}

/** The recent alerts, without those of tasks that have been deleted or renamed since. `tasks` are one member's. */
function useAlertsOfExistingTasks(
  tasks: readonly ListedTask[] | undefined,
  members: readonly string[],
): readonly AlertRecord[] {
  const alerts = useHost((host) => host.alerts);
  const ids = useMemo(() => tasks && new Set(tasks.map(({ id }) => id)), [tasks]);

  // Another member may have a task that this one lacks.
  const hasOtherTask = ids !== undefined && alerts.some(({ task }) => task !== '' && !ids.has(task));
  const catalogs = useCatalogs(hasOtherTask ? members : noMembers);

  return useMemo(() => {
    if (ids === undefined) return alerts;

    const elsewhere = new Set([...catalogs.values()].flatMap((catalog) => catalog.tasks.map(({ id }) => id)));
    return alerts.filter(({ task }) => ids.has(task) || elsewhere.has(task));
  }, [alerts, ids, catalogs]);
}

const noMembers: readonly string[] = [];

const byName = (a: TopicRow, b: TopicRow): number => (a.name < b.name ? -1 : 1);

interface WantedTopics {
  readonly named: readonly TopicOwners[];
  /** In the order in which they are read. */
  readonly names: readonly string[];
  readonly shown: readonly string[];
}

function useTopicHandlers(member: string | null, { named, names, shown }: WantedTopics) {
  const isLab = useIsLab();
  const areOurs = !useHasOriginalApi();

  // Our members count each topic's handlers, so there is no need to ask for those of thousands that have none.
  const asked = useMemo(() => {
    if (!areOurs || names.length <= mostReadAtOnce.lab) return names;
    const empty = new Set(named.flatMap(({ topic, handlers }) => (handlers === 0 ? topic : [])));
    return names.filter((name) => !empty.has(name) || shown.includes(name));
  }, [areOurs, named, names, shown]);
  const isPaced = asked.length > mostReadAtOnce[isLab ? 'lab' : 'connection'];
  const states = useHandlers(member, asked, isPaced ? { urgent: shown.filter((name) => names.includes(name)) } : {});

  return { states, isPaced };
}

/** For each topic, the other topics whose handlers forward to it. */
function listFeeders(handlers: TopicData['handlers']) {
  const links = [...handlers.values()]
    .flat()
    .flatMap((spec) => fedTopics(spec).map((to) => ({ from: spec.topic, to })));
  return grouped(
    links.filter(({ from, to }) => from !== to),
    ({ to }) => to,
  );
}

/** Only a topic's owners keep an event count for it, so the highest one counts. */
function countCollected(lists: Iterable<Live<ResponseTo<typeof listTopics>>>): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { value } of lists) {
    for (const { id, collected } of value?.topics ?? []) counts.set(id, Math.max(collected, counts.get(id) ?? 0));
  }
  return counts;
}

/** Adds the topics that are missing. */
function withNames(topics: readonly TopicOwners[], names: readonly string[]): readonly TopicOwners[] {
  const known = new Set(['', ...topics.map(({ topic }) => topic)]);
  const added = [...new Set(names)]
    .filter((name) => !known.has(name))
    .map((topic): TopicOwners => ({ topic, level: 'OK', owners: [], pending: 0, handlers: 0 }));
  return added.length === 0 ? topics : [...topics, ...added];
}

/**
 * A topic's sources: the tasks that name it (`naming`) or have published to it, and the topics that forward events
 * to it.
 */
function sourcesOf(
  topic: string,
  alerts: readonly AlertRecord[],
  naming: readonly { readonly id: string }[],
  feeding: readonly { readonly from: string }[],
): readonly Source[] {
  const through = [...new Set(feeding.map(({ from }) => from))];
  // If another topic forwards to this one, don't infer sources from events. A forwarded event still names its original
  // task, which would wrongly appear to publish here directly.
  const publishing = through.length > 0 ? [] : alerts.filter((alert) => alert.task !== '');
  const inline = [taskOfTopic(topic) ?? []].flat();
  const names = new Set([...inline, ...naming.map(({ id }) => id), ...publishing.map(({ task }) => task)]);
  return [
    ...Array.from(names, (name) => ({ kind: 'task' as const, name })),
    ...through.map((name) => ({ kind: 'topic' as const, name })),
  ];
}

/** The handlers in the scripts of enabled tasks, by the topic that the members make for them. */
function listInlineHandlers(
  tasks: readonly ListedTask[],
  listed: readonly TopicOwners[],
): ReadonlyMap<string, readonly HandlerSpec[]> {
  const names = new Set(listed.map(({ topic }) => topic));

  const handlers = tasks
    .filter(({ status }) => status === 'enabled')
    .flatMap((task) =>
      alertsIn(factsOf(task).outline).flatMap((alert) => {
        const shared = `script:${task.id}`;
        return inlineSpecs(alert.handlers, [], names.has(shared) ? shared : inlineTopicName(task.id, alert.node));
      }),
    );
  return grouped(handlers, ({ topic }) => topic);
}
/** The member whose ID appears in an error message, for example when the message says that an owner is down. */
export function memberIn(host: HostState, message: string): HostState['members'][number] | null {
  return host.members.find(({ id }) => id !== null && message.includes(id)) ?? null;
}
