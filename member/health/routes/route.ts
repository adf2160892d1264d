/** One way from an alert node to a receiver, or to a dead end. `member/handlers/routes` finds them. */
import type { AlertLevel } from './outline.ts';

/** How surely a kind of handler gets a person's attention. Weakest first. A log reaches nobody, and mail counts as chat. */
export const roles = ['log', 'chat', 'unknown', 'pager'] as const;
export type Role = (typeof roles)[number];

/** A number by which roles can be compared. A pager has the highest. */
export const roleRank = (role: Role): number => roles.indexOf(role);

/** The service to which a handler sends. It holds no secret, so every reader may see it. */
export interface Destination {
  readonly kind: string;
  /** The workspace, endpoint, cluster or broker in the configuration. Empty for the default one. */
  readonly entry: string;
  readonly role: Role;
  readonly place: 'inbox' | 'here' | 'outside' | 'unknown';
}

/** One handler on a route. */
export interface RouteStep {
  /** `main:TASK:NODE` for a handler in a script, and for one that the configuration adds to all scripts. */
  readonly topic: string;
  readonly handler: string;
  readonly kind: string;
  readonly origin: 'topic' | 'script' | 'global';
}

export interface Route {
  readonly task: string;
  readonly node: string;
  /** The handlers on the way. The last one sends, if the route ends at a destination. */
  readonly via: readonly RouteStep[];
  /** The levels that may get this far. A `match` that depends on the data counts as open. */
  readonly levels: readonly AlertLevel[];
  readonly end: Arrival | { readonly kind: 'no-handler' | 'loop' | 'unread'; readonly topic: string };
}

/** The end of a route whose last handler sends to a service. */
export interface Arrival {
  readonly kind: 'destination';
  readonly destination: Destination;
  /** Continues the sentence "It can't send, because". Null if no obstacle is known. */
  readonly obstacle: string | null;
  /** Continues the same sentence for a handler with nowhere to send. Its reach still counts, so this raises no alert. */
  readonly unmetNeed?: string | undefined;
}

/** A route that ends at a receiver. */
export type SendingRoute = Route & { readonly end: Arrival };

export const isSending = (route: Route): route is SendingRoute => route.end.kind === 'destination';

/** Whether the route's handler can send, as far as its options and the configuration show. */
export const isSetUp = ({ end }: SendingRoute): boolean => end.obstacle === null && end.unmetNeed === undefined;

/** What people call the route's last handler, such as `pager of infra`, or `slack in its script`. */
export function receiverName({ via }: Route): string {
  const last = via.at(-1);
  if (last === undefined) return '';
  if (last.origin === 'topic') return `${last.handler} of ${last.topic}`;
  return `${last.kind} in ${last.origin === 'script' ? 'its script' : 'the configuration'}`;
}
