/** The handlers' backlogs. Each member reports its own in `/cluster/topics`, and they are combined here. */
import type { HandlerBacklogView } from '../../../member/api/cluster-routes.ts';
import { getClusterTopics } from '../../../member/api/routes/cluster.ts';
import type { ResponseTo } from '../../../member/api/routes/route.ts';
import { useStable } from '../../ui/use-stable.ts';
import { useLacks } from '../app/lab-context.tsx';
import { useAnswering, useEachLive } from './use-live.ts';

/** `topics` are the shared topics. An inline handler's topic is not among them. */
export const getBacklogs = getClusterTopics(['topics', 'backlogs']);
export type BacklogReport = ResponseTo<typeof getBacklogs>;

export interface BacklogRow {
  readonly topic: string;
  readonly handler: string;
  readonly isInline: boolean;
  readonly state: 'failing' | 'behind' | 'idle';
  readonly waiting: number;
  readonly oldest: { readonly event: string; readonly ms: number } | null;
  readonly lastError: { readonly text: string; readonly member: string; readonly at: number } | null;
  readonly givenUp: number;
}

/** A healthy handler has events waiting for a moment too. That is not shown. */
const behindMs = 2_000;
const stateOrder = ['failing', 'behind', 'idle'];

type Reported = HandlerBacklogView & { readonly member: string };

/** One row for each handler that is behind or has had a failure, the worst first. `reports` is keyed by member name. */
export function backlogRows(reports: ReadonlyMap<string, BacklogReport>): readonly BacklogRow[] {
  const shared = new Set([...reports.values()].flatMap(({ topics }) => topics.map(({ topic }) => topic)));
  const byHandler = new Map<string, [Reported, ...Reported[]]>();
  for (const [member, { backlogs }] of reports)
    for (const view of backlogs) {
      const key = JSON.stringify([view.topic, view.handler]);
      byHandler.set(key, [{ ...view, member }, ...(byHandler.get(key) ?? [])]);
    }
  return Array.from(byHandler.values(), (views) => rowOf(views, !shared.has(views[0].topic)))
    .filter(({ state, lastError, givenUp }) => state !== 'idle' || lastError !== null || givenUp > 0)
    .toSorted((a, b) => stateOrder.indexOf(a.state) - stateOrder.indexOf(b.state));
}

function rowOf(views: readonly [Reported, ...Reported[]], isInline: boolean): BacklogRow {
  const counts = views.map(({ waiting }) => waiting);
  const [oldest = null] = views
    .flatMap(({ 'oldest-event': event, 'oldest-ms': ms }) => (event === null ? [] : [{ event, ms }]))
    .toSorted((a, b) => b.ms - a.ms);
  // Only the owners that have tried know an error.
  const [lastError = null] = views
    .flatMap(({ 'last-error': text, 'last-error-time': time, member }) =>
      text === null || time === null ? [] : [{ text, member, at: Date.parse(time) }],
    )
    .toSorted((a, b) => b.at - a.at);
  return {
    topic: views[0].topic,
    handler: views[0].handler,
    isInline,
    state: views.some(({ failing }) => failing) ? 'failing' : (oldest?.ms ?? 0) >= behindMs ? 'behind' : 'idle',
    // A topic's owners all count the same events. With an inline handler, each member sends its own.
    waiting: isInline ? counts.reduce((sum, count) => sum + count) : Math.max(...counts),
    oldest,
    lastError,
    givenUp: views.reduce((sum, view) => sum + view['given-up'], 0),
  };
}

export interface Backlogs {
  readonly rows: readonly BacklogRow[];
  /** The members whose last reading has succeeded. */
  readonly readFrom: readonly string[];
}

export function useBacklogs(pace: { readonly everyMs?: number } = {}): Backlogs {
  const answering = useAnswering();
  const lives = useEachLive(useLacks('members') ? [] : answering, getBacklogs, pace);

  const reports = new Map<string, BacklogReport>();
  const readFrom: string[] = [];
  for (const [member, { value, error }] of lives) {
    if (value !== null) reports.set(member, value);
    if (error === null) readFrom.push(member);
  }
  return useStable({ rows: backlogRows(reports), readFrom });
}
