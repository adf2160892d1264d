/**
 * The service tests' options and their defaults, in the order the API prints them
 * (http-api.md#storage-and-service-tests).
 */
import type { MemberConfig } from '../../config/config.ts';
import { alertServices } from '../../handlers/registry.ts';
import type { WireObject, WireValue } from '../../base/values/wire-value.ts';

export type TestDefaults = WireObject;

/** Returns the default test options for every service, whether or not it is an alert handler. */
export function serviceTestOptions(config: MemberConfig): Readonly<Record<string, TestDefaults>> {
  const ofHandlers = [...alertServices].map(([name, service]) => [name, service.testOptions(config)] as const);
  return { ...others, ...Object.fromEntries(ofHandlers) };
}

const levels: readonly WireValue[] = ['OK', 'INFO', 'WARNING', 'CRITICAL'];
/** The accepted `qos` values. `exactly-one` reproduces a typo in Kapacitor 1.5.4. */
const qualities: readonly WireValue[] = ['at-most-once', 'at-least-once', 'exactly-once', 'exactly-one'];

/**
 * Returns an error message if an option has a different type from its default, or if `level` or `qos` is invalid.
 * Returns null if all options are valid. Unknown options are ignored.
 */
export function wrongTestOption(usualOptions: TestDefaults, given: WireObject): string | null {
  for (const [name, value] of Object.entries(given)) {
    if (value === null || !Object.hasOwn(usualOptions, name)) continue;
    const usual = usualOptions[name];
    if (name === 'level' && !levels.includes(value)) return `unknown alert level ${JSON.stringify(value)}`;
    if (name === 'qos' && !qualities.includes(value)) return 'invalid QoS';
    if (kindOf(value) !== kindOf(usual)) return `${name} must be ${kindOf(usual)}, not ${kindOf(value)}`;
  }
  return null;
}

/**
 * The type of an option's value, as named in error messages. Null counts as a list, because the defaults use null for
 * an empty list.
 */
function kindOf(value: WireValue | undefined): string {
  if (value === null || value === undefined || Array.isArray(value)) return 'a list';
  if (typeof value === 'object') return 'an object';
  return typeof value === 'bigint' ? 'a number' : `a ${typeof value}`;
}

const discoverers = [
  'azure',
  'consul',
  'dns',
  'ec2',
  'file-discovery',
  'gce',
  'kubernetes',
  'marathon',
  'nerve',
  'serverset',
  'static-discovery',
  'swarm',
  'triton',
];
const others: Readonly<Record<string, TestDefaults>> = {
  influxdb: { cluster: '' },
  scraper: { name: '' },
  ...Object.fromEntries(discoverers.map((name) => [name, { id: '' }])),
};
