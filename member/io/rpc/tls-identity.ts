/**
 * The certificates that a member sends and trusts in a TLS handshake (rule D28). The certificate authority is derived
 * from a secret, so a handshake succeeds only if both sides know the same secret. The secret itself is never sent.
 *
 * An admin may bring certificates (rule D28). Set `[rpc] ssl-ca`, `ssl-cert` and `ssl-key` on every member. Members
 * then present these certificates. The authority must sign certificates for members only, because names are not
 * checked. The cluster's key is still needed: every call proves that the caller knows it.
 */
import {
  createECDH,
  createHmac,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  hkdfSync,
  randomUUID,
  scryptSync,
  X509Certificate,
} from 'node:crypto';
import { createSecureContext, type SecureContext } from 'node:tls';
import { writeCertificate } from './certificate.ts';

export interface TlsIdentity {
  /** Distinguishes between identities that have the same `serverName`. */
  readonly id: string;
  /**
   * The TLS server name. The caller sends it at the start of the handshake, so that the receiving member knows which
   * secret to use.
   */
  readonly serverName: string;
  readonly context: SecureContext;
  /** The proof that the caller knows the secret. It is sent with each call when user-supplied certificates are used. */
  readonly proof?: string;
  /**
   * Whether `proof` shows that the caller knows this identity's secret. `fingerprint` identifies the caller's
   * certificate.
   */
  readonly isProvenBy?: (proof: string, fingerprint: string) => boolean;
}

/**
 * User-supplied certificates in PEM format, used instead of the ones that members generate. Their certificate authority
 * must not be used to sign anything other than member certificates.
 */
export interface OwnCertificates {
  readonly ca: Buffer;
  readonly cert: Buffer;
  readonly key: Buffer;
}

const domain = 'kapacitor.internal';
/** The TLS server name for callers that don't have to authenticate. */
export const strangerName = `stranger.${domain}`;
/** The TLS server name for callers that know `[rpc] join-secret`. */
export const adderName = `adder.${domain}`;

export function memberName(clusterKey: string): string {
  return `${createHmac('sha256', clusterKey).update('name').digest('hex').slice(0, 32)}.${domain}`;
}

/** Anyone can create this identity. It provides encryption but no authentication. */
export function strangerIdentity(): TlsIdentity {
  return createIdentity(strangerName, '');
}

/** People choose join secrets, so the derivation is deliberately slow to make guessing expensive. */
function stretch(joinSecret: string): string {
  return joinSecret === '' ? '' : scryptSync(joinSecret, domain, 32).toString('hex');
}

/** Creates each identity on first use and caches it. */
export class TlsIdentities {
  readonly #made = new Map<string, TlsIdentity>();
  /** The identity from user-supplied certificates. If set, it is used for all connections. */
  readonly own: OwnIdentity | undefined;

  constructor(own?: OwnCertificates) {
    this.own = own === undefined ? undefined : new OwnIdentity(own);
  }

  /** The identity shared by all members that have this cluster key. */
  member(key: string): TlsIdentity {
    return this.#get(`member ${key}`, () => this.own?.knowing(key) ?? createIdentity(memberName(key), key));
  }

  /** The identity for callers that know the join secret. */
  adder(joinSecret: string): TlsIdentity {
    return this.#get(`adder ${joinSecret}`, () => {
      const secret = stretch(joinSecret);
      return this.own?.knowing(`adder ${secret}`) ?? createIdentity(adderName, secret);
    });
  }

  stranger(): TlsIdentity {
    return this.own ?? this.#get('stranger', strangerIdentity);
  }

  #get(id: string, make: () => TlsIdentity): TlsIdentity {
    const identity = this.#made.get(id) ?? make();
    // The map is ordered by last use. The oldest identity is evicted, so that replaced keys don't stay in memory.
    this.#made.delete(id);
    this.#made.set(id, identity);
    const [oldest] = this.#made.keys();
    if (this.#made.size > identityLimit && oldest !== undefined) this.#made.delete(oldest);
    return identity;
  }
}

/**
 * The identity from a user-supplied certificate. Such a certificate proves that its owner is a member of some cluster,
 * but doesn't say which. So each call also carries a hash computed from the shared secret and the caller's certificate.
 * The hash is useless to anyone who lacks that certificate's private key.
 */
export class OwnIdentity implements TlsIdentity {
  readonly id = 'own';
  readonly serverName = `own.${domain}`;
  readonly context: SecureContext;
  readonly #fingerprint: string;

  constructor({ ca, cert, key }: OwnCertificates) {
    this.context = createSecureContext({ ca, cert, key, minVersion: 'TLSv1.3' });
    this.#fingerprint = new X509Certificate(cert).fingerprint256;
  }

  knowing(secret: string): TlsIdentity {
    const { id, serverName, context } = this;
    return {
      id,
      serverName,
      context,
      proof: proveKnowledge(secret, this.#fingerprint),
      isProvenBy: (proof, fingerprint) => proof === proveKnowledge(secret, fingerprint),
    };
  }
}

/** Computes the proof that a caller knows the secret. `fingerprint` identifies the caller's certificate. */
function proveKnowledge(secret: string, fingerprint: string): string {
  return createHmac('sha256', secret).update(`call ${fingerprint}`).digest('hex');
}

/**
 * Maximum number of cached identities: enough for two keys during a key rotation, plus the identities for
 * unauthenticated callers, for adding members, and for a cluster that this member has just left.
 */
const identityLimit = 6;

function createIdentity(serverName: string, secret: string): TlsIdentity {
  const authority = { name: `authority.${serverName}`, privateKey: authorityKey(secret) };
  const ca = writeCertificate(
    { name: authority.name, publicKey: createPublicKey(authority.privateKey), isAuthority: true },
    authority,
  );
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const cert = writeCertificate({ name: serverName, publicKey, isAuthority: false }, authority);
  const key = privateKey.export({ format: 'pem', type: 'pkcs8' });
  return { id: randomUUID(), serverName, context: createSecureContext({ ca, cert, key, minVersion: 'TLSv1.3' }) };
}

/** The order of the P-256 curve. */
const curveOrder = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;

/**
 * Every member with this secret derives the same private key (FIPS 186-5, A.2.1: generate more bits than needed, then
 * take the remainder).
 */
function authorityKey(secret: string): ReturnType<typeof createPrivateKey> {
  const bits = Buffer.from(hkdfSync('sha256', secret, domain, 'authority', 48)).toString('hex');
  const scalar = (BigInt(`0x${bits}`) % (curveOrder - 1n)) + 1n;
  const d = Buffer.from(scalar.toString(16).padStart(64, '0'), 'hex');
  const curve = createECDH('prime256v1');
  curve.setPrivateKey(d);
  const point = curve.getPublicKey();
  const part = (bytes: Buffer): string => bytes.toString('base64url');
  const jwk = { kty: 'EC', crv: 'P-256', d: part(d), x: part(point.subarray(1, 33)), y: part(point.subarray(33)) };
  return createPrivateKey({ format: 'jwk', key: jwk });
}
