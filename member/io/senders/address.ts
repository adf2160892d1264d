import { err, ok, type Result } from '../../base/errors/result.ts';

const highestPort = 65_535;

/** Parses `host:port`. If the host is missing, the address means this machine. */
export function readAddress(address: string): Result<{ readonly host: string; readonly port: number }, string> {
  const match = /^(?:\[([^\]]+)\]|([^:]*)):(\d{1,5})$/.exec(address);
  if (match === null || Number(match[3]) > highestPort)
    return err(`address ${address}: must be host:port, with a port of at most ${highestPort}`);
  return ok({ host: match[1] ?? (match[2] || 'localhost'), port: Number(match[3]) });
}
