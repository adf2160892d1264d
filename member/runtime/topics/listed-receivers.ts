/**
 * Lists the receivers at which a topic's alerts end, such as a pager or a chat channel, for the app's map. It follows
 * forwarding handlers, and includes the handlers in the scripts that feed the topic.
 */
import { allQueues } from '../../alerts/delivery/handler-set.ts';
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { feedOf } from '../../alerts/model/script-topic.ts';
import type { AlertsState } from '../../alerts/state.ts';
import type { ListedReceivers } from '../../api/receivers.ts';
import { grouped } from '../../base/values/grouped.ts';
import { isSending, roleRank } from '../../health/routes/route.ts';
import { shownTopic, taskOfTopic } from '../../base/rules/script-topic.ts';
import { topicRoutes, wiringOf, type Services } from '../../handlers/routes/routes.ts';

const mostReceivers = 50;
const mostScripts = 100;

/** The most important receivers come first. Without a topic, it lists all handlers that send. */
export function listReceivers(
  state: AlertsState,
  topic: string | undefined,
  services: Omit<Services, 'globals'>,
): ListedReceivers {
  const specs = allQueues(state).flatMap(({ spec, isDeleted }) => (isDeleted ? [] : spec));
  const keyOf = (one: Pick<HandlerSpec, 'topic' | 'id'>): string => `${one.topic}/${one.id}`;
  const feeds = new Map(specs.map((spec) => [keyOf(spec), shownTopic(feedOf(spec))]));
  const namedTopicsOf = (name: string): readonly string[] =>
    (state.silences.namedTopics.get(name) ?? []).map(shownTopic);

  const all = [...new Set(specs.map((spec) => spec.topic))];
  const ruleTopics = all.filter((name) => taskOfTopic(name) !== undefined);
  const feeding = ruleTopics.filter((name) => namedTopicsOf(name).includes(topic ?? ''));

  // A rule's own topic stands for the rule, which may name a topic too.
  const named =
    topic !== undefined && taskOfTopic(topic) !== undefined ? [topic, ...feeding].flatMap(namedTopicsOf) : [];
  const starts = topic === undefined ? all : [topic, ...feeding, ...named];
  const wiring = wiringOf(specs, { ...services, globals: [] });

  const sendingHandlers = new Map(
    starts
      .flatMap((start) => topicRoutes(start, wiring))
      .filter(isSending)
      .filter(({ levels }) => levels.length > 0)
      .flatMap(({ via, end }) =>
        via.slice(-1).map(({ topic: name, handler: id }) => [keyOf({ topic: name, id }), { id, end }] as const),
      ),
  );

  const receivers = [...sendingHandlers]
    .sort(([, a], [, b]) => roleRank(b.end.destination.role) - roleRank(a.end.destination.role))
    .map(([key, { id, end }]) => {
      const { kind, entry, place } = end.destination;
      return { topic: feeds.get(key) ?? '', handler: id, kind, entry, place, usable: end.obstacle === null };
    });

  return {
    receivers: receivers.slice(0, mostReceivers),
    places: Object.fromEntries(
      Array.from(
        grouped(receivers, ({ place }) => place),
        ([place, { length }]) => [place, length],
      ),
    ),
    scripts: ruleTopics
      .filter((name) => namedTopicsOf(name).length === 0)
      .sort()
      .slice(0, mostScripts),
  };
}
