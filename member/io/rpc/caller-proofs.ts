/** Records which secret each caller has proved it knows (rule D28). */
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { KnownSecrets } from '../../cluster/rpc-port.ts';
import { adderName, memberName, strangerName, type TlsIdentities, type TlsIdentity } from './tls-identity.ts';

export type Proof =
  | { readonly kind: 'key'; readonly key: string }
  | { readonly kind: 'join-secret' }
  | { readonly kind: 'nothing' }
  /** The caller claims to know a secret that this member does not know. */
  | { readonly kind: 'wrong' }
  /** The connection does not use TLS. */
  | { readonly kind: 'none' };

export class CallerProofs {
  readonly #identities: TlsIdentities;
  /**
   * The secret that each caller proved it knows during the TLS handshake, keyed by remote address. If the user supplied
   * their own certificates, the caller sends a proof with each call instead. The map then holds the certificate's
   * fingerprint, which is needed to verify that proof.
   */
  readonly #callers = new Map<string, Proof | { readonly kind: 'certificate'; readonly fingerprint: string }>();
  known: KnownSecrets = { keys: () => [], joinSecret: '' };

  constructor(identities: TlsIdentities) {
    this.#identities = identities;
  }

  /**
   * The TLS identity to present to a caller that requests this server name. The name indicates which secret the caller
   * wants to use. Undefined if this member doesn't know that secret.
   */
  identityOf(serverName: string): TlsIdentity | undefined {
    if (this.#identities.own !== undefined) return this.#identities.own;
    const proof = this.#provenBy(serverName);
    if (proof.kind === 'key') return this.#identities.member(proof.key);
    if (proof.kind === 'join-secret') return this.#identities.adder(this.known.joinSecret);
    return serverName === strangerName ? this.#identities.stranger() : undefined;
  }

  /**
   * Call this when the handshake has finished. `serverName` is the TLS server name that the caller requested, or null.
   */
  connected(socket: Socket, serverName: string | null): void {
    const peer = `${socket.remoteAddress}:${socket.remotePort}`;
    if (serverName === null) this.#callers.set(peer, { kind: 'none' });
    else if (this.#identities.own === undefined) this.#callers.set(peer, this.#provenBy(serverName));
    else if (socket instanceof TLSSocket)
      this.#callers.set(peer, { kind: 'certificate', fingerprint: socket.getPeerCertificate().fingerprint256 });
    socket.once('close', () => this.#callers.delete(peer));
  }

  /**
   * Returns which secret, if any, the caller has proved it knows. `shown` is the proof that was sent with the call, or
   * an empty string.
   */
  of(peer: string, shown: string): Proof {
    const caller = this.#callers.get(peer) ?? { kind: 'none' };
    if (caller.kind !== 'certificate') return caller;
    if (shown === '') return { kind: 'nothing' };
    const isOf = ({ isProvenBy }: TlsIdentity): boolean => isProvenBy?.(shown, caller.fingerprint) === true;
    const key = this.known.keys().find((known) => isOf(this.#identities.member(known)));
    if (key !== undefined) return { kind: 'key', key };
    return isOf(this.#identities.adder(this.known.joinSecret)) ? { kind: 'join-secret' } : { kind: 'wrong' };
  }

  /**
   * Each secret has its own TLS server name, and a caller can complete a handshake for that name only if it knows the
   * secret. Returns which secret, if any, such a handshake proves that the caller knows.
   */
  #provenBy(serverName: string): Proof {
    if (serverName === adderName) return { kind: 'join-secret' };
    const key = this.known.keys().find((known) => memberName(known) === serverName);
    return key === undefined ? { kind: 'nothing' } : { kind: 'key', key };
  }
}
