/** Routes for monitoring tools: `/health` for load balancers, `/ready` for rolling updates, `/metrics` for Prometheus. */
import { version } from '../../base/commands/version.ts';
import { json } from '../exchange.ts';
import type { Route } from '../router.ts';
import { metricsPieces } from '../../io/metrics/prometheus-metrics.ts';
import type { Statistic } from '../../io/metrics/statistics.ts';
import { hiddenText } from '../../api/hidden.ts';

export interface HealthApi {
  /** Reasons why this member should not currently receive requests. */
  problems(): readonly string[];
  /** Problems that don't make the member unhealthy, such as a receiver that is down. */
  warnings(hidesSecrets: boolean): readonly string[];
  /** What this member still lacks after its start, before another one may be stopped. */
  notReadyReasons(hidesSecrets: boolean): readonly string[];
  statistics(): Iterable<Statistic>;
}

export function healthRoutes(api: HealthApi): readonly Route[] {
  return [
    {
      method: 'GET',
      pattern: '/health',
      isForEverybody: true,
      needsNoLogin: true,
      handle: ({ hidesSecrets = false }) => {
        const reasons = api.problems();
        const warnings = api.warnings(hidesSecrets).filter((warning) => !reasons.includes(warning));
        const body = { release: version.product, reasons, ...(warnings.length === 0 ? {} : { warnings }) };
        return reasons.length === 0 ? json({ status: 'pass', ...body }) : json({ status: 'fail', ...body }, 503);
      },
    },
    {
      method: 'GET',
      pattern: '/ready',
      isForEverybody: true,
      needsNoLogin: true,
      handle: ({ hidesSecrets = false }) => {
        const reasons = [...api.problems(), ...api.notReadyReasons(hidesSecrets)];
        return reasons.length === 0 ? json({ status: 'pass', reasons }) : json({ status: 'fail', reasons }, 503);
      },
    },
    {
      method: 'GET',
      pattern: '/metrics',
      isForEverybody: true,
      handle: ({ hidesSecrets }) => ({
        kind: 'pieces',
        status: 200,
        pieces: metricsPieces(hidesSecrets === true ? withoutErrors(api.statistics()) : api.statistics()),
        heldItems: 0,
        contentType: 'text/plain; version=0.0.4; charset=utf-8',
      }),
    },
  ];
}

function* withoutErrors(statistics: Iterable<Statistic>): Iterable<Statistic> {
  for (const one of statistics) yield 'error' in one.tags ? { ...one, tags: { ...one.tags, error: hiddenText } } : one;
}
