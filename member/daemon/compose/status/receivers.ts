/** Says of a route whether its handler refuses alerts, and which silences cover all that the task sends along it. */
import type { Matched } from '../../../alerts/matchers/matching.ts';
import { unpackMatch } from '../../../alerts/matchers/packed-match.ts';
import { activeSilences } from '../../../alerts/silences/book.ts';
import type { AlertsState } from '../../../alerts/state.ts';
import type { Route, RouteStep } from '../../../health/routes/route.ts';
import { shownTopic } from '../../../base/script-topic.ts';
import { silencings, type Receiver, type Silencing } from '../../../health/tasks/record.ts';
import type { AttachedAlert } from '../../../pipeline/live-task.ts';

export type Outlet = Pick<
  AttachedAlert,
  'name' | 'globals' | 'topic' | 'scriptTopic' | 'tagNames' | 'known' | 'isCritical'
>;
type Sender = Pick<Outlet, 'tagNames' | 'known'> & { readonly task: string };

export interface Moment {
  readonly state: AlertsState;
  readonly wallMs: number;
  /** The error of each handler that can't deliver, by `topic/handler`. */
  readonly refusals: ReadonlyMap<string, string>;
}

const dayMs = 86_400_000;
/** Stands for a text that is not known. Only a pattern that takes any text matches it. */
const anything = '\u0000';
/** An aggregate and a group publish alerts of their own. */
const summary: Sender = { task: anything, tagNames: () => [], known: () => [] };

const stronger = (a: Silencing, b: Silencing): Silencing => (silencings.indexOf(a) > silencings.indexOf(b) ? a : b);

export function stateOfRoute(
  route: Route,
  outlet: Outlet | undefined,
  moment: Moment,
): Pick<Receiver, 'isRefusing' | 'error' | 'silence'> {
  let sender = outlet === undefined ? summary : { task: route.task, tagNames: outlet.tagNames, known: outlet.known };
  let silence: Silencing = 'none';
  for (const step of route.via) {
    silence = stronger(silence, silencingOf(feedOf(step, outlet, moment), sender, moment));
    if (step.kind !== 'publish') sender = summary;
  }
  const error = moment.refusals.size === 0 ? undefined : moment.refusals.get(handlerKeyOf(route, outlet, moment));
  return { isRefusing: error !== undefined, error, silence };
}

/** The route's last handler as `topic/handler`, as warnings about deliveries name it. */
export function handlerKeyOf({ via }: Route, outlet: Outlet | undefined, moment: Moment): string {
  const last = via.at(-1);
  return last === undefined ? '' : `${shownTopic(feedOf(last, outlet, moment))}/${last.handler}`;
}

/** A handler in a script gets the events of the script topic, if members share it. */
function feedOf({ topic, handler, origin }: RouteStep, outlet: Outlet | undefined, { state }: Moment): string {
  if (origin === 'topic' || outlet === undefined) return topic;
  return state.handlers.get(outlet.scriptTopic)?.some(({ spec }) => spec.id === handler) === true
    ? outlet.scriptTopic
    : topic;
}

/** The weakest cover that any of the sender's alerts has in this topic. */
function silencingOf(topic: string, sender: Sender, { state, wallMs }: Moment): Silencing {
  if (state.silences.records.size === 0) return 'none';
  const { index } = activeSilences(state, wallMs);
  const topics = [topic, state.silences.namedTopics.get(topic) ?? []].flat();
  const anyTags = Object.fromEntries(sender.tagNames().map((name) => [name, anything]));
  const coverOf = ({ id, tags }: Pick<Matched, 'id' | 'tags'>): Silencing =>
    topics
      .flatMap((one) => index.find({ topic: one, id, task: sender.task, tags: { ...anyTags, ...tags } }))
      .flatMap((one) => state.silences.records.get(one.id)?.silence ?? [])
      // A silence that spares some values of a tag doesn't cover an alert whose value is not known.
      .filter(({ match }) => Object.keys(unpackMatch(match)['tags-not-in'] ?? {}).every((name) => name in tags))
      .map(({ weekly, startMs, endMs }) =>
        weekly === null && (endMs ?? Infinity) - startMs > dayMs ? 'long' : 'short',
      )
      .reduce<Silencing>(stronger, 'none');
  // One silence for the whole task saves a look at each of its groups.
  const ofAll = coverOf({ id: anything, tags: {} });
  if (ofAll !== 'none') return ofAll;
  let weakest: Silencing | undefined;
  for (const alert of sender.known()) {
    const cover = coverOf(alert);
    if (cover === 'none') return cover;
    if (weakest !== 'short') weakest = cover;
  }
  return weakest ?? ofAll;
}
