/** Collects what the pages show. Whoever is logged in, it has no more than `KapacitorRead` sees (rule D44). */
import { once } from 'node:events';
import { hasFailed, standingResults } from '../../alerts/history/handler-standing.ts';
import { keyOf, type Roster } from '../../alerts/model/roster.ts';
import { startOf } from '../../alerts/history/position.ts';
import { compileMatch, type Matched } from '../../alerts/matchers/matching.ts';
import type { SeenState } from '../../alerts/ownership/seen.ts';
import type { FiringAlert, RefusedRecoveries } from '../../api/firing.ts';
import { firingKey, mergeFiringInSteps, type Firing } from '../../api/firing-account.ts';
import type { HandlerResult, HistoryChange, HistoryEntry, HistoryPage } from '../../api/history.ts';
import type { GroupOutlook, SilenceView } from '../../api/silences.ts';
import { ownOf } from '../../base/values/own-members.ts';
import { alertDigest } from '../../base/alerts/page-link.ts';
import type { Steps } from '../../base/cores/steps.ts';
import { inTurns } from '../../io/clock/in-turns.ts';
import type { Query } from '../../io/network/query.ts';
import { withoutSecrets } from '../../services/users/without-secrets.ts';
import type { PageApi } from './page-api.ts';

export interface ClusterFacts {
  readonly nowMs: number;
  /** The API address of the member that answers. */
  readonly member: string;
  readonly memberId: string;
  /** The reasons why this member's view may be wrong or incomplete. */
  readonly doubts: readonly string[];
  /** Worst first. */
  readonly firing: readonly Firing[];
  /** The firing alerts that each firing group has reported, by the group's key. */
  readonly grouped: ReadonlyMap<string, readonly Firing[]>;
  readonly recoveries: readonly RefusedRecoveries[];
  /** Those that have not ended: first the active ones, and among them the newest. */
  readonly silences: readonly SilenceView[];
}

export interface GroupFacts {
  /** The alerts of the group's last message that are still firing. */
  readonly reported: readonly Firing[];
  /** How many others that message has counted. */
  readonly goneCount: number;
  /** Alerts in the group's source topic that have its tags, but that it has not reported. */
  readonly others: readonly Firing[];
}

export interface AlertFacts extends Matched {
  /** What people call its task. */
  readonly taskName: string;
  readonly firing: Firing | undefined;
  /** Undefined if only the history knows the alert, as when its task runs on other members. */
  readonly state: SeenState | undefined;
  /** Null if it has not answered in time, or was not needed. */
  readonly history: HistoryPage | null;
  readonly lastChange: HistoryChange | undefined;
  /** What each handler has made of the current level. Undefined if the history doesn't have that level. */
  readonly results: readonly HandlerResult[] | undefined;
  /** The handlers that have failed to send that level. `obstacle` says why it can't be sent again right now. */
  readonly behind: readonly { readonly handler: string; readonly obstacle: string | undefined }[];
  readonly silences: readonly SilenceView[];
  readonly group: GroupFacts | undefined;
  /** If the alert is acknowledged, what its groups will still send. */
  readonly outlooks: readonly GroupOutlook[];
}

/** A long search must not hold up somebody who has just been woken. It is enough to give up on one member that hangs. */
const historyLimitMs = 4_000;

export async function clusterFacts(api: PageApi): Promise<ClusterFacts> {
  const { members, 'member-id': self } = api.clusterView();
  const missing = members.filter(({ status }) => status !== 'alive').length;
  const open = api.silences.list().filter(({ status }) => status !== 'ended');
  const alerts = (await inTurns(api.topics.firingInSteps())).map(withoutError);
  const firing = await inTurns(mergeFiringInSteps(new Map([[self, { alerts }]])));
  return {
    nowMs: api.silences.wallMs(),
    member: members.find(({ id }) => id === self)?.api ?? self,
    memberId: self,
    doubts: [
      ...(api.isBehind() ? ['This member is still catching up with its cluster, so alerts may be missing.'] : []),
      ...(missing > 0
        ? [`This member has no contact with ${missing} of ${members.length} members. What only they know is missing.`]
        : []),
    ],
    firing,
    grouped: reportedAlerts(api, firing),
    recoveries: api.topics.refusedRecoveries().map((one) => ({ ...one, error: '' })),
    silences: open.reverse().sort((a, b) => Number(b.status === 'active') - Number(a.status === 'active')),
  };
}

/** A group's roster names the alerts of its source topic. One that was forwarded there fires in its first topic too. */
function reportedAlerts({ topics }: PageApi, firing: readonly Firing[]): ClusterFacts['grouped'] {
  const groups = firing.flatMap(({ key, topic, id, task }) => {
    const origin = task === undefined ? topics.event(topic, id)?.origin : undefined;
    return origin?.roster ? { key, roster: origin.roster } : [];
  });
  if (groups.length === 0) return new Map();
  const byHash = new Map(firing.map((one) => [firingKey({ topic: one.topic, id: keyOf(one.id) }), one]));
  const withFirst = (topic: string, id: string): readonly Firing[] => {
    const alert = byHash.get(firingKey({ topic, id }));
    const via = alert && topics.event(topic, alert.id)?.origin?.via;
    return [alert, via ? byHash.get(firingKey({ topic: via, id })) : undefined].filter((one) => one !== undefined);
  };
  return new Map(
    groups.map(({ key, roster }) => [key, roster.alerts.flatMap((one) => withFirst(roster.topic, one.key))]),
  );
}

/** Only a failure can hold a secret, and copying every alert of a large cluster would take long. */
function withoutError(alert: FiringAlert): FiringAlert {
  // The cast is safe, because only texts are replaced.
  return alert.failure === undefined ? alert : (withoutSecrets(alert) as FiringAlert);
}

function* findEvent({ topics }: PageApi, topic: string, isWanted: (id: string) => boolean): Steps<string | undefined> {
  for (const { id } of (yield* topics.eventsInSteps(topic, 'OK')) ?? []) {
    if (isWanted(id)) return id;
    yield;
  }
  return undefined;
}

/** Reads the alert's name from its link (see `alertPlace`). Undefined if nothing is known about such an alert. */
export async function alertFacts(
  api: PageApi,
  cluster: ClusterFacts,
  query: Query,
  purpose: 'show' | 'act',
): Promise<AlertFacts | undefined> {
  const [topic, key] = [query.get('topic'), query.get('key')];
  if (topic === '') return undefined;
  const isWanted = (id: string): boolean => (key === '' ? id === query.get('id') : alertDigest(id) === key);
  const known = key === '' ? query.get('id') : await inTurns(findEvent(api, topic, isWanted));
  const firing = cluster.firing.find((one) => one.topic === topic && isWanted(one.id));
  const state = known === undefined ? undefined : api.topics.event(topic, known);
  const search = historySearch(api);
  const found = purpose === 'act' && firing !== undefined ? null : await search({ topic, id: known ?? '' });
  // In a search, `*` stands for any text, so it may have found other alerts too.
  const changes = (found?.entries ?? []).flatMap((one) =>
    one.kind === 'change' && one.topic === topic && isWanted(one.id) ? [one] : [],
  );
  // If each member keeps the alert for itself, the others' changes say nothing about this one's handlers.
  const own = changes.filter(({ member = cluster.memberId }) => member === cluster.memberId);
  const [lastChange] = own.length > 0 ? own : changes;
  const id = firing?.id ?? lastChange?.id ?? (state && known);
  if (id === undefined) return undefined;
  // A topic forgets the tags of an alert that has recovered.
  const tags = firing?.tags ?? changes.find((one) => Object.keys(one.tags).length > 0)?.tags ?? {};
  const alert = { topic, id, task: firing?.task ?? lastChange?.task ?? state?.origin?.task ?? '', tags };
  const roster = state?.origin?.roster;
  // A search by ID doesn't find the silences that name only tags.
  const byTags = found && purpose === 'show' && Object.keys(tags).length > 0 ? await search({ tags }) : null;
  const isCurrent = lastChange !== undefined && lastChange.level === (firing ?? state ?? lastChange).level;
  const told = changes.filter(({ member }) => member === lastChange?.member).toReversed();
  const results = isCurrent
    ? standingResults(told.map(({ level, handlers }) => ({ level, results: handlers })))
    : undefined;
  return {
    ...alert,
    taskName: api.status.task(alert.task)?.name ?? alert.task,
    results,
    behind: own.length > 0 || changes.length === 0 ? handlersBehind(api, cluster, { ...alert, firing, results }) : [],
    outlooks: firing?.acknowledgement === undefined ? [] : api.topics.groupsOf([alert]),
    firing,
    state,
    history: found && { ...found, entries: entriesAbout(alert, found.entries, byTags?.entries ?? []) },
    lastChange,
    silences: cluster.silences.filter((one) => one.id === firing?.silence?.id || compileMatch(one.match)(alert)),
    group: roster && firing ? groupFacts(roster, tags, cluster.firing) : undefined,
  };
}

/** The member also remembers a failure that is too old for the first page of the history. */
function handlersBehind(
  { history }: PageApi,
  { recoveries }: ClusterFacts,
  { topic, id, firing, results = [] }: Pick<AlertFacts, 'topic' | 'id' | 'firing' | 'results'>,
): AlertFacts['behind'] {
  const remembered = [
    ...(firing?.failure?.['given-up'] === true ? [firing.failure] : []),
    ...recoveries.filter((one) => one.topic === topic && one.ids.includes(id)),
  ].filter(({ handler }) => !results.some((one) => one.handler === handler && one.outcome === 'accepted'));
  return [...new Set([...results.filter(hasFailed), ...remembered].map(({ handler }) => handler))].flatMap(
    (handler) => {
      const obstacle = history.obstacleTo({ topic, event: id, handler });
      // Nothing can be repaired if the handler or the alert's state is gone.
      return obstacle?.status === 404 ? [] : { handler, obstacle: obstacle?.message };
    },
  );
}

/** Returns a function that searches the history. All its searches together have `historyLimitMs`, and then give null. */
function historySearch(api: PageApi): (wanted: Partial<Matched>) => Promise<HistoryPage | null> {
  const limit = AbortSignal.timeout(historyLimitMs);
  const late = once(limit, 'abort').then(() => null);
  return async (wanted) => {
    const match = { topic: '', id: '', task: '', tags: {}, ...wanted };
    const search = {
      kind: 'history',
      match,
      outcome: null,
      fromMs: 0,
      before: startOf(Number.MAX_SAFE_INTEGER),
    } as const;
    const page = await Promise.race([api.history.page(search, () => limit.aborted), late]);
    // The cast is safe, because only texts are replaced.
    return page && (withoutSecrets(page) as HistoryPage);
  };
}

/** Newest first. Of `byTags`, only silences count. */
function entriesAbout(alert: Matched, byId: readonly HistoryEntry[], byTags: readonly HistoryEntry[]): HistoryEntry[] {
  const isSilence = ({ kind }: HistoryEntry): boolean => kind === 'silenced' || kind === 'silence-ended';
  const all = new Map([...byId, ...byTags.filter(isSilence)].map((entry) => [entry.key, entry]));
  return [...all.values()]
    .filter((one) => (isSilence(one) ? compileMatch(one)(alert) : one.topic === alert.topic && one.id === alert.id))
    .sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
}

function groupFacts(roster: Roster, tags: Matched['tags'], firing: readonly Firing[]): GroupFacts {
  const keys = new Set(roster.alerts.map(({ key }) => key));
  const hasTags = (one: Firing): boolean =>
    Object.entries(tags).every(([name, value]) => (ownOf(one.tags ?? {}, name) ?? '') === value);
  const source = firing.filter(({ topic }) => topic === roster.topic);
  const reported = source.filter(({ id }) => keys.has(keyOf(id)));
  const others = source.filter((one) => hasTags(one) && !keys.has(keyOf(one.id)));
  return { reported, goneCount: keys.size - reported.length, others };
}

export function matchedOf({ topic, id, task = '', tags = {} }: Firing): Matched {
  return { topic, id, task, tags };
}
