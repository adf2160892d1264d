/** Reads from a server's `[[influxdb]]` section where its InfluxDB is, and what it subscribes to there. */
import { isUnavailable, type ApiClient } from '../../member/api/client.ts';
import { getInfluxConfig, subscriptionOptions } from '../../member/api/routes/config.ts';
import type { ResponseTo } from '../../member/api/routes/route.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import type { Place } from '../../member/base/rules/dbrp-statement.ts';
import { couldNotCheck } from '../deploy/server/read-failure.ts';
import { subscribes, type InfluxSections } from '../contract/influx-sections.ts';
import { defaultInflux, influxAt, seenFromHere, type InfluxSource } from '../deploy/server/influx-access.ts';

/** A server's default InfluxDB, and whether the server is configured to subscribe to a database there. */
export type UsedInflux = InfluxSource & { subscribes(place: Place): boolean };

/**
 * Finds the default InfluxDB in a server's configuration. `api` is the server's address. Null if it has no InfluxDB.
 */
export function usedInflux({ elements }: ResponseTo<typeof getInfluxConfig>, api: string): UsedInflux | null {
  const options = defaultInflux(elements.map((element) => element.options));
  const source = seenFromHere(influxAt(options), api);
  if (options === undefined || source === null) return null;

  return { ...source, subscribes: (place) => subscribes(options, place) };
}

/**
 * Reads what a server subscribes to in each of its InfluxDBs. Empty if the server doesn't show its configuration to
 * this login. A copy's writes then never come back.
 */
export async function readInfluxSections(api: ApiClient): Promise<Result<InfluxSections, string>> {
  const section = await api.send(getInfluxConfig);
  if (!section.ok && isUnavailable(section.error)) return ok([]);
  if (!section.ok) return err(couldNotCheck('the subscriptions to InfluxDB', api, section.error));

  const enabled = section.value.elements.map(({ options }) => options).filter((options) => options['enabled'] === true);
  const usual = defaultInflux(enabled);
  const sections = enabled.map((options) => {
    const sameServer = enabled.filter((other) => influxAt(other)?.url === influxAt(options)?.url);

    const clusters: string[] = [];
    for (const other of sameServer) {
      clusters.push(String(other['name']));
      // A script reaches the default one without a name too.
      if (other === usual) clusters.push('');
    }

    return { ...subscriptionOptions.parse(options), clusters };
  });

  return ok(sections);
}
