/** Warns of an InfluxDB that doesn't answer, whether it is meant for subscriptions or only for queries. */
import { warning, type Warning } from '../../health/warnings/warning.ts';
import { pingEveryMs } from '../../influx/pings.ts';
import type { InfluxClient } from './influx-client.ts';

export interface ReachabilityWatch {
  warnings(): readonly Warning[];
  close(): void;
}

/** InfluxDB may start a little later than this member, or restart. */
const failuresForWarning = 2;

/** `name` is that of the `[[influxdb]]` element. */
export function watchReachability(name: string, client: Pick<InfluxClient, 'reach'>): ReachabilityWatch {
  let failures = 0;
  let error = '';
  const ask = async (): Promise<void> => {
    const result = await client.reach(pingEveryMs);
    failures = result.ok ? 0 : failures + 1;
    if (!result.ok) error = result.error;
  };

  const timer = setInterval(() => void ask(), pingEveryMs).unref();
  return {
    warnings: () =>
      failures < failuresForWarning
        ? []
        : [
            warning(
              'influxdb-unreachable',
              [name],
              `[[influxdb]] "${name}" can't be reached, so tasks may get no data`,
              `: ${error}`,
            ),
          ],
    close: () => clearInterval(timer),
  };
}
