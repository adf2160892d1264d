/** Finds the address and the login of the InfluxDB that has a cluster's data. */
import { isUnavailable, type ApiClient } from '../../../member/api/client.ts';
import { getSources } from '../../../member/api/routes/cluster.ts';
import { getConfig } from '../../../member/api/routes/config.ts';
import type { MemberSources } from '../../../member/api/sources.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { optionsBySection } from './overrides.ts';
import { couldNotCheck } from './read-failure.ts';

/** The InfluxDB that a server names: its address, and whether the server logs in there. */
export type InfluxSource = NonNullable<MemberSources['influxdb']>;

type Options = Readonly<Record<string, unknown>>;
type Variables = Readonly<Record<string, string | undefined>>;

/** What the user has said about the way to InfluxDB. */
export interface InfluxAccess {
  /** Without it, the members are asked. */
  readonly address?: string | undefined;
  /** The environment variables that may have a login. */
  readonly variables?: Variables;
  readonly skipVerify?: boolean;
  /** The rule of `status`: an InfluxDB that a server names gets a login only if something shows that it needs one. */
  readonly logsInOnlyIfNeeded?: boolean;
  /** Gets a sentence that says why `INFLUX_TOKEN` was not sent, and how to allow it. */
  readonly onTokenWithheld?: (note: string) => void;
}

/**
 * Chooses InfluxDB's address and login, and returns them as one URL. An address that the user has given wins, and always
 * gets the login. The one that a server has `named` may not be the one that the login is meant for.
 */
export function chooseInflux(access: InfluxAccess, named: InfluxSource | null = null): Result<string, string> {
  const address = access.address ?? named?.url;
  if (address === undefined) return err('its members do not say which InfluxDB they use');
  if (!isInfluxAddress(address)) return err('the address of InfluxDB must be an http or https URL');

  const isNamedByServer = access.address === undefined && named !== null;
  const variables = isNamedByServer ? permittedVariables(access, named) : access.variables;
  return ok(withLogin(address, variables ?? {}));
}

/** The variables whose login may go to an InfluxDB that a server names. */
function permittedVariables(access: InfluxAccess, named: InfluxSource): Variables {
  const { variables = {}, logsInOnlyIfNeeded = false } = access;
  const { INFLUX_TOKEN: token, ...withoutToken } = variables;
  const tokenHost = variables['INFLUX_HOST']?.trim() ?? '';
  const url = new URL(named.url);

  const withholdsToken = Boolean(token) && tokenHost !== '' && !namesHost(tokenHost, url);
  if (withholdsToken) {
    // `align` and `rollout` don't read INFLUX_URL.
    const remedy = logsInOnlyIfNeeded ? 'set INFLUX_URL' : `set INFLUX_HOST to ${url.origin}`;
    access.onTokenWithheld?.(
      `INFLUX_TOKEN was not sent to ${url.host}, because INFLUX_HOST names another host. To send it there, ${remedy}.`,
    );
  }

  const needsLogin = named['needs-login'] || url.username !== '' || URL.parse(tokenHost)?.origin === url.origin;
  if (logsInOnlyIfNeeded && !needsLogin) return {};

  return withholdsToken ? withoutToken : variables;
}

/** Whether a URL or a host name means this URL's host. A bare host name stands for all of its ports. */
function namesHost(name: string, { host, hostname }: URL): boolean {
  const normalize = (text = ''): string => text.toLowerCase().replace(/^(127\.0\.0\.1|\[::1\])(?=:|$)/, 'localhost');

  if (name.includes('://')) return normalize(URL.parse(name)?.host) === normalize(host);
  return [normalize(host), normalize(hostname)].includes(normalize(name));
}

/** Puts the variables' login into an address, unless that has one. A token is a password without a user. */
function withLogin(address: string, variables: Variables): string {
  const url = new URL(address);
  const password = variables['INFLUX_TOKEN'] || variables['INFLUX_PASSWORD'] || '';

  if (url.password === '' && password !== '') {
    url.username ||= encodeURIComponent(variables['INFLUX_USERNAME'] ?? '');
    url.password = encodeURIComponent(password);
  }
  return url.href;
}

/** The address in `--influx`, or else in `INFLUX_URL`. In CI, a variable that is not set is often empty. */
export function givenInflux(flag: string | undefined, variables: Variables): Result<string | undefined, string> {
  const text = flag ?? (variables['INFLUX_URL']?.trim() || undefined);
  const address = text && withScheme(text);
  if (address === undefined || isInfluxAddress(address)) return ok(address);

  const origin = flag === undefined ? 'INFLUX_URL' : '--influx';
  return err(`${origin} must be an http or https URL, as in http://localhost:8086`);
}

export const isInfluxAddress = (address: string): boolean => URL.canParse(address) && /^https?:/i.test(address);

/** Adds a missing scheme. An address without a port is likely a hosted service, whose token must travel encrypted. */
function withScheme(address: string): string {
  if (/^\w*:?\//.test(address)) return address;

  const hasPlainPort = /:(?!443\b)\d+(\/|$)/.test(address);
  return hasPlainPort ? `http://${address}` : `https://${address}`;
}

/** Asks a member which InfluxDB it uses. Null if it has none, or doesn't tell this login. */
export async function fetchInfluxSource(api: ApiClient): Promise<Result<InfluxSource | null, string>> {
  const question = 'which InfluxDB is used';

  const sources = await api.send(getSources);
  const hasFailed = !sources.ok && !isUnavailable(sources.error) && sources.error.code !== 'malformed';
  if (hasFailed) return err(couldNotCheck(question, api, sources.error));
  if (sources.ok && sources.value.influxdb !== null) return ok(seenFromHere(sources.value.influxdb, api.shown));

  // Originals show it only here, to a login with `KapacitorConfigAPI`.
  const config = await api.send(getConfig);
  if (!config.ok) return isUnavailable(config.error) ? ok(null) : err(couldNotCheck(question, api, config.error));

  const options = defaultInflux(optionsBySection(config.value)['influxdb'] ?? []);
  return ok(seenFromHere(influxAt(options), api.shown));
}

/** Asks the members for their InfluxDB, unless the user has given an address. One answer is enough. */
export async function fetchClusterInflux(
  access: InfluxAccess,
  members: readonly { readonly api: ApiClient }[],
): Promise<Result<InfluxSource | null, string>> {
  if (access.address !== undefined) return ok(null);

  const answers = await Promise.all(members.map(({ api }) => fetchInfluxSource(api)));
  const naming = answers.find((answer) => answer.ok && answer.value !== null);
  const failed = answers.find((answer) => !answer.ok);
  return naming ?? failed ?? ok(null);
}

/** Gives a member's InfluxDB the address that it has from this computer. To a member, `localhost` is its own machine. */
export function seenFromHere(source: InfluxSource | null, memberUrl: string): InfluxSource | null {
  if (source === null || !URL.canParse(source.url)) return null;

  const url = new URL(source.url);
  if (/^(localhost|127\.[\d.]+|\[::1\])$/.test(url.hostname)) url.hostname = new URL(memberUrl).hostname;
  return { ...source, url: url.href };
}

/** Picks the default one from the options of each `[[influxdb]]`. */
export function defaultInflux<T extends Options>(elements: readonly T[]): T | undefined {
  const databases = elements.filter(({ enabled }) => enabled === true);
  return databases.find((options) => options['default'] === true) ?? databases[0];
}

/** The InfluxDB that the options of one `[[influxdb]]` name. */
export function influxAt({ urls, token, username = '' }: Options = {}): InfluxSource | null {
  const url = Array.isArray(urls) ? urls[0] : undefined;
  if (typeof url !== 'string') return null;

  // A secret is shown only as true or false.
  return { url, 'needs-login': token === true || username !== '' };
}
