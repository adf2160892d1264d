/**
 * Determines which recent events each handler receives. It evaluates `match` with the members' own code, so a change
 * can be previewed before it is saved.
 */
import type { AlertRecord } from '../../../electron/contract/state.ts';
import type { HandlerSpec, MatchContext } from '../../../member/alerts/model/event.ts';
import { levels } from '../../../member/alerts/model/publication.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { handlerTraps } from '../../../member/handlers/check/handler-traps.ts';
import { fedTopics } from '../../../member/handlers/check/routes.ts';
import { topicSources } from '../../../member/handlers/check/topic-sources.ts';
import { topicRoutes } from '../../../member/handlers/routes/routes.ts';
import { isUntilOk } from '../../../member/handlers/until-ok.ts';
import type { RouteStep } from '../../../member/health/routes/route.ts';
import { contextOf, matcherOf } from '../../shared/alerts/handler-match.ts';

export interface RecentEvent {
  readonly key: string;
  readonly id: string;

  readonly level: AlertRecord['level'];
  readonly at: number;
  /** Null if no member has reported the event's details. */
  readonly context: MatchContext | null;
}

/** A topic's most recent events, oldest first. `alerts` is sorted newest first. */
export function lastEvents(alerts: readonly AlertRecord[], topic: string, count: number): readonly RecentEvent[] {
  const own = alerts.filter((alert) => alert.topic === topic);
  return own
    .slice(0, count)
    .map((alert, index): RecentEvent => {
      const { key, event, level, at } = alert;
      // If an event is new to the topic, its previous level defaults to OK, as it does on members.
      const before = own.slice(index + 1).find((other) => other.event === event)?.level ?? 'OK';
      const context = contextOf(alert, level !== before);
      return { key, id: event, level, at, context };
    })
    .reverse();
}

/**
 * Whether the event matches. An evaluation error counts as no match, because members do not send the event in that
 * case.
 */
export function doesMatch(match: string, context: MatchContext | null): boolean {
  const matcher = matcherOf(match);
  if (!matcher.ok || context === null) return false;
  const result = matcher.value(context);
  return result.ok && result.value;
}

/** Members don't report an event's fields, so the window can't judge a match that may read one. */
export function isUnknown(match: string, context: MatchContext | null): boolean {
  const matcher = matcherOf(match);
  const result = matcher.ok && context !== null ? matcher.value(context) : undefined;
  return result?.missing !== undefined;
}

export interface HandlerRow {
  readonly handler: HandlerSpec;
  /** The `publish` handlers through which events reach it. Empty for a handler of the topic on screen. */
  readonly through: readonly HandlerSpec[];
  readonly receives: readonly boolean[];
}

type HandlersByTopic = ReadonlyMap<string, readonly HandlerSpec[]>;

/** Lists a topic's handlers. Each `publish` handler is followed by those that get its events, however far away they are. */
export function handlerRows(
  topic: string,
  handlers: HandlersByTopic,
  events: readonly RecentEvent[],
): readonly HandlerRow[] {
  const specOf = (step: RouteStep) => handlers.get(step.topic)?.find(({ id }) => id === step.handler) ?? [];
  return (handlers.get(topic) ?? []).flatMap((first) => {
    const handlersOf = (name: string) => (name === topic ? [first] : (handlers.get(name) ?? []));
    const ways = new Map<HandlerSpec, readonly HandlerSpec[]>([[first, []]]);
    for (const { via } of topicRoutes(topic, { handlersOf, services: null })) {
      const way = [first, ...via.slice(1).flatMap(specOf)];
      for (const [at, handler] of way.entries()) {
        if (!ways.has(handler)) ways.set(handler, way.slice(0, at));
        // A group or a summary sends other events than these.
        if (handler.kind !== 'publish') break;
      }
    }

    return Array.from(ways, ([handler, through]) => ({
      handler,
      through,
      receives: [...through, handler].reduce<readonly boolean[]>(
        (offered, one) => receivedBy(one, events, offered),
        [],
      ),
    }));
  });
}

/**
 * The forwarding loop that a handler would create, as a list of topics such as `['a', 'b', 'a']`. Null if there is no
 * loop.
 */
export function publishLoop(handler: HandlerSpec, handlers: HandlersByTopic): readonly string[] | null {
  const follow = (topic: string, way: readonly string[]): readonly string[] | null => {
    if (topic === handler.topic) return [...way, topic];
    if (way.includes(topic)) return null;
    for (const next of handlers.get(topic) ?? [])
      for (const fed of fedTopics(next)) {
        const loop = follow(fed, [...way, topic]);
        if (loop !== null) return loop;
      }
    return null;
  };
  for (const fed of fedTopics(handler)) {
    const loop = follow(fed, [handler.topic]);
    if (loop !== null) return loop;
  }
  return null;
}

export type MatchNote =
  | { readonly kind: 'no-ok' }
  | { readonly kind: 'mistake'; readonly text: string }
  | { readonly kind: 'nothing' }
  | { readonly kind: 'twice'; readonly other: string };

/**
 * Points out what `check` would, and what the recent events show: the `match` selects none of them, or another handler
 * sends the same events to the same destination. `all` has the handlers of every topic.
 */
export function noteOn(
  handler: HandlerSpec,
  others: readonly HandlerSpec[],
  events: readonly RecentEvent[],
  all: readonly HandlerSpec[] = [],
): MatchNote | null {
  if (!matcherOf(handler.match).ok) return null;
  const traps = handlerTraps(handler, topicSources(all, () => [])(handler.topic));
  // A handler that has no address yet is not finished.
  const mistake = traps.find(({ rule, key }) => rule !== 'no-recovery' && key !== 'kind');
  if (mistake !== undefined) return { kind: 'mistake', text: mistake.message };
  const endless = traps.find(({ rule }) => rule === 'no-recovery');
  const isOwnFault = endless?.lacksUntilOk === true;
  const ending =
    endless && (isOwnFault ? ({ kind: 'no-ok' } as const) : ({ kind: 'mistake', text: endless.message } as const));
  return eventsNote(handler, others, events) ?? ending ?? null;
}

function eventsNote(
  handler: HandlerSpec,
  others: readonly HandlerSpec[],
  events: readonly RecentEvent[],
): MatchNote | null {
  const contexts = events.flatMap(({ context }) => (context === null ? [] : [context]));
  if (contexts.length === 0 || contexts.some((context) => isUnknown(handler.match, context))) return null;
  const passes = (level: number): boolean =>
    contexts.some((context) => doesMatch(handler.match, { ...context, level, changed: true }));
  if (!levels.some((_, level) => passes(level))) return { kind: 'nothing' };
  const target = JSON.stringify([handler.kind, handler.options]);
  const twin = others.find(
    (other) =>
      other.id !== handler.id &&
      JSON.stringify([other.kind, other.options]) === target &&
      contexts.some((context) => doesMatch(handler.match, context) && doesMatch(other.match, context)),
  );
  return twin === undefined ? null : { kind: 'twice', other: twin.id };
}

/** For each event, oldest first, whether the handler gets it. It can't get those for which `isOffered` is false. */
export function receivedBy(
  handler: HandlerSpec,
  events: readonly RecentEvent[],
  isOffered: readonly boolean[],
): readonly boolean[] {
  const followed = new Set<string>();
  return events.map(({ id, level, context }, index) => {
    if (isOffered[index] === false) return false;
    const gets = doesMatch(handler.match, context) || (followed.has(id) && context?.changed === true);
    if (level === 'OK') followed.delete(id);
    else if (gets && isUntilOk(handler)) followed.add(id);
    return gets;
  });
}

/** Kapacitor makes such a topic for the handlers in a script, and doesn't list them. */
export const isInlineTopic = (topic: string): boolean => taskOfTopic(topic) !== undefined;
