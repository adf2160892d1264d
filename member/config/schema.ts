/**
 * Every section of kapacitor.conf, in the order of the standard file. To add an option, add one field to its section in
 * `schema/`, or to its alert handler. Loading, environment variables, validation, printing and the API then include it
 * automatically.
 */
import { repeating, single, type SectionValue } from '../base/config/config-section.ts';
import type { Field, Fields, ValuesOf } from '../base/config/config-fields.ts';
import { handlerSections } from '../handlers/registry.ts';
import * as core from './schema/core.ts';
import * as inputs from './schema/inputs.ts';

const idle = { hasEffect: false } as const;
const idleOverridable = { hasEffect: false, overridable: true } as const;
const overridable = { overridable: true } as const;

export const sections = {
  http: single(core.http),
  tls: single(core.tls),
  'config-override': single(core.configOverride),
  logging: single(core.logging),
  load: single(core.load),
  replay: single(core.replay),
  task: single(core.task),
  storage: single(core.storage),
  deadman: single(core.deadman),
  alert: single(core.alert),
  cluster: single(core.cluster),
  rpc: single(core.rpc),
  enterprise: single(core.enterprise),
  auth: single(core.auth),
  influxdb: repeating(core.influxdb, 'name', { ...overridable, builtIn: { enabled: true }, soleIsBuiltIn: true }),
  reporting: single(core.reporting, idle),
  stats: single(core.stats),
  udf: single(core.udf),
  fluxtask: single(inputs.fluxtask, idle),
  udp: repeating(inputs.udp, null),
  collectd: single(inputs.collectd, idle),
  opentsdb: single(inputs.opentsdb, idle),
  graphite: repeating(inputs.graphite, null),
  ...handlerSections,
  scraper: repeating(inputs.scraper, 'name', idleOverridable),
  azure: repeating(inputs.azure, 'id', idleOverridable),
  consul: repeating(inputs.consul, 'id', idleOverridable),
  dns: repeating(inputs.dns, 'id', idleOverridable),
  ec2: repeating(inputs.ec2, 'id', overridable),
  'file-discovery': repeating(inputs.fileDiscovery, 'id', idleOverridable),
  gce: repeating(inputs.gce, 'id', idleOverridable),
  marathon: repeating(inputs.marathon, 'id', idleOverridable),
  nerve: repeating(inputs.nerve, 'id', idleOverridable),
  serverset: repeating(inputs.serverset, 'id', idleOverridable),
  'static-discovery': repeating(inputs.staticDiscovery, 'id', idleOverridable),
  triton: repeating(inputs.triton, 'id', idleOverridable),
  kubernetes: repeating(inputs.kubernetes, 'id', { ...overridable, allowsTable: true }),
  swarm: repeating(inputs.swarm, 'id', overridable),
} as const;

export const top = core.top;

type Sections = typeof sections;
export type SectionName = keyof Sections;

/** The effective configuration. Keys are written as in the file, and durations are nanoseconds. */
export type MemberConfig = ValuesOf<typeof top> & { readonly [S in SectionName]: SectionValue<Sections[S]> };

export function isSectionName(name: string): name is SectionName {
  return Object.hasOwn(sections, name);
}

/** One `[name]` table or one `[[name]]` block, as a map from option to value. */
export type SectionElement = Readonly<Record<string, unknown>>;

/** A section's elements. A section that can't repeat has exactly one. */
export function elementsOf(config: MemberConfig, name: string): readonly SectionElement[] {
  return isSectionName(name) ? [config[name]].flat() : [];
}

/** Whether this section configures a service that alerts are sent to, such as `slack`. */
export function isAlertService(name: string): name is keyof typeof handlerSections {
  return Object.hasOwn(handlerSections, name);
}

export interface OptionPlace {
  /** The section's name. Empty for top-level options. */
  readonly section: SectionName | '';
  readonly key: string;
  readonly field: Field<unknown>;
}

/** The option at a path such as `hostname`, `alert.redundancy` or `influxdb.0.urls`. */
export function optionAt(path: string): OptionPlace | undefined {
  const [first = '', ...others] = path.toLowerCase().split('.');
  const isTop = others.length === 0;
  if (!isTop && !isSectionName(first)) return undefined;
  const fields: Fields = isTop ? top : sections[first as SectionName].fields;
  const [key = ''] = isTop ? [first] : others.filter((word) => !/^\d+$/.test(word));
  const field = Object.hasOwn(fields, key) ? fields[key] : undefined;
  return field === undefined ? undefined : { section: isTop ? '' : (first as SectionName), key, field };
}
