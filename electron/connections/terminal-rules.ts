/**
 * Makes *Read-only* and *Production* hold for `kapacitor-lab` in a connection's terminal. A cluster has many names, so
 * it is recognised by its ID. This guards against a mistake, and not against a user who unsets the variable.
 */
import { z } from 'zod';
import { getCluster } from '../../member/api/routes/cluster.ts';
import { getDebugVars } from '../../member/api/routes/server.ts';
import { relayedUrl } from '../../member/api/relay.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { parseJson } from '../../member/base/text-checks.ts';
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

/** Call this before a change. Fails if the terminal forbids it. Otherwise, returns the name that the user must type, or null. */
export async function checkTerminalRules(target: Target, variables: Variables): Promise<Result<string | null, string>> {
  const text = variables[variable];
  if (!text) return ok(null);
  const json = parseJson(text);
  const rules = terminalRules.safeParse(json.ok ? json.value : null).data;
  if (rules === undefined) return err(`${variable} is damaged, so nothing was changed; open a new terminal`);
  const { name, isReadOnly, isProduction, members } = rules;
  if (!isReadOnly && !isProduction) return ok(null);
  const [guarded, changed] = await Promise.all([Promise.all(members.map(idOfMember)), idsOf(target)]);
  const isSame = changed.some((id) => id !== null && guarded.includes(id));
  const isKnown = !guarded.includes(null) && changed.some((id) => id !== null);
  if (isKnown && !isSame) return ok(null);
  if (!isReadOnly) return ok(name);
  const doubt = ". A server has not told its ID, so this may be that cluster; if it isn't, use another shell";
  return err(`${name} is read-only, so nothing was changed${isSame ? '' : doubt}`);
}

async function idOfMember({
  url,
  clusterId,
}: z.infer<typeof terminalRules>['members'][number]): Promise<string | null> {
  const api = retryingClient(url);
  return (api.ok ? await clusterIdOf(api.value) : null) ?? clusterId;
}

/** Each address is asked, because each original is a cluster of its own. */
async function idsOf(target: Target): Promise<readonly (string | null)[]> {
  if (target instanceof ApiClient) return [await clusterIdOf(target)];
  const { settings, secrets } = target;
  const read = async (api: ApiClient): Promise<Result<string, string>> => {
    const id = await clusterIdOf(api);
    return id === null ? err(`${api.shown} does not tell its ID`) : ok(id);
  };
  const ids = await Promise.all(settings.urls.map((url) => fromAnyMember({ ...settings, urls: [url] }, secrets, read)));
  return ids.map((id) => (id.ok ? id.value : null));
}

async function clusterIdOf(api: ApiClient): Promise<string | null> {
  const cluster = await api.send(getCluster(['cluster-id']));
  if (cluster.ok) return cluster.value['cluster-id'];

  const vars = await api.send(getDebugVars(['cluster_id']));
  return vars.ok ? vars.value.cluster_id : null;
}
