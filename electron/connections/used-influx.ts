/** Reads from a server's `[[influxdb]]` section where its InfluxDB is, and what it subscribes to there. */
import { isUnavailable, type ApiClient } from '../../member/api/client.ts';
import { getInfluxConfig, subscriptionOptions } from '../../member/api/routes/config.ts';
import type { ResponseTo } from '../../member/api/routes/route.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { Place } from '../../member/base/dbrp-statement.ts';
import { couldNotCheck } from '../deploy/server/read-failure.ts';
import { subscribes, type InfluxSections } from '../contract/influx-sections.ts';
import { defaultInflux, influxAt, seenFromHere, type InfluxSource } from '../deploy/server/influx-access.ts';

export type UsedInflux = InfluxSource & { subscribes(place: Place): boolean };

/** `api` is the server's address. Null if it has no InfluxDB. */
export function usedInflux({ elements }: ResponseTo<typeof getInfluxConfig>, api: string): UsedInflux | null {
  const all = elements.map(({ options }) => options);
  const options = defaultInflux(all);
  const source = seenFromHere(influxAt(options), api);
  if (options === undefined || source === null) return null;
  return { ...source, subscribes: (place) => subscribes(options, place) };
}

/** Empty if the server doesn't show its configuration to this login. A copy's writes then never come back. */
export async function readInfluxSections(api: ApiClient): Promise<Result<InfluxSections, string>> {
  const section = await api.send(getInfluxConfig);
  if (!section.ok && isUnavailable(section.error)) return ok([]);
  if (!section.ok) return err(couldNotCheck('the subscriptions to InfluxDB', api, section.error));

  const enabled = section.value.elements.map(({ options }) => options).filter((options) => options['enabled'] === true);
  const usual = defaultInflux(enabled);
  const sections = enabled.map((options) => ({
    ...subscriptionOptions.parse(options),
    clusters: enabled
      .filter((other) => influxAt(other)?.url === influxAt(options)?.url)
      .flatMap((other) => [String(other['name']), ...(other === usual ? [''] : [])]),
  }));
  return ok(sections);
}
