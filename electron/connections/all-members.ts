/** Connects to every member of a remote cluster, for a command that must not overlook one. */
import { getMemberAddresses } from '../../member/api/routes/cluster.ts';
import type { ResponseTo } from '../../member/api/routes/route.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import type { ApiClient, Audit } from '../../member/api/client.ts';
import { failureCause } from '../deploy/server/read-failure.ts';
import type { ReachedMember } from '../deploy/server/reached-member.ts';
import { RemoteCluster, type RemoteOptions } from './remote-cluster.ts';

/** Clients for the members of one cluster. The caller must close it. */
export interface AllMembers {
  /** Each is named by its address, which is the same in every run. */
  readonly reached: readonly ReachedMember[];
  /** The members that can't be used. Empty unless the caller allows any. */
  readonly away: readonly { readonly url: string; readonly problem: string }[];
  readonly isCluster: boolean;
  /** What a limited login gets instead of the definitions, from each member that limits it. */
  readonly limits: readonly string[];
  /** True if a member is older than 1.0.0. */
  readonly hasOlderDigests: boolean;
  readonly close: () => void;
}

const reachLimitMs = 30_000;
/** A busy member may need seconds to check a first login. */
const stepLimitMs = 10_000;

/** Finds all members, and connects to them. Fails if one doesn't respond, unless `allowsAway` is set. */
export async function reachAllMembers(
  options: Pick<RemoteOptions, 'settings' | 'secrets' | 'store'>,
  auditOf: (member: string) => Audit,
  allowsAway: boolean,
): Promise<Result<AllMembers, string>> {
  const { store } = options;
  const cluster = new RemoteCluster({ ...options, stepLimitMs, onNoticed: () => undefined });
  await store.until(() => cluster.isKnown, reachLimitMs);

  // One failed request must not leave a member out.
  await cluster.retryUnreachable();
  await store.until(() => cluster.isKnown, reachLimitMs);

  const addressOf = (name: string): string => {
    const member = store.state.members.find((candidate) => candidate.name === name);
    return withoutScheme(member?.api ?? name);
  };

  const { reached: named, away } = cluster.reached((name) => auditOf(addressOf(name)));
  const reached = named
    .map(({ api }) => ({ name: withoutScheme(api.shown), api }))
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  const silent = store.state.members
    .filter(({ name }) => away.includes(name))
    .map(({ name, api, reason }) => ({
      url: api,
      problem: `${addressOf(name)} can't be used: ${reason ?? 'it is not responding'}`,
    }));

  if (silent.length > 0 && (!allowsAway || reached.length === 0)) {
    cluster.close();
    const lines = silent.map(({ problem }) => problem);
    if (reached.length > 0) lines.push('To deploy to the other members, add --skip-unreachable.');
    return err(lines.join('\n'));
  }

  const originals = named.filter(({ name }) => cluster.isForeign(name)).map(({ api }) => api);
  const checked = await checkMemberLists(reached, silent, originals);
  if (!checked.ok) {
    cluster.close();
    return checked;
  }

  return ok({ reached, away: silent, ...checked.value, close: () => cluster.close() });
}

function withoutScheme(url: string): string {
  return url.replace(/^https?:\/\//, '');
}

/** Fails unless every member has listed the others, or is an original. A failed listing looks like a lone server. */
async function checkMemberLists(
  reached: readonly ReachedMember[],
  away: AllMembers['away'],
  originals: readonly ApiClient[],
): Promise<Result<Pick<AllMembers, 'isCluster' | 'limits' | 'hasOlderDigests'>, string>> {
  const lists: ResponseTo<typeof getMemberAddresses>[] = [];
  for (const { name, api } of reached) {
    const list = await api.send(getMemberAddresses);
    if (list.ok) lists.push(list.value);
    else if (list.error.code === 'unreachable') return err(list.error.message);
    else if (list.error.code !== 'not-found' || !originals.includes(api))
      return err(`${name} does not list its cluster's members: ${failureCause(list.error)}`);
  }

  const reachedIds = new Set(lists.map((list) => list['member-id']));
  const isAway = (address: string): boolean => away.some(({ url }) => url.endsWith(`//${address}`));
  const listed = lists.flatMap(({ members }) => members);
  const missing = listed.find(({ id, api }) => !reachedIds.has(id) && !isAway(api));
  if (missing !== undefined) return err(`the member ${missing.api} was not reached; try again`);

  const clusterIds = new Set(lists.map((list) => list['cluster-id']));
  const isCluster = lists.length === reached.length && clusterIds.size === 1;
  const hasOlderDigests = listed.some(({ release = '0.' }) => release.startsWith('0.'));
  return ok({ isCluster, limits: lists.flatMap(({ definitions }) => definitions ?? []), hasOlderDigests });
}
