/**
 * Reads the definitions of a cluster that runs elsewhere, from the first member that responds. Sends only GET requests.
 */
import { err, type Result } from '../../member/base/result.ts';
import type { ConnectionSecrets, ConnectionSettings } from '../contract/connections.ts';
import { readDefinitions, type Definitions } from '../lab/import/definitions.ts';
import { KapacitorApi } from '../lab/import/kapacitor-api.ts';
import { accessTo } from './access.ts';
import { TunnelKeeper } from './ssh/tunnel-keeper.ts';

const limitMs = 60_000;

export async function readConnection(
  settings: ConnectionSettings,
  secrets: ConnectionSecrets,
): Promise<Result<Definitions, string>> {
  const { tunnel: through, urls } = settings;
  const tunnel = through === null ? null : new TunnelKeeper(through, secrets.tunnelPassword ?? null, () => undefined);
  const signal = AbortSignal.timeout(limitMs);
  let last: Result<Definitions, string> = err('this connection has no address');
  try {
    for (const url of urls) {
      const entrance = await tunnel?.entranceTo(url);
      if (entrance?.ok === false) return err(`${entrance.error.cause} ${entrance.error.text}`.trim());
      const access = accessTo(url, settings, secrets, entrance?.value ?? null);
      const api = KapacitorApi.at(url, access);
      last = api.ok ? await readDefinitions(api.value, signal) : api;
      access.agent.destroy();
      if (last.ok) return last;
    }
    return last;
  } finally {
    tunnel?.close();
  }
}
