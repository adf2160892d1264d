/**
 * A web page must not be able to define an `exec` handler (rule D26). Browsers report a request's origin, so every
 * member rejects requests from pages not listed in `[http] allowed-origins`. Members also reject unknown host names,
 * because an attacker can make their own host name resolve to this member's address (DNS rebinding).
 *
 * A member refuses requests whose `Origin` isn't in `[http] allowed-origins`, requests that a browser marks as
 * cross-site, and requests for a host name it doesn't know. It knows every IP address, `localhost`, its `hostname`, the
 * names it advertises and those in `allowed-origins`. Writes and pings may use any host name, so that data keeps
 * flowing through aliases and proxies. `["*"]` turns all of this off, as in 1.5.4.
 */
export interface OriginSettings {
  /** Allowed origins or plain host names. `*` disables the check, which matches the behaviour of Kapacitor 1.5.4. */
  readonly allowedOrigins: readonly string[];
  /**
   * This member's own names: its hostname and the names it advertises. IP addresses and `localhost` are always
   * accepted.
   */
  readonly hosts: readonly string[];
}

/** The parts of a request that show where it came from. Missing headers are undefined. */
export interface Arrival {
  readonly path: string;
  readonly host: string | undefined;
  readonly origin: string | undefined;
  /** The `Sec-Fetch-Site` header. Browsers send it even when they omit `Origin`, as they do when loading an image. */
  readonly site: string | undefined;
}

/** Writes, pings and monitoring requests may use any host name, so that aliases, tunnels and proxies work. */
const forAnyHost =
  /^(\/kapacitor\/v1(preview)?)?\/(write|ping)$|^\/(health|ready|metrics|api\/v2\/write|api\/v3\/write_lp)$/;
const address = /^(\d{1,3}(\.\d{1,3}){3}|\[[\da-f:.]+(%[^\]]*)?\])$/;

/** Returns the reason for rejecting the request, or undefined if it is allowed. */
export function refusal({ allowedOrigins, hosts }: OriginSettings, arrival: Arrival): string | undefined {
  if (allowedOrigins.includes('*')) return undefined;
  const { path, host, origin, site } = arrival;
  if (host !== undefined && !forAnyHost.test(path) && !isKnownHost(host, hosts, allowedOrigins))
    return `host ${host} is not a name of this member; add it to [http] allowed-origins to allow it`;
  if (origin !== undefined)
    return allowedOrigins.includes(origin)
      ? undefined
      : `origin ${origin} is not allowed; add it to [http] allowed-origins to allow it`;
  return site === 'cross-site' ? 'requests from other web pages are not allowed' : undefined;
}

/** The port is ignored, because tunnels and containers may change it. */
export function isKnownHost(host: string, hosts: readonly string[], allowedOrigins: readonly string[]): boolean {
  const name = host.toLowerCase().replace(/:\d*$/, '');
  if (name === 'localhost' || address.test(name)) return true;
  const isName = (known: string): boolean => known.toLowerCase() === name;
  return hosts.some(isName) || allowedOrigins.some((origin) => isName(origin.replace(/^\w+:\/\/|:\d+$/g, '')));
}
