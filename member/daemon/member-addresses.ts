/**
 * Which addresses a member listens on, and which it advertises to others (rule D2).
 *
 * If the gossip or RPC address has no host, `hostname` is used. If the API address has no host, the API listens on all
 * interfaces. An empty `advertise-address` means the bind address. The member list gives the API under `hostname` if
 * that is set, unless it is `localhost` and the API listens elsewhere (rule D2).
 */
import { isIP } from 'node:net';
import type { MemberConfig } from '../config/config.ts';
import { formatHostPort, isLoopback, parseListenAddress, type ListenAddress } from '../io/network/listen-address.ts';
import { err, ok, type Result } from '../base/errors/result.ts';

export interface ServiceAddress {
  readonly bind: ListenAddress;
  /**
   * The host and port advertised to others. If the port is 0, the port that the service actually listens on is
   * advertised.
   */
  readonly advertise: ListenAddress;
}

export interface MemberAddresses {
  readonly api: ServiceAddress;
  readonly rpc: ServiceAddress;
  readonly gossip: ServiceAddress;
}

export function memberAddresses(
  config: MemberConfig,
  { isLabMember, hasHostname }: { readonly isLabMember: boolean; readonly hasHostname: boolean },
): Result<MemberAddresses, string> {
  const { hostname, http, rpc, cluster } = config;
  const api = service('[http]', http['bind-address'], '', hostname, isLabMember ? '127.0.0.1' : '');
  if (!api.ok) return api;
  const calls = service('[rpc]', rpc['bind-address'], rpc['advertise-address'], hostname, hostname);
  if (!calls.ok) return calls;
  const gossip = service('[cluster]', cluster['bind-address'], cluster['advertise-address'], hostname, hostname);
  if (!gossip.ok) return gossip;
  return ok({ api: hasHostname ? named(api.value, hostname) : api.value, rpc: calls.value, gossip: gossip.value });
}

/** A certificate is made for the name. But the `localhost` of a stock file leads to no API on another address. */
function named(api: ServiceAddress, hostname: string): ServiceAddress {
  return isLoopback(hostname) && !isLocalOnly(api) ? api : { ...api, advertise: { ...api.advertise, host: hostname } };
}

function service(
  section: string,
  bind: string,
  advertise: string,
  hostname: string,
  missingHost: string,
): Result<ServiceAddress, string> {
  const bound = parseListenAddress(bind);
  if (!bound.ok) return err(`${section} bind-address = ${bound.error}`);
  const told = advertise === '' ? undefined : parseListenAddress(advertise);
  if (told?.ok === false) return err(`${section} advertise-address = ${told.error}`);
  const host = bound.value.host === '' ? missingHost : bound.value.host;
  return ok({
    bind: { host, port: bound.value.port },
    advertise: told?.value ?? { host: isOpen(host) ? hostname : host, port: bound.value.port },
  });
}

/** The `host:port` advertised to others, once the bound port is known. */
export function advertised(address: ServiceAddress, boundPort: number): string {
  const { host, port } = address.advertise;
  return formatHostPort(host, port === 0 ? boundPort : port);
}

/** The `host:port` that the service is bound to. One that listens on all interfaces has the advertised host. */
export function listening(address: ServiceAddress, boundPort: number): string {
  const { host } = isOpen(address.bind.host) ? address.advertise : address.bind;
  return formatHostPort(host, boundPort);
}

/**
 * The IP address at which the others can call this member without DNS. They need it for gossip anyway, so it serves for
 * calls too if both services have one name. Empty otherwise.
 */
export function directIp(
  { rpc, gossip }: MemberAddresses,
  ips: { readonly gossip: string; readonly rpc: string },
): string {
  const { host } = rpc.advertise;
  const isNamed = host === gossip.advertise.host && isIP(host) === 0;
  const isListening = [ips.gossip, '::', ...(isIP(ips.gossip) === 4 ? ['0.0.0.0'] : [])].includes(ips.rpc);
  return isNamed && isListening && !isLoopback(ips.gossip) && !ips.gossip.includes('%') ? ips.gossip : '';
}

function isOpen(host: string): boolean {
  return host === '' || host === '0.0.0.0' || host === '::';
}

/** Whether the address can be reached only from this machine. */
export function isLocalOnly(address: ServiceAddress): boolean {
  return isLoopback(address.bind.host);
}
