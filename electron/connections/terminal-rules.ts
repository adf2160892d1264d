/**
 * Makes *Read-only* and *Production* hold for `kapacitor-lab` in a connection's terminal. A cluster has many names, so
 * it is recognised by its ID. This guards against a mistake, and not against a user who unsets the variable.
 */
import { z } from 'zod';
import { getCluster } from '../../member/api/routes/cluster.ts';
import { getDebugVars } from '../../member/api/routes/server.ts';
import { relayedUrl } from '../../member/api/relay.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { parseJson } from '../../member/base/files/text-checks.ts';
import { ApiClient } from '../../member/api/client.ts';
import type { ConnectionSecrets, ConnectionSettings } from '../contract/connections.ts';
import type { LabMember } from '../contract/state.ts';
import { retryingClient } from '../watch/api-transport.ts';
import { fromAnyMember } from './read-connection.ts';

const variable = 'KAPACITOR_LAB_CONNECTION';

const terminalRules = z.object({
  name: z.string(),
  isReadOnly: z.boolean(),
  isProduction: z.boolean(),
  /** `url` leads through the relay. `clusterId` is the one that was known when the terminal opened. */
  members: z.array(z.object({ url: z.string(), clusterId: z.string().nullable() })),
});

type GuardedMember = z.infer<typeof terminalRules>['members'][number];
type Variables = Readonly<Record<string, string | undefined>>;
type Target = ApiClient | { readonly settings: ConnectionSettings; readonly secrets: ConnectionSecrets };

/** What a connection's terminal adds to its environment. */
export function rulesVariable(
  { name, isReadOnly, isProduction }: ConnectionSettings,
  members: readonly LabMember[],
  relay: string,
): Record<string, string> {
  const relayed = members.map((member) => ({ url: relayedUrl(relay, member.name), clusterId: member.clusterId }));
  return { [variable]: JSON.stringify({ name, isReadOnly, isProduction, members: relayed }) };
}

/**
 * Checks whether this terminal allows a change to the target, and fails if not. Otherwise, returns the name that the
 * user must type to confirm it, or null if no confirmation is needed.
 */
export async function checkTerminalRules(target: Target, variables: Variables): Promise<Result<string | null, string>> {
  const text = variables[variable];
  if (!text) return ok(null);

  const json = parseJson(text);
  const rules = terminalRules.safeParse(json.ok ? json.value : null).data;
  if (rules === undefined) return err(`${variable} is damaged, so nothing was changed; open a new terminal`);

  const { name, isReadOnly, isProduction, members } = rules;
  if (!isReadOnly && !isProduction) return ok(null);

  const relation = await compareClusters(members, target);
  if (relation === 'other') return ok(null);
  if (!isReadOnly) return ok(name);

  const refusal = `${name} is read-only, so nothing was changed`;
  if (relation === 'same') return err(refusal);
  return err(`${refusal}. A server has not told its ID, so this may be that cluster; if it isn't, use another shell`);
}

/** Finds out whether the target is the terminal's own cluster. */
async function compareClusters(
  members: readonly GuardedMember[],
  target: Target,
): Promise<'same' | 'other' | 'unknown'> {
  const askingGuarded = Promise.all(members.map(fetchGuardedId));
  const [guarded, targeted] = await Promise.all([askingGuarded, fetchTargetIds(target)]);
  const guardedIds = guarded.filter((id) => id.ok).map((id) => id.value);
  const targetIds = targeted.filter((id) => id.ok).map((id) => id.value);

  if (targetIds.some((id) => guardedIds.includes(id))) return 'same';
  return guardedIds.length === members.length && targetIds.length > 0 ? 'other' : 'unknown';
}

/** Asks for a member's cluster ID, and falls back on the one that was known when the terminal opened. */
async function fetchGuardedId({ url, clusterId }: GuardedMember): Promise<Result<string, string>> {
  const api = retryingClient(url);
  const current = api.ok ? await fetchClusterId(api.value) : api;
  return current.ok || clusterId === null ? current : ok(clusterId);
}

/** Asks each of the target's addresses for its cluster ID, because each original is a cluster of its own. */
async function fetchTargetIds(target: Target): Promise<readonly Result<string, string>[]> {
  if (target instanceof ApiClient) return [await fetchClusterId(target)];

  const { settings, secrets } = target;
  const ids = settings.urls.map((url) => fromAnyMember({ ...settings, urls: [url] }, secrets, fetchClusterId));
  return Promise.all(ids);
}

async function fetchClusterId(api: ApiClient): Promise<Result<string, string>> {
  const cluster = await api.send(getCluster(['cluster-id']));
  if (cluster.ok) return ok(cluster.value['cluster-id']);

  const vars = await api.send(getDebugVars(['cluster_id']));
  return vars.ok ? ok(vars.value.cluster_id) : err(`${api.shown} does not tell its ID`);
}
