/** What `setup --test` checks before it pages: membership, points and the heartbeat. All of it only reads. */
import type { ApiClient } from '../../../../member/api/client.ts';
import type { FiringAlert } from '../../../../member/api/firing.ts';
import { listFiring } from '../../../../member/api/routes/alerts.ts';
import { getClusterView } from '../../../../member/api/routes/cluster.ts';
import type { ResponseTo } from '../../../../member/api/routes/route.ts';
import { getDebugVars } from '../../../../member/api/routes/server.ts';
import { getTask } from '../../../../member/api/routes/tasks.ts';
import type { Place } from '../../../../member/base/rules/dbrp-statement.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import type { ReachedMember } from '../../../deploy/server/reached-member.ts';
import { failureCause } from '../../../deploy/server/read-failure.ts';
import { isInternal } from './influx-survey.ts';
import { heartbeatTopic } from './load-folder.ts';
import { readUntil, type Patience } from './patience.ts';

/** One finding, as a sentence or the end of one. */
export interface Finding {
  readonly isGood: boolean;
  readonly text: string;
}

export interface MemberFinding extends Finding {
  readonly name: string;
  /** What to check, and the member's own warnings. Empty if all is well. */
  readonly advice: readonly string[];
  /** The databases for which it has had points since its start. */
  readonly fedPlaces: readonly Place[];
}

type ClusterView = ResponseTo<typeof getClusterView>;

/** The usual port says nothing about a member. */
export const shortName = (address: string): string => address.replace(/:9092$/, '');

export async function checkMembers(
  members: readonly ReachedMember[],
  patience: Patience,
): Promise<readonly MemberFinding[]> {
  const readViews = () => Promise.all(members.map(({ api }) => api.send(getClusterView)));
  const judge = (views: Awaited<ReturnType<typeof readViews>>): readonly (string | null)[] => {
    const answered = views.flatMap((view) => (view.ok ? [view.value] : []));
    return views.map((view) =>
      view.ok ? membershipProblem(view.value, answered) : `does not list its cluster: ${failureCause(view.error)}`,
    );
  };

  const [feeds] = await Promise.all([
    Promise.all(members.map(({ api }) => awaitPoints(api, patience))),
    readUntil(readViews, (views) => judge(views).every((problem) => problem === null), patience),
  ]);
  const views = await readViews();
  const problems = judge(views);

  return members.map(({ name }, index) => {
    const problem = problems[index] ?? null;
    const feed = feeds[index] ?? err('was not asked');
    const view = views[index];

    const advice: string[] = [];
    if (problem !== null)
      advice.push(
        'Open the ports 9090 (TCP and UDP) and 9091 between the servers, and install the same folder on each.',
      );
    if (!feed.ok)
      advice.push(
        'Check that InfluxDB gets data, and reaches each server by its name on port 9092.',
        'In influxdb.conf, [subscriber] enabled must not be false.',
        "Its ca-certs must name a file that holds ca.pem, and whose permissions let InfluxDB's user read it (chmod 644).",
      );

    const isGood = advice.length === 0;
    const warnings = view?.ok === true && !isGood ? (view.value.warnings ?? []) : [];
    return {
      name: shortName(name),
      isGood,
      text: `${problem ?? 'joined'}, ${feed.ok ? 'gets points' : feed.error}`,
      advice: [...advice, ...warnings.map((warning) => `${shortName(name)} warns: ${warning}`)],
      fedPlaces: feed.ok ? feed.value : [],
    };
  });
}

/** Null if the member is in the cluster that most others are in, and sees all of them that answer. */
export function membershipProblem(own: ClusterView, views: readonly ClusterView[]): string | null {
  if (own.members.length < 2) return 'has not joined';

  const joined = views.filter(({ members }) => members.length > 1);
  const peers = joined.filter((view) => view['cluster-id'] === own['cluster-id']);
  if (2 * peers.length <= joined.length) return 'is in another cluster';

  const isAlive = (id: string): boolean => own.members.some((member) => member.id === id && member.status === 'alive');
  return peers.every((peer) => isAlive(peer['member-id'])) ? null : "can't reach another member";
}

/** Waits for new points. If the member has `data_silent`, they must be for that rule's database, or it would page. */
async function awaitPoints(api: ApiClient, patience: Patience): Promise<Result<readonly Place[], string>> {
  const rule = await api.send(getTask('data_silent', ['dbrps', 'status']));
  if (!rule.ok && rule.error.code !== 'not-found') return err(`does not show its tasks: ${failureCause(rule.error)}`);

  const before = await readPointCounts(api);
  if (!before.ok) return before;

  const [watched] = rule.ok && rule.value.status === 'enabled' ? rule.value.dbrps : [];
  const isWanted = ({ db, rp }: Place): boolean => watched === undefined || (db === watched.db && rp === watched.rp);
  const hasRisen = (counts: PointCounts): boolean =>
    [...counts].some(([key, { place, count }]) => isWanted(place) && count > (before.value.get(key)?.count ?? 0));

  const now = await readUntil(
    () => readPointCounts(api),
    (counts) => counts.ok && hasRisen(counts.value),
    patience,
  );
  if (!now.ok) return now;
  if (hasRisen(now.value)) return ok(Array.from(now.value.values(), ({ place }) => place));

  const place = watched === undefined ? '' : ` for ${watched.db}.${watched.rp}`;
  return err(`has had no points${place} in ${patience.waitMs / 1_000} s`);
}

type PointCounts = ReadonlyMap<string, { readonly place: Place; readonly count: number }>;

async function readPointCounts(api: ApiClient): Promise<Result<PointCounts, string>> {
  const vars = await api.send(getDebugVars(['kapacitor']));
  if (!vars.ok) return err(`does not show its statistics: ${failureCause(vars.error)}`);

  const counts = new Map<string, { place: Place; count: number }>();
  for (const { name, tags, values } of Object.values(vars.value.kapacitor)) {
    const place = { db: tags['database'] ?? '', rp: tags['retention_policy'] ?? '' };
    if (name !== 'ingress' || isInternal(place.db)) continue;

    const key = JSON.stringify(place);
    counts.set(key, { place, count: (counts.get(key)?.count ?? 0) + values.points_received });
  }
  return ok(counts);
}

export async function checkHeartbeat(api: ApiClient, patience: Patience): Promise<Finding> {
  const task = await api.send(getTask('heartbeat', ['status']));
  if (!task.ok && task.error.code === 'not-found') return { isGood: true, text: 'The cluster has no heartbeat.' };
  if (!task.ok) return { isGood: false, text: `The heartbeat is unknown: ${failureCause(task.error)}` };
  if (task.value.status !== 'enabled') return { isGood: false, text: 'The task heartbeat is disabled. Enable it.' };

  const read = async (): Promise<Finding | null> => {
    const firing = await api.send(listFiring);
    return firing.ok ? judgeHeartbeats(firing.value.alerts) : null;
  };
  const finding = await readUntil(read, (found) => found !== null, patience);
  return (
    finding ?? { isGood: false, text: `No heartbeat is known to have been delivered in ${patience.waitMs / 1_000} s.` }
  );
}

/** Null while it is unknown. A stale heartbeat is that of a member that has stopped. */
export function judgeHeartbeats(alerts: readonly FiringAlert[]): Finding | null {
  const beats = alerts.filter(({ topic, stale }) => topic === heartbeatTopic && stale !== true);

  const failure = beats.find((beat) => beat.failure !== undefined)?.failure;
  if (failure !== undefined)
    return {
      isGood: false,
      text: `The dead man's switch has not accepted a heartbeat: ${failure.error}. Check the URL of the handler ${failure.handler}.`,
    };
  if (beats.some(({ silence, acknowledgement }) => silence !== undefined || acknowledgement !== undefined))
    return {
      isGood: false,
      text: "A heartbeat is silenced or acknowledged. End that, or the dead man's switch will page you.",
    };
  if (beats.some(({ delivery }) => delivery === 'no-handler'))
    return { isGood: false, text: `The heartbeat goes nowhere. Add a handler for the topic ${heartbeatTopic}.` };

  const isDelivered = beats.some(({ delivery }) => delivery === 'delivered');
  return isDelivered ? { isGood: true, text: "The dead man's switch has accepted a heartbeat." } : null;
}
