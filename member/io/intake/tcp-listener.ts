/** Reads lines over TCP. If tasks can't keep up, the connection applies backpressure to the sender. */
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { listenFailure, type ListenAddress } from '../network/listen-address.ts';
import type { PointListener } from './udp-listener.ts';

/** Maximum line length. No valid line is longer. */
const longestLine = 64 * 1024;

/** `take` receives complete lines and resolves when it is ready for more. */
export function openTcpListener(
  address: ListenAddress,
  take: (lines: Buffer) => Promise<void> | undefined,
): Promise<Result<PointListener, string>> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
    // Safe to ignore, because a broken connection also emits `close`.
    socket.on('error', () => undefined);
    readLines(socket, take);
  });
  const close = (): Promise<void> =>
    new Promise((done) => {
      server.close(() => done());
      for (const socket of sockets) socket.destroy();
    });
  return new Promise((resolve) => {
    server.once('error', (error) => resolve(err(listenFailure(error, 'tcp', address))));
    server.listen(address.port, address.host === '' ? undefined : address.host, () =>
      resolve(ok({ port: (server.address() as AddressInfo).port, close })),
    );
  });
}

function readLines(socket: Socket, take: (lines: Buffer) => Promise<void> | undefined): void {
  let rest: Buffer = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    const data = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    const end = data.lastIndexOf('\n') + 1;
    rest = data.subarray(end);
    if (rest.length > longestLine) socket.destroy();
    const taking = end === 0 ? undefined : take(data.subarray(0, end));
    if (taking === undefined) return;
    socket.pause();
    void taking.then(() => socket.resume());
  });
}
