/**
 * Generates the certificates that members use with each other. One takes less than a millisecond.
 *
 * We write them ourselves, derived from the cluster's key, because a library slows the start, and its certificates
 * would need storing. The cost is that a certificate does not identify a single member.
 *
 * Certificates are valid from 2000 to 9999. Why: a wrong clock must not cut a member off.
 */
import { sign, type KeyObject } from 'node:crypto';
import { encodeCertificate } from '../../base/network/x509.ts';

export interface CertificateSubject {
  /** Used both as the certificate's common name and as the DNS name that callers check. */
  readonly name: string;
  readonly publicKey: KeyObject;
  /** Whether the subject may sign other certificates. */
  readonly isAuthority: boolean;
}

export interface CertificateIssuer {
  readonly name: string;
  /** A key on the P-256 curve. */
  readonly privateKey: KeyObject;
}

/**
 * Returns a certificate in PEM format. It is valid from the year 2000 to 9999, so that an incorrect clock does not
 * disconnect a member (rule D28). Tests create certificates that expire earlier.
 */
export function writeCertificate(subject: CertificateSubject, issuer: CertificateIssuer, lastYear = 9_999): string {
  const fields = {
    serial: Uint8Array.of(1),
    issuer: issuer.name,
    subject: subject.name,
    fromMs: Date.UTC(2_000, 0, 1),
    untilMs: Date.UTC(lastYear, 11, 31, 23, 59, 59),
    publicKey: subject.publicKey.export({ format: 'der', type: 'spki' }),
    isAuthority: subject.isAuthority,
    hosts: [subject.name],
  };
  return encodeCertificate(fields, (bytes) => sign('sha256', bytes, issuer.privateKey));
}
