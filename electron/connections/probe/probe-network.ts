/**
 * The network functions that the connection check (probe.ts) needs. Tests substitute fakes, so that no traffic leaves
 * this computer.
 */
import { lookup } from 'node:dns/promises';
import { connect, type NetConnectOpts, type Socket } from 'node:net';
import type { Detour } from '../../contract/connections.ts';

export interface ProbeNetwork {
  /** Rejects with the system's error, whose `code` says what failed. */
  readonly resolve: (host: string) => Promise<string>;
  readonly connect: (address: string, port: number, signal: AbortSignal) => Promise<Socket>;
}

/** This computer's own DNS and TCP. */
export const realNetwork: ProbeNetwork = {
  resolve: async (host) => (await lookup(host)).address,
  connect: (host, port, signal) => openSocket({ host, port }, signal),
};

/** Opens a socket to the local end of a tunnel. */
export function connectThroughDetour(detour: NonNullable<Detour>, signal: AbortSignal): Promise<Socket> {
  const place = 'socketPath' in detour ? { path: detour.socketPath } : { ...detour };
  return openSocket(place, signal);
}

function openSocket(place: NetConnectOpts, signal: AbortSignal): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect(place);
    const abort = (): void => void socket.destroy(new Error('no response'));
    signal.addEventListener('abort', abort, { once: true });

    socket.once('connect', () => {
      signal.removeEventListener('abort', abort);
      socket.off('error', reject);
      resolve(socket);
    });
    socket.once('error', reject);
  });
}
