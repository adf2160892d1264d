/** Parses listen addresses in Go's format: `host:port`, `:port`, `[::1]:port`. */
import { err, ok, type Result } from '../../base/errors/result.ts';

export interface ListenAddress {
  /** Empty means all interfaces. */
  readonly host: string;
  readonly port: number;
}

export function parseListenAddress(text: string): Result<ListenAddress, string> {
  const match = /^(?:\[([^\]]*)\]|([^:]*)):(\d{1,5})$/.exec(text);
  const port = Number(match?.[3]);
  if (match === null || port > 65_535) return err(`${JSON.stringify(text)} is not an address; use host:port or :port`);
  return ok({ host: match[1] ?? match[2] ?? '', port });
}

export function formatHostPort(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127\.\d+\.\d+\.\d+$/.test(host);
}

/**
 * Returns the error message for a failure to listen, including the address. Common errors have the same wording as in
 * Go.
 */
export function listenFailure(
  error: NodeJS.ErrnoException,
  kind: 'tcp' | 'udp',
  { host, port }: ListenAddress,
): string {
  const reasons: Readonly<Record<string, string>> = {
    EADDRINUSE: 'address already in use',
    EACCES: 'permission denied',
    EADDRNOTAVAIL: 'cannot assign requested address',
    ENOTFOUND: 'no such host',
  };
  const reason = (error.code === undefined ? undefined : reasons[error.code]) ?? error.message;
  return `listen ${kind} ${formatHostPort(host, port)}: bind: ${reason}`;
}
