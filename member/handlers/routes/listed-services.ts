/** What a server's `GET /config` tells about its services. */
import { utc } from '../../base/time/time-zone.ts';
import { configurationObstacle } from '../check/cannot-send.ts';
import { findUnmetNeedIn } from './needs.ts';
import { alertServices, handlerKind } from '../registry.ts';
import type { Services } from './routes.ts';

type Options = Readonly<Record<string, unknown>>;

/** `sections` has the options of each section's elements. A section that is missing is unknown, and so no obstacle. */
export function listedServices(sections: ReadonlyMap<string, readonly Options[]>): Services {
  const listed = [...alertServices.values()].filter(({ name }) => sections.has(name));
  const config = Object.fromEntries(
    listed.map(({ name, section }) => [name, section.repeats ? sections.get(name) : sections.get(name)?.[0]]),
  );
  const endpoints = (sections.get('httppost') ?? []).map(({ endpoint }) => ({
    endpoint: String(endpoint),
    url: '',
    headers: {},
    username: '',
    password: '',
    alertTemplate: '',
  }));
  const environment = { config, endpoints, apiUrl: '', memberId: null, zone: utc, inbox: null };
  return {
    globals: listed.flatMap(({ kind, global }) => (global(config) === null ? [] : kind)),
    unmetNeed: (spec) => findUnmetNeedIn(config, spec),
    obstacle: (spec) =>
      sections.has(handlerKind(spec.kind)?.service?.name ?? '')
        ? (configurationObstacle(spec, environment)?.reason ?? null)
        : null,
  };
}
