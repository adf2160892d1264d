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
