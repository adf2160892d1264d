/**
 * Puts the fast path for `POST /write` in front of an HTTP server. Each connection starts on the fast path, and is
 * handed over to the server if the fast path can't handle a request.
 */
import type { Server } from 'node:http';
import type { Socket } from 'node:net';
import { WriteLane, type WriteLaneOptions } from './write-lane.ts';

export interface LaneSplitter {
  /**
   * Closes the fast path's connections. A connection with a write in progress is closed once the response has been
   * sent.
   */
  close(): void;
}

export function splitConnections(
  server: Server,
  options: Pick<WriteLaneOptions, 'take' | 'answer' | 'limits'>,
): LaneSplitter {
  const toServer = server.listeners('connection');
  const lanes = new Map<Socket, WriteLane>();
  server.removeAllListeners('connection');
  server.on('connection', (socket: Socket) => {
    socket.setNoDelay(true);
    socket.once('close', () => lanes.delete(socket));
    const lane = new WriteLane(socket, {
      ...options,
      handOver(handed, bytes) {
        lanes.delete(handed);
        for (const listener of toServer) Reflect.apply(listener, server, [handed]);
        if (bytes.length > 0) handed.unshift(bytes);
        handed.resume();
      },
    });
    lanes.set(socket, lane);
  });
  return {
    close() {
      for (const lane of lanes.values()) lane.close();
    },
  };
}
