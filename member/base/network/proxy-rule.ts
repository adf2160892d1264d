/**
 * Chooses a request's proxy as 1.5.4 does: from HTTP_PROXY, HTTPS_PROXY and NO_PROXY, following Go's rules. The member
 * and the lab each pass in Node's `net`.
 */

export type Environment = Readonly<Record<string, string | undefined>>;

/** The parts of a parsed URL that the rules look at. */
interface Target {
  readonly protocol: string;
  readonly hostname: string;
  readonly port: string;
}

type Family = 'ipv4' | 'ipv6';

interface Net {
  readonly isIP: (text: string) => number;
  readonly BlockList: new () => {
    addSubnet(network: string, bits: number, family: Family): void;
    check(address: string, family: Family): boolean;
  };
}

/** Requests to this machine are never proxied. */
const loopback = ['127.0.0.0/8', '::1'];

/** Returns the proxy's URL, which may hold a login and may be invalid. Null means a direct connection. */
export function proxySetting(target: Target, environment: Environment, net: Net): string | null {
  const read = (name: string): string => environment[name] || environment[name.toLowerCase()] || '';
  const setting = read(target.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY');
  if (setting === '' || target.hostname === 'localhost') return null;

  const exceptions = [...loopback, ...read('NO_PROXY').toLowerCase().split(',')];
  if (exceptions.some((entry) => covers(entry.trim(), target, net))) return null;
  return setting.includes('://') ? setting : `http://${setting}`;
}

/** Why a proxy with this scheme, such as `socks5:`, can't be used. Undefined if it can. */
export function proxyProblem(protocol: string): string | undefined {
  if (protocol === 'http:' || protocol === 'https:') return undefined;
  return `the proxy's URL must begin with http:// or https://, not ${protocol}//`;
}

/**
 * Whether an entry of NO_PROXY covers the URL. `example.org` matches the domain and its subdomains, `.example.org` and
 * `*.example.org` only the subdomains, `10.0.0.0/8` a range of addresses, and `*` everything. A name or an address may
 * have a port.
 */
function covers(entry: string, target: Target, net: Net): boolean {
  if (entry === '*') return true;
  const host = withoutBrackets(target.hostname);
  const [, network, bits] = /^(.+)\/(\d+)$/.exec(entry) ?? [];
  if (network !== undefined) return isInRange(net, host, network, Number(bits));
  const [, named = entry, port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
  if (named === '' || (port !== undefined && Number(port) !== portOf(target))) return false;
  const name = withoutBrackets(named).replace(/^\*\./, '.');
  if (net.isIP(name) !== 0 || net.isIP(host) !== 0) return isInRange(net, host, name);
  return name === host || host.endsWith(name.startsWith('.') ? name : `.${name}`);
}

/** Without `bits`, the range is that one address. */
function isInRange({ isIP, BlockList }: Net, host: string, network: string, bits?: number): boolean {
  const allBits = isIP(network) === 4 ? 32 : 128;
  if (isIP(host) === 0 || isIP(network) === 0 || (bits ?? 0) > allBits) return false;
  const familyOf = (address: string) => (isIP(address) === 4 ? 'ipv4' : 'ipv6');
  const range = new BlockList();
  range.addSubnet(network, bits ?? allBits, familyOf(network));
  return range.check(host, familyOf(host));
}

export function portOf({ port, protocol }: Target): number {
  if (port !== '') return Number(port);
  return protocol === 'https:' ? 443 : 80;
}

export function withoutBrackets(host: string): string {
  return host.replace(/^\[|\]$/g, '');
}
