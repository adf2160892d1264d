/** The points that InfluxDB has recently sent to a remote cluster's members. Database access is read-only. */
import { err, ok, type Result } from '../../member/base/result.ts';
import type { RecentWrite } from '../contract/requests.ts';
import { recentInInflux } from '../lab/data/influx-recent.ts';
import { readSections } from '../deploy/server/overrides.ts';
import type { KapacitorApi } from '../deploy/server/kapacitor-api.ts';

/**
 * Reads recent points from the InfluxDB that a remote member uses. Fails if that InfluxDB needs a login, because the
 * member's API reveals InfluxDB's address but not the credentials.
 */
export async function recentElsewhere(api: KapacitorApi, seconds: number): Promise<Result<RecentWrite[], string>> {
  const influx = await influxOf(api);
  return influx.ok ? recentInInflux(influx.value, seconds) : influx;
}

/** The address of the InfluxDB that a remote member uses, if it needs no login. */
export async function influxOf(api: KapacitorApi): Promise<Result<string, string>> {
  const answer = await api.call('GET', '/config');
  if (!answer.ok) return answer;
  const { body } = answer.value;
  const shown = body.ok ? readSections(body.value) : null;
  const databases = (shown?.['influxdb'] ?? []).filter(({ enabled }) => enabled === true);
  const used = databases.find((options) => options['default'] === true) ?? databases[0];
  const urls = used?.['urls'];
  const first = Array.isArray(urls) ? urls[0] : undefined;
  if (used === undefined || typeof first !== 'string' || !URL.canParse(first))
    return err('its members do not say which InfluxDB they use');
  // A secret is shown only as true or false.
  if (used['token'] === true || (typeof used['username'] === 'string' && used['username'] !== ''))
    return err(`its InfluxDB at ${first} needs a login, which the members do not reveal`);
  const url = new URL(first);
  // In the member's configuration, `localhost` means the member's machine, not ours, so use the member's host name.
  if (/^(localhost|127\.[\d.]+|\[::1\])$/.test(url.hostname)) url.hostname = new URL(api.shown).hostname;
  return ok(url.href);
}
