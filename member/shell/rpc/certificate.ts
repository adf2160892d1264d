/**
 * Generates X.509 certificates for members, because Node can verify certificates but not create them. The format is DER
 * (ITU-T X.690), with only the fields that members need. Generating a certificate takes less than a millisecond.
 */
import { sign, type KeyObject } from 'node:crypto';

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
  const signed = sequence(
    tagged(0xa0, integer(2)),
    integer(1),
    ecdsaWithSha256,
    distinguishedName(issuer.name),
    sequence(tagged(0x17, Buffer.from('000101000000Z')), tagged(0x18, Buffer.from(`${lastYear}1231235959Z`))),
    distinguishedName(subject.name),
    subject.publicKey.export({ format: 'der', type: 'spki' }),
    tagged(0xa3, sequence(...extensions(subject))),
  );
  const signature = sign('sha256', signed, issuer.privateKey);
  const der = sequence(signed, ecdsaWithSha256, bitString(signature));
  const lines = der.toString('base64').match(/.{1,64}/g) ?? [];
  return ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----', ''].join('\n');
}

function extensions({ name, isAuthority }: CertificateSubject): readonly Buffer[] {
  const alternativeName = sequence(tagged(0x82, Buffer.from(name)));
  const constraints = sequence(...(isAuthority ? [isTrue] : []));
  return [
    sequence(objectId('551d13'), isTrue, octetString(constraints)),
    sequence(objectId('551d11'), octetString(alternativeName)),
  ];
}

const isTrue = tagged(0x01, Buffer.of(0xff));
const ecdsaWithSha256 = sequence(objectId('2a8648ce3d040302'));

function distinguishedName(commonName: string): Buffer {
  return sequence(tagged(0x31, sequence(objectId('550403'), tagged(0x0c, Buffer.from(commonName)))));
}

function sequence(...parts: readonly Buffer[]): Buffer {
  return tagged(0x30, Buffer.concat(parts));
}

/** Encodes a DER integer. Supports only 0 to 127. */
function integer(value: number): Buffer {
  return tagged(0x02, Buffer.of(value));
}

function objectId(hex: string): Buffer {
  return tagged(0x06, Buffer.from(hex, 'hex'));
}

function octetString(bytes: Buffer): Buffer {
  return tagged(0x04, bytes);
}

function bitString(bytes: Buffer): Buffer {
  return tagged(0x03, Buffer.concat([Buffer.of(0), bytes]));
}

/** Encodes a DER element: tag, length and content. */
function tagged(tag: number, content: Buffer): Buffer {
  const { length } = content;
  const size = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.of(tag, ...size), content]);
}
