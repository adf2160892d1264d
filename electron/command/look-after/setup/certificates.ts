/** The CA of a cluster, and the one certificate that all its members serve. Node makes the keys and the signatures. */
import {
  createHash,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  randomBytes,
  sign,
  X509Certificate,
  type KeyObject,
} from 'node:crypto';
import { once } from 'node:events';
import { isIP } from 'node:net';
import { duplexPair } from 'node:stream';
import { connect, createSecureContext, TLSSocket } from 'node:tls';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { encodeCertificate, type CertificateFields } from '../../../../member/base/network/x509.ts';

/** The texts of `ca-key.pem`, `ca.pem`, `cert.pem` and `key.pem`. Null for a file that is missing. */
export type PemFiles = Readonly<Record<'caKey' | 'ca' | 'cert' | 'key', string | null>>;

export interface Certificates {
  /** Null if the CA's key is somewhere else. */
  readonly caKey: string | null;
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  readonly warnings: readonly string[];
}

const dayMs = 86_400_000;
const authorityDays = 3_653;
/** macOS refuses a server's certificate that lasts longer. */
const certificateDays = 825;
const renewalDays = 90;

const chainRule = 'ca.pem must have the root CA, and cert.pem any intermediate ones after its own';
const startOver = 'To start with a new CA, delete ca-key.pem, ca.pem, cert.pem and key.pem';

/** Makes a new CA, and a certificate for the servers. */
export function newCertificates(servers: readonly string[], nowMs: number): Certificates {
  const authorityKey = newKey();
  const key = newKey();
  const subject = { subject: authorityName(authorityKey), isAuthority: true, hosts: [], days: authorityDays };

  return {
    caKey: pemOf(authorityKey),
    ca: issue({ ...subject, key: authorityKey }, authorityKey, nowMs),
    cert: issueForServers({ servers, key }, authorityKey, nowMs),
    key: pemOf(key),
    warnings: [],
  };
}

/** Makes a certificate under a CA that `setup` has made earlier. Null if the key is not that of such a CA. */
export function certificatesUnder(
  { ca, caKey }: Readonly<Record<'ca' | 'caKey', string>>,
  servers: readonly string[],
  nowMs: number,
): Result<Certificates | null, string> {
  try {
    const authorityKey = createPrivateKey({ key: caKey, passphrase: '' });
    if (!isOwnAuthority(new X509Certificate(ca), authorityKey)) return ok(null);

    const key = newKey();
    const cert = issueForServers({ servers, key }, authorityKey, nowMs);
    return ok({ caKey, ca, cert, key: pemOf(key), warnings: [] });
  } catch (error) {
    return err(`ca-key.pem or the connection's CA can't be read: ${errorText(error)}`);
  }
}

/**
 * Checks the files, and returns what they should hold. Only a certificate of our own CA is ever replaced: if the
 * servers have changed, or if it expires soon. It keeps its key, so a renewal changes one file and can't be half done.
 */
export async function renewCertificates(
  files: PemFiles,
  servers: readonly string[],
  nowMs: number,
): Promise<Result<Certificates, string>> {
  if (Object.values(files).every((text) => text === null)) return ok(newCertificates(servers, nowMs));

  const parsed = parsePems(files);
  if (!parsed.ok) return parsed;

  const { authority, authorityKey, certificate, key, texts } = parsed.value;
  if (!certificate.checkPrivateKey(key)) return err('key.pem is not the key of cert.pem; replace them together');

  const isOurs =
    authorityKey !== null && isOwnAuthority(authority, authorityKey) && certificate.verify(authority.publicKey);
  const isDue = daysLeft(certificate, nowMs) < renewalDays || !hasExactly(certificate, servers);
  const cert = isOurs && isDue ? issueForServers({ servers, key }, authorityKey, nowMs) : texts.cert;

  const served = new X509Certificate(cert);
  const cure = 'Get a new one from its CA, or put back ca-key.pem if setup has made it';
  const lacking = servers.filter((server) => !isFor(served, server));
  if (lacking.length > 0) return err(`cert.pem is not for ${lacking.join(', ')}. ${cure}`);
  if (daysLeft(served, nowMs) < 0) return err(`cert.pem has expired. ${cure}`);

  const problem = await handshakeProblem({ ...texts, cert });
  if (problem !== null) return err(`a client that trusts ca.pem would refuse cert.pem: ${problem}. ${chainRule}`);

  const warnings: string[] = [];
  if (daysLeft(served, nowMs) < renewalDays) warnings.push(`cert.pem expires on ${expiryDay(cert)}. ${cure}`);
  if (daysLeft(authority, nowMs) < renewalDays) warnings.push(`ca.pem expires on ${expiryDay(texts.ca)}. ${startOver}`);
  return ok({ ...texts, cert, warnings });
}

/** The last day of a certificate in PEM format, such as `2029-04-06`. */
export function expiryDay(pem: string): string {
  return new Date(new X509Certificate(pem).validTo).toISOString().slice(0, 10);
}

interface ParsedPems {
  readonly texts: Omit<Certificates, 'warnings'>;
  readonly authority: X509Certificate;
  readonly authorityKey: KeyObject | null;
  readonly certificate: X509Certificate;
  readonly key: KeyObject;
}

function parsePems({ caKey, ca, cert, key }: PemFiles): Result<ParsedPems, string> {
  if (ca === null || cert === null || key === null)
    return err(`ca.pem, cert.pem or key.pem is missing; put it back. ${startOver}`);
  // Every user of a server can read these two, and the connection gets a copy of the first.
  if (`${ca}${cert}`.includes('PRIVATE KEY-----'))
    return err('ca.pem or cert.pem holds a private key; keep that in key.pem alone');

  let expected = 'ca.pem must be a certificate in PEM format';
  try {
    const authority = new X509Certificate(ca);

    expected = 'cert.pem must be a certificate in PEM format';
    const certificate = new X509Certificate(cert);

    expected = 'key.pem must be a private key in PEM format, without a passphrase';
    const privateKey = createPrivateKey({ key, passphrase: '' });

    expected = 'ca-key.pem must be a private key in PEM format, without a passphrase';
    const authorityKey = caKey === null ? null : createPrivateKey({ key: caKey, passphrase: '' });

    return ok({ texts: { caKey, ca, cert, key }, authority, authorityKey, certificate, key: privateKey });
  } catch (error) {
    return err(`${expected}: ${errorText(error)}`);
  }
}

/** Lets OpenSSL judge the chain, its dates and its purposes, through a handshake in memory. */
async function handshakeProblem({ ca, cert, key }: Record<'ca' | 'cert' | 'key', string>): Promise<string | null> {
  const [serverEnd, clientEnd] = duplexPair();
  try {
    const server = new TLSSocket(serverEnd, { isServer: true, secureContext: createSecureContext({ cert, key }) });
    const client = connect({ socket: clientEnd, ca, rejectUnauthorized: true, checkServerIdentity: () => undefined });
    server.on('error', (error) => client.destroy(error));

    await once(client, 'secureConnect');
    return null;
  } catch (error) {
    return errorText(error);
  } finally {
    serverEnd.destroy();
    clientEnd.destroy();
  }
}

/** InfluxDB, like every current Go program, ignores the common name. */
function isFor(certificate: X509Certificate, server: string): boolean {
  const match =
    isIP(server) === 0
      ? certificate.checkHost(server, { subject: 'never', partialWildcards: false })
      : certificate.checkIP(server);
  return match !== undefined;
}

function hasExactly(certificate: X509Certificate, servers: readonly string[]): boolean {
  const count = certificate.subjectAltName?.split(', ').length;
  return count === servers.length && servers.every((server) => isFor(certificate, server));
}

function daysLeft({ validTo }: X509Certificate, nowMs: number): number {
  return (Date.parse(validTo) - nowMs) / dayMs;
}

function isOwnAuthority(authority: X509Certificate, key: KeyObject): boolean {
  return authority.checkPrivateKey(key) && authority.subject === `CN=${authorityName(key)}`;
}

/** Each CA has a name of its own, because an InfluxDB may trust those of several clusters. */
function authorityName(key: KeyObject): string {
  return `Kapacitor CA ${keyId(key).toString('hex').slice(0, 8)}`;
}

function issueForServers(
  { servers, key }: { readonly servers: readonly string[]; readonly key: KeyObject },
  authorityKey: KeyObject,
  nowMs: number,
): string {
  return issue(
    { subject: 'Kapacitor members', isAuthority: false, hosts: servers, days: certificateDays, key },
    authorityKey,
    nowMs,
  );
}

interface Subject extends Pick<CertificateFields, 'subject' | 'isAuthority' | 'hosts'> {
  readonly key: KeyObject;
  readonly days: number;
}

function issue({ key, days, ...subject }: Subject, authorityKey: KeyObject, nowMs: number): string {
  // It is valid from yesterday, because this computer's clock may be ahead of the servers'.
  const fromMs = nowMs - dayMs;

  const fields = {
    ...subject,
    serial: Buffer.concat([Buffer.of(1), randomBytes(16)]),
    issuer: authorityName(authorityKey),
    fromMs,
    // The last second counts too.
    untilMs: fromMs + days * dayMs - 1_000,
    publicKey: publicKeyOf(key),
    keyIds: { subject: keyId(key), issuer: keyId(authorityKey) },
  };
  return encodeCertificate(fields, (bytes) => sign('sha256', bytes, authorityKey));
}

const newKey = (): KeyObject => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey;
const pemOf = (key: KeyObject): string => key.export({ format: 'pem', type: 'pkcs8' });
const publicKeyOf = (key: KeyObject): Buffer => createPublicKey(key).export({ format: 'der', type: 'spki' });
const keyId = (key: KeyObject): Buffer => createHash('sha256').update(publicKeyOf(key)).digest().subarray(0, 20);
