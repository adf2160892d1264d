/**
 * Restricts the API to the user who runs the member (the owner), because an `exec` handler runs commands as that user.
 * Any user may still write points and read `ping` and `debug/vars`. On Linux the owner needs no password, because the
 * kernel identifies the caller. On other systems, and for callers in another container, the URL must contain `[http]
 * owner-secret`.
 *
 * The kernel lists a closed connection as root's, so such a connection is not trusted.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { isOwnCaller } from '../base/network/caller.ts';
import { basicAuthorization } from '../io/network/basic-auth.ts';

export const ownerRefusal =
  "only the user who runs this member may call this, and the system can't confirm that you are that user;  " +
  "add the member's owner-secret to the address, as in http://lab:SECRET@127.0.0.1:9092 (it is in kapacitor.conf)";

/** Makes browsers prompt for a user name and password. */
export const ownerChallenge = ['WWW-Authenticate', 'Basic realm="Kapacitor"'];

export class OwnerGate {
  private readonly credentials: Buffer;
  /**
   * For each connection, whether the caller is the user who runs this member. A connection's caller never changes, so
   * it is checked once.
   */
  private readonly callers = new WeakMap<Socket, Promise<boolean>>();

  constructor(secret: string) {
    this.credentials = digest(basicAuthorization('lab', secret));
  }

  /** Whether the request's Authorization header contains `[http] owner-secret`. */
  hasSecret({ headers }: IncomingMessage): boolean {
    return timingSafeEqual(digest(headers.authorization ?? ''), this.credentials);
  }

  isOwner(request: IncomingMessage): Promise<boolean> {
    if (this.hasSecret(request)) return Promise.resolve(true);
    const { socket } = request;
    let found = this.callers.get(socket);
    if (found === undefined) {
      found = isOwnCaller(socket, { read: (path) => readFile(path, 'latin1'), ownUser: process.geteuid?.() });
      this.callers.set(socket, found);
    }
    return found;
  }
}

/** Hashes a secret, so that the compared values have equal length and the comparison takes constant time. */
function digest(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}
