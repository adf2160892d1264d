/** Turns a task's routes into what the judge needs to know about its receivers. */
import type { KnownOutline } from '../routes/outline.ts';
import { bestRole, highestLevel, reachOf, type NodeReach } from '../routes/reach.ts';
import { isSending, receiverName, type Route, type SendingRoute } from '../routes/route.ts';
import type { Circumstances, Receiver, Unheard, Unusable } from './record.ts';

export type Ways = Pick<Circumstances, 'receivers' | 'reach' | 'unusable' | 'unheard'>;

/** For a task that doesn't run, or whose script or handlers are unknown. */
export const unknownWays: Ways = { receivers: null, reach: null, unusable: [], unheard: [] };

/** What changes only with the script, the handlers or the configuration. */
export interface Wired extends Pick<Ways, 'unusable' | 'unheard'> {
  /** The routes that may carry an open alert to a receiver. */
  readonly sending: readonly SendingRoute[];
  readonly reach: readonly NodeReach[];
  readonly isUnread: boolean;
}

export function wiredOf(outline: Pick<KnownOutline, 'alerts'>, routes: readonly Route[]): Wired {
  const perNode = outline.alerts.map((alert) => {
    const level = highestLevel(alert);
    const own = routes.filter(({ node }) => node === alert.node);
    const sending = own
      .filter(isSending)
      .filter(({ levels }) => level === undefined || levels.some((one) => one !== 'OK'));
    const ofTopic = own.filter(({ via }) => (via[0]?.topic ?? alert.topic) === alert.topic);
    const isUnheard = alert.topic !== '' && sending.length === 0 && ofTopic.every(({ end }) => end.kind !== 'unread');
    const isEmpty = own.some(({ via }) => via.length === 0);
    const highest = sending.filter(({ levels }) => level !== undefined && levels.includes(level));
    return { sending, unusable: unusableOf(highest), unheard: isUnheard ? [{ topic: alert.topic, isEmpty }] : [] };
  });
  return {
    sending: perNode.flatMap(({ sending }) => sending),
    reach: reachOf(outline, routes),
    unusable: perNode.flatMap(({ unusable }) => unusable),
    unheard: distinctTopics(perNode.flatMap(({ unheard }) => unheard)),
    isUnread: routes.some(({ end }) => end.kind === 'unread'),
  };
}

export const distinctTopics = (all: readonly Unheard[]): readonly Unheard[] => [
  ...new Map(all.map((one) => [one.topic, one])).values(),
];

/** `stateOf` says what is known of a route at this moment. */
export function waysOf(
  { sending, reach, unusable, unheard, isUnread }: Wired,
  stateOf: (route: SendingRoute) => Pick<Receiver, 'isRefusing' | 'error' | 'silence'>,
): Ways {
  if (sending.length === 0 && isUnread) return unknownWays;
  const receivers = sending.map((route) => Object.assign({ name: receiverName(route), route }, stateOf(route)));
  return { receivers, reach, unusable, unheard };
}

/** The best receivers of one node, if none of them can send. */
function unusableOf(routes: readonly SendingRoute[]): readonly Unusable[] {
  const role = bestRole(routes.map(({ end }) => end.destination.role));
  const best = routes.filter(({ end }) => end.destination.role === role);
  const blocked = best.flatMap((route) => (route.end.obstacle === null ? [] : { route, reason: route.end.obstacle }));
  return blocked.length === best.length ? blocked : [];
}
