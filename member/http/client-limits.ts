/**
 * Limits the resources that clients can tie up. A client must finish a request that it has begun, and must read its
 * response. The memory for incomplete requests and unread responses is limited. Clients that make progress are never
 * disconnected: uploads and streams may last for days.
 */
import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

/**
 * The timeout for stalled clients. In each period of this length, a client must send at least `leastBytes` of its
 * unfinished request, or read some of the response that is waiting for it.
 */
export const patienceMs = 30_000;
const leastBytes = 1_000;
/** Maximum total size of incomplete request bodies and unread responses, in bytes. */
const heldLimit = 256 * 1024 * 1024;
/** Smaller responses do not count against `heldLimit`. */
const largeAnswer = 64 * 1024;

export class ClientLimits {
  readonly patienceMs: number;
  private held = 0;
  /** Connections with an incomplete request, and how many bytes they had received at the last check. */
  private readonly awaited = new Map<Socket, number>();
  private timer: NodeJS.Timeout | undefined;

  constructor(patience = patienceMs) {
    this.patienceMs = patience;
  }

  /** Call this when a request has been only partly received. The connection is then closed if the client stalls. */
  expect(socket: Socket): void {
    if (this.awaited.has(socket)) return;
    // Starting at -1 exempts this connection from the next check, which may run before the client has had time to send
    // anything.
    this.awaited.set(socket, -1);
    this.timer ??= setInterval(() => this.look(), this.patienceMs).unref();
  }

  /** Call this when the request is complete or has been abandoned. */
  release(socket: Socket): void {
    this.awaited.delete(socket);
  }

  /** Reserves memory before bytes are stored. Returns false, and reserves nothing, if the limit would be exceeded. */
  hold(bytes: number): boolean {
    if (this.held + bytes > heldLimit) return false;
    this.held += bytes;
    return true;
  }

  drop(bytes: number): void {
    this.held -= bytes;
  }

  /**
   * Counts a large response against the memory limit until the client has received it. Closes the connection if the
   * response would exceed the limit.
   */
  holdAnswer(response: ServerResponse, bytes: number): void {
    if (bytes < largeAnswer) return;
    if (this.hold(bytes)) response.once('close', () => this.drop(bytes));
    else response.destroy();
  }

  private look(): void {
    if (this.awaited.size === 0) {
      clearInterval(this.timer);
      this.timer = undefined;
    }
    for (const [socket, before] of this.awaited) {
      if (before >= 0 && socket.bytesRead - before < leastBytes) {
        this.release(socket);
        socket.destroy();
      } else this.awaited.set(socket, socket.bytesRead);
    }
  }
}

/**
 * Handles a socket's `timeout` event, which means that no data has been transferred for a while. Only clients with
 * unread data are disconnected. All other clients may stay idle indefinitely.
 */
export function endUnread(socket: Socket): void {
  if (socket.writableLength > 0) socket.destroy();
}
