/**
 * The listening side of TLS between members. A caller sends the name of the shared secret that it claims to know, and
 * the listener presents the certificate for that secret. After a successful handshake, the connection is passed to
 * `onConnection` together with that name.
 */
import { once } from 'node:events';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type Server as TlsServer, type TLSSocket } from 'node:tls';
import { strangerIdentity, type TlsIdentity } from './tls-identity.ts';

export interface SecureListenerOptions {
  /**
   * Returns the TLS identity for a shared secret. The caller sends the secret's name as the TLS server name (SNI).
   * Undefined if this member does not have that secret.
   */
  readonly identityOf: (serverName: string) => TlsIdentity | undefined;
  /**
   * `serverName` is null if the caller runs an earlier version that does not support TLS. Such a connection is used
   * only to report the version mismatch.
   */
  readonly onConnection: (socket: Socket, serverName: string | null) => void;
}

/** A caller must complete the handshake within this time. */
const handshakeMs = 10_000;
const tlsHandshakeByte = 0x16;

export class SecureListener {
  readonly #options: SecureListenerOptions;
  readonly #sockets = new Set<Socket>();
  readonly #server: Server;
  /** It is made for the first caller, so that a member that stays alone never sets up TLS. */
  #tls: TlsServer | undefined;

  constructor(options: SecureListenerOptions) {
    this.#options = options;
    this.#server = createServer((socket) => this.#connected(socket));
  }

  /** Resolves with the bound address. Rejects with the system's error. */
  async listen(host: string, port: number): Promise<AddressInfo> {
    await once(this.#server.listen({ host, port }), 'listening');
    return this.#server.address() as AddressInfo;
  }

  /** Stops accepting connections. */
  stopListening(): void {
    this.#server.close();
  }

  destroyConnections(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #createTls(): TlsServer {
    const { identityOf } = this.#options;
    let stranger: TlsIdentity | undefined;
    const tls = createTlsServer({
      // Each identity brings its own authority. Without a list, Node would parse its 140 public ones at each start.
      ca: [],
      requestCert: true,
      rejectUnauthorized: true,
      ALPNProtocols: ['h2'],
      minVersion: 'TLSv1.3',
      handshakeTimeout: handshakeMs,
      // If the caller's server name (SNI) refers to a secret that this member doesn't have, present a fallback
      // certificate. The caller can then tell that it has reached a member of a different cluster.
      SNICallback: (name, done) => done(null, (identityOf(name) ?? (stranger ??= strangerIdentity())).context),
    });
    tls.on('secureConnection', (socket) => this.#secured(socket));
    return tls;
  }

  #connected(socket: Socket): void {
    this.#sockets.add(socket);
    socket.once('close', () => this.#sockets.delete(socket));
    // Handle socket errors, so that one caller disconnecting does not affect the others.
    socket.on('error', () => socket.destroy());
    socket.setNoDelay(true);
    socket.setTimeout(handshakeMs, () => socket.destroy());
    socket.once('readable', () => {
      // Put back one chunk. If the first of several ends the session, Node's HTTP/2 server throws at the second.
      const first: unknown = socket.read(socket.readableLength);
      if (!(first instanceof Buffer)) {
        socket.destroy();
        return;
      }
      socket.setTimeout(0);
      socket.unshift(first);
      if (first[0] === tlsHandshakeByte) (this.#tls ??= this.#createTls()).emit('connection', socket);
      else this.#options.onConnection(socket, null);
    });
  }

  #secured(socket: TLSSocket): void {
    socket.on('error', () => socket.destroy());
    const name = typeof socket.servername === 'string' ? socket.servername : '';
    if (this.#options.identityOf(name) === undefined) socket.destroy();
    else this.#options.onConnection(socket, name);
  }
}
