/** Turns a task's routes into what the judge needs to know about its receivers. */
import type { KnownOutline, OutlinedAlert } from '../routes/outline.ts';
import { bestRole, highestLevel, reachOf, type NodeReach } from '../routes/reach.ts';
import { isSending, receiverName, roleRank, type Route, type SendingRoute } from '../routes/route.ts';
import type { CurrentFacts, Receiver, UnheardTopic, UnusableReceiver } from './record.ts';

/** The part of a task's facts that is about its receivers. */
export type ReceiverStatus = Pick<CurrentFacts, 'receivers' | 'reach' | 'unusable' | 'unheard'>;

/** The status of a task that doesn't run, or whose script or handlers are unknown. */
export const unknownReceivers: ReceiverStatus = { receivers: null, reach: null, unusable: [], unheard: [] };

/**
 * Where a task's routes lead. It changes only with the script, the handlers or the configuration, so it can be
 * cached.
 */
export interface RouteSummary extends Pick<ReceiverStatus, 'unusable' | 'unheard'> {
  /** The routes that may carry an open alert to a receiver. */
  readonly sending: readonly SendingRoute[];
  readonly reach: readonly NodeReach[];
  /** The handlers of some topic on the way have not been read. */
  readonly isUnread: boolean;
}

/** Finds a task's receivers, those among them that can't send, and its topics that lead to nobody. */
export function summarizeRoutes(outline: Pick<KnownOutline, 'alerts'>, routes: readonly Route[]): RouteSummary {
  const perNode = outline.alerts.map((alert) => summarizeNode(alert, routes));
  return {
    sending: perNode.flatMap(({ sending }) => sending),
    reach: reachOf(outline, routes),
    unusable: perNode.flatMap(({ unusable }) => unusable),
    unheard: distinctTopics(perNode.flatMap(({ unheard }) => unheard)),
    isUnread: routes.some(({ end }) => end.kind === 'unread'),
  };
}

function summarizeNode(
  alert: OutlinedAlert,
  taskRoutes: readonly Route[],
): Pick<RouteSummary, 'sending' | 'unusable' | 'unheard'> {
  const topLevel = highestLevel(alert);
  const routes = taskRoutes.filter(({ node }) => node === alert.node);
  const sending = routes
    .filter(isSending)
    .filter(({ levels }) => topLevel === undefined || levels.some((level) => level !== 'OK'));

  const atTopLevel = sending.filter(({ levels }) => topLevel !== undefined && levels.includes(topLevel));
  const unusable = findUnusable(atTopLevel);

  const topicRoutes = routes.filter(({ via }) => (via[0]?.topic ?? alert.topic) === alert.topic);
  const isUnheard = alert.topic !== '' && sending.length === 0 && topicRoutes.every(({ end }) => end.kind !== 'unread');
  const isEmpty = routes.some(({ via }) => via.length === 0);

  return { sending, unusable, unheard: isUnheard ? [{ topic: alert.topic, isEmpty }] : [] };
}

/** Keeps one entry for each topic. */
export function distinctTopics(topics: readonly UnheardTopic[]): readonly UnheardTopic[] {
  const byName = new Map(topics.map((unheard) => [unheard.topic, unheard]));
  return [...byName.values()];
}

/** Adds the present refusals and silences to a summary. `stateOf` gives them for one route. */
export function receiverStatus(
  { sending, reach, unusable, unheard, isUnread }: RouteSummary,
  stateOf: (route: SendingRoute) => Pick<Receiver, 'isRefusing' | 'error' | 'silence'>,
): ReceiverStatus {
  if (sending.length === 0 && isUnread) return unknownReceivers;

  const receivers = sending.map((route) => Object.assign({ name: receiverName(route), route }, stateOf(route)));
  return { receivers, reach, unusable, unheard };
}

/** The last handler on the way to each receiver, once. Pagers come first. Null if the receivers are unknown. */
export function listSenders(receivers: readonly Receiver[] | null) {
  if (receivers === null) return null;

  const rank = ({ route }: Receiver): number => roleRank(route.end.destination.role);
  const steps = receivers.toSorted((a, b) => rank(b) - rank(a)).flatMap(({ route }) => route.via.slice(-1));
  const byName = new Map(steps.map(({ topic, handler, kind }) => [`${topic}/${handler}`, { topic, handler, kind }]));
  return [...byName.values()];
}

/** The best receivers of one node, if none of them can send. */
function findUnusable(routes: readonly SendingRoute[]): readonly UnusableReceiver[] {
  const role = bestRole(routes.map(({ end }) => end.destination.role));
  const best = routes.filter(({ end }) => end.destination.role === role);

  const blocked = best.flatMap((route) => (route.end.obstacle === null ? [] : { route, reason: route.end.obstacle }));
  return blocked.length === best.length ? blocked : [];
}
