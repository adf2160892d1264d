import { hostname, networkInterfaces } from 'node:os';
import { isLoopback } from '../network/listen-address.ts';

/**
 * Whether a host name refers to this computer. Names are not resolved, so an alias in the hosts file counts as another
 * machine. That errs on the safe side: a lab must never send an alert to another machine by mistake.
 */
export function isThisComputer(host: string): boolean {
  const name = host.replace(/^\[|\]$/g, '').toLowerCase();
  // An address without a host means this computer.
  if (name === '' || name === '0.0.0.0' || name === '::' || isLoopback(name) || name.endsWith('.localhost'))
    return true;
  if (name === hostname().toLowerCase()) return true;
  return Object.values(networkInterfaces()).some((addresses) =>
    addresses?.some(({ address }) => address.toLowerCase() === name),
  );
}

/** Names a URL's server so that other computers can compare it. Each of them means another one by `localhost`. */
export function globalUrl(text: string): string {
  const url = URL.parse(text);
  if (url === null) return text;
  const host = url.hostname.replace(/^\[|\]$/g, '');
  const isLocal = isLoopback(host) || host === '0.0.0.0' || host === '::';
  return `${url.origin}${url.pathname}${isLocal ? ` on ${hostname()}` : ''}`;
}
