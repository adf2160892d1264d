/** Finds the address and the login of the InfluxDB that has a cluster's data. */
import { sourcesPath } from '../../../member/api/paths.ts';
import { memberSources, type MemberSources } from '../../../member/api/sources.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import type { KapacitorApi } from './kapacitor-api.ts';
import { readSections } from './overrides.ts';

export type InfluxSource = NonNullable<MemberSources['influxdb']>;
type Options = Readonly<Record<string, unknown>>;
type Variables = Readonly<Record<string, string | undefined>>;

export interface InfluxAccess {
  /** Without it, the members are asked. */
  readonly address?: string | undefined;
  /** The environment variables that may have a login. */
  readonly variables?: Variables;
  readonly skipVerify?: boolean;
}

/** The address in `--influx`, or else in `INFLUX_URL`. In CI, a variable that is not set is often empty. */
export function givenInflux(flag: string | undefined, variables: Variables): Result<string | undefined, string> {
  const given = flag ?? (variables['INFLUX_URL']?.trim() || undefined);
  const address = given && withScheme(given);
  if (address === undefined || isInfluxAddress(address)) return ok(address);
  return err(
    `${flag === undefined ? 'INFLUX_URL' : '--influx'} must be an http or https URL, as in http://localhost:8086`,
  );
}

export const isInfluxAddress = (address: string): boolean => URL.canParse(address) && /^https?:/i.test(address);

/** `influxdb:8086` means HTTP. Without a port it is likely a hosted service, whose token must not travel unencrypted. */
function withScheme(address: string): string {
  if (/^\w*:?\//.test(address)) return address;
  return `${/:(?!443\b)\d+(\/|$)/.test(address) ? 'http' : 'https'}://${address}`;
}

/** A login in the address wins. A token is a password without a user. */
export function withInfluxLogin(address: string, variables: Variables): string {
  const url = new URL(address);
  const password = variables['INFLUX_TOKEN'] || variables['INFLUX_PASSWORD'] || '';
  if (url.password === '' && password !== '') {
    url.username ||= encodeURIComponent(variables['INFLUX_USERNAME'] ?? '');
    url.password = encodeURIComponent(password);
  }
  return url.href;
}

/** The InfluxDB that a member uses. Null if it has none, or doesn't tell this login. */
export async function fetchInfluxSource(api: KapacitorApi): Promise<MemberSources['influxdb']> {
  return seenFromHere((await api.read(sourcesPath, memberSources))?.influxdb ?? (await configured(api)), api.shown);
}

export function seenFromHere(used: InfluxSource | null, memberUrl: string): InfluxSource | null {
  if (used === null || !URL.canParse(used.url)) return null;
  const url = new URL(used.url);
  // In the member's configuration, `localhost` means the member's machine, not ours, so use the member's host name.
  if (/^(localhost|127\.[\d.]+|\[::1\])$/.test(url.hostname)) url.hostname = new URL(memberUrl).hostname;
  return { ...used, url: url.href };
}

/** For originals and members before 0.5.0. It needs the permission `KapacitorConfigAPI`. */
async function configured(api: KapacitorApi): Promise<MemberSources['influxdb']> {
  const answer = await api.call('GET', '/config');
  const shown = answer.ok && answer.value.body.ok ? readSections(answer.value.body.value) : null;
  return influxAt(defaultInflux(shown?.['influxdb'] ?? []));
}

/** Takes the options of each `[[influxdb]]`. */
export function defaultInflux<T extends Options>(all: readonly T[]): T | undefined {
  const databases = all.filter(({ enabled }) => enabled === true);
  return databases.find((options) => options['default'] === true) ?? databases[0];
}

export function influxAt({ urls, token, username = '' }: Options = {}): InfluxSource | null {
  const url = Array.isArray(urls) ? urls[0] : undefined;
  // A secret is shown only as true or false.
  return typeof url === 'string' ? { url, 'needs-login': token === true || username !== '' } : null;
}
