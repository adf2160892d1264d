/** Decides whether `status` sends the environment's login to an InfluxDB. That login may be meant for another one. */
import type { InfluxAccess, InfluxSource } from '../deploy/server/influx-access.ts';

interface GuardedAccess {
  readonly access: InfluxAccess;
  /** Says why the token was withheld. */
  readonly note?: string;
}

/** `used` is the InfluxDB that the watched server names. An address that the user has given always gets the login. */
export function guardedAccess(given: InfluxAccess, used: InfluxSource | null): GuardedAccess {
  if (given.address !== undefined || used === null) return { access: given };
  const { INFLUX_TOKEN: token, ...withoutToken } = given.variables ?? {};
  const url = new URL(used.url);
  const named = withoutToken['INFLUX_HOST']?.trim() ?? '';
  const mayLogIn = used['needs-login'] || url.username !== '' || URL.parse(named)?.origin === url.origin;
  if (!token || named === '' || namesHost(named, url))
    return { access: mayLogIn ? given : { ...given, variables: {} } };
  return {
    access: { ...given, variables: mayLogIn ? withoutToken : {} },
    note: `INFLUX_TOKEN was not sent to ${url.host}, because INFLUX_HOST names another host. To send it there, set INFLUX_URL.`,
  };
}

/** A bare host name stands for all of its ports. */
function namesHost(named: string, { host, hostname }: URL): boolean {
  const plain = (text = ''): string => text.toLowerCase().replace(/^(127\.0\.0\.1|\[::1\])(?=:|$)/, 'localhost');
  if (named.includes('://')) return plain(URL.parse(named)?.host) === plain(host);
  return [plain(host), plain(hostname)].includes(plain(named));
}
