/**
 * Reads a remote cluster's definitions and alert services from the first member that responds. Sends only GET requests.
 */
import { err, ok, type Result } from '../../member/base/result.ts';
import type { ConnectionSecrets, ConnectionSettings } from '../contract/connections.ts';
import { readDefinitions, type Definitions } from '../definitions/definitions.ts';
import { KapacitorApi } from '../definitions/kapacitor-api.ts';
import { accessTo } from './access.ts';
import { readServices, type AlertService } from './alert-services.ts';
import { TunnelKeeper } from './ssh/tunnel-keeper.ts';

const limitMs = 60_000;

export interface ClusterSetup extends Definitions {
  /**
   * The alert services in use, or an error if the member refuses to list them. The definitions can be copied even
   * if it refuses.
   */
  readonly services: Result<readonly AlertService[], string>;
}

export async function readConnection(
  settings: ConnectionSettings,
  secrets: ConnectionSecrets,
): Promise<Result<ClusterSetup, string>> {
  const { tunnel: through, urls } = settings;
  const tunnel = through === null ? null : new TunnelKeeper(through, secrets.tunnelPassword ?? null, () => undefined);
  const signal = AbortSignal.timeout(limitMs);
  let last: Result<ClusterSetup, string> = err('this connection has no address');
  try {
    for (const url of urls) {
      const entrance = await tunnel?.entranceTo(url);
      if (entrance?.ok === false) return err(`${entrance.error.cause} ${entrance.error.text}`.trim());
      const access = accessTo(url, settings, secrets, entrance?.value ?? null);
      const api = KapacitorApi.at(url, access);
      last = api.ok ? await readSetup(api.value, signal) : api;
      access.agent.destroy();
      if (last.ok) return last;
    }
    return last;
  } finally {
    tunnel?.close();
  }
}

async function readSetup(api: KapacitorApi, signal: AbortSignal): Promise<Result<ClusterSetup, string>> {
  const definitions = await readDefinitions(api, signal);
  if (!definitions.ok) return definitions;
  const all = await readServices(api);
  return ok({ ...definitions.value, services: all.ok ? ok(all.value.filter(({ isUsed }) => isUsed)) : all });
}
