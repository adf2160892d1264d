/**
 * Encodes X.509 certificates, because Node can verify certificates but not create them. The format is DER
 * (ITU-T X.690), with only the fields that we need. The caller makes the keys and the signature.
 */
import { encodeBase64 } from '../bytes/base64.ts';

export interface CertificateFields {
  /** A positive number of at most 20 bytes, whose first byte is from 1 to 127. */
  readonly serial: Uint8Array;
  /** The common name of the authority that signs. */
  readonly issuer: string;
  /** The certificate's own common name. */
  readonly subject: string;
  readonly fromMs: number;
  readonly untilMs: number;
  /** In the format SPKI. */
  readonly publicKey: Uint8Array;
  /** Whether the subject may sign other certificates. */
  readonly isAuthority: boolean;
  /** The DNS names and IPv4 addresses that clients check. */
  readonly hosts: readonly string[];
  /**
   * Identifies the two keys. With these, the certificate also says what its key may be used for: an authority signs
   * certificates, and any other key serves HTTPS. Strict clients insist on all of that (RFC 5280).
   */
  readonly keyIds?: { readonly subject: Uint8Array; readonly issuer: Uint8Array };
}

/** Returns a certificate in PEM format. `sign` must use ECDSA with SHA-256. */
export function encodeCertificate(fields: CertificateFields, sign: (bytes: Uint8Array) => Uint8Array): string {
  const signed = sequence(
    tagged(0xa0, integer(Uint8Array.of(2))),
    integer(fields.serial),
    ecdsaWithSha256,
    distinguishedName(fields.issuer),
    sequence(time(fields.fromMs), time(fields.untilMs)),
    distinguishedName(fields.subject),
    fields.publicKey,
    tagged(0xa3, sequence(...nameExtensions(fields), ...keyExtensions(fields))),
  );
  const der = sequence(signed, ecdsaWithSha256, bitString(sign(signed)));

  const lines = encodeBase64(der).match(/.{1,64}/g) ?? [];
  return ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----', ''].join('\n');
}

/** The object IDs, as DER encodes them. */
const ids = {
  commonName: [0x55, 0x04, 0x03],
  subjectKeyId: [0x55, 0x1d, 0x0e],
  keyUsage: [0x55, 0x1d, 0x0f],
  alternativeNames: [0x55, 0x1d, 0x11],
  basicConstraints: [0x55, 0x1d, 0x13],
  authorityKeyId: [0x55, 0x1d, 0x23],
  extendedKeyUsage: [0x55, 0x1d, 0x25],
  serverAuth: [0x2b, 0x06, 0x01, 0x05, 0x05, 0x07, 0x03, 0x01],
  ecdsaWithSha256: [0x2a, 0x86, 0x48, 0xce, 0x3d, 0x04, 0x03, 0x02],
} as const;

const isTrue = tagged(0x01, Uint8Array.of(0xff));
const ecdsaWithSha256 = sequence(objectId('ecdsaWithSha256'));

/** The bits of a key's usage, after the number of unused bits. */
const signsCertificates = tagged(0x03, Uint8Array.of(1, 0x06));
const signsHandshakes = tagged(0x03, Uint8Array.of(7, 0x80));

function nameExtensions({ hosts, isAuthority }: CertificateFields): readonly Uint8Array[] {
  const constraints = criticalExtension('basicConstraints', isAuthority ? sequence(isTrue) : sequence());
  if (hosts.length === 0) return [constraints];

  return [constraints, extension('alternativeNames', sequence(...hosts.map(alternativeName)))];
}

function keyExtensions({ keyIds, isAuthority }: CertificateFields): readonly Uint8Array[] {
  if (keyIds === undefined) return [];

  const identifiers = [
    extension('subjectKeyId', octetString(keyIds.subject)),
    extension('authorityKeyId', sequence(tagged(0x80, keyIds.issuer))),
  ];
  if (isAuthority) return [...identifiers, criticalExtension('keyUsage', signsCertificates)];

  return [
    ...identifiers,
    criticalExtension('keyUsage', signsHandshakes),
    extension('extendedKeyUsage', sequence(objectId('serverAuth'))),
  ];
}

function extension(id: keyof typeof ids, value: Uint8Array): Uint8Array {
  return sequence(objectId(id), octetString(value));
}

/** A client that doesn't know such an extension must refuse the certificate. */
function criticalExtension(id: keyof typeof ids, value: Uint8Array): Uint8Array {
  return sequence(objectId(id), isTrue, octetString(value));
}

function alternativeName(host: string): Uint8Array {
  const isAddress = /^\d{1,3}(\.\d{1,3}){3}$/.test(host);
  return isAddress ? tagged(0x87, Uint8Array.from(host.split('.'), Number)) : text(0x82, host);
}

function distinguishedName(commonName: string): Uint8Array {
  return sequence(tagged(0x31, sequence(objectId('commonName'), text(0x0c, commonName))));
}

/** A year before 2050 must be written with two digits, and a later one with four (RFC 5280, 4.1.2.5). */
function time(ms: number): Uint8Array {
  const date = new Date(ms);
  const digits = date.toISOString().replaceAll(/\D/g, '').slice(0, 14);
  return date.getUTCFullYear() < 2050 ? text(0x17, `${digits.slice(2)}Z`) : text(0x18, `${digits}Z`);
}

function sequence(...parts: readonly Uint8Array[]): Uint8Array {
  return tagged(0x30, Uint8Array.from(parts.flatMap((part) => Array.from(part))));
}

function integer(bytes: Uint8Array): Uint8Array {
  return tagged(0x02, bytes);
}

function objectId(id: keyof typeof ids): Uint8Array {
  return tagged(0x06, Uint8Array.from(ids[id]));
}

function octetString(bytes: Uint8Array): Uint8Array {
  return tagged(0x04, bytes);
}

function bitString(bytes: Uint8Array): Uint8Array {
  return tagged(0x03, Uint8Array.from([0, ...bytes]));
}

function text(tag: number, content: string): Uint8Array {
  return tagged(tag, new TextEncoder().encode(content));
}

/** Encodes a DER element of less than 64 KB: tag, length and content. */
function tagged(tag: number, content: Uint8Array): Uint8Array {
  return Uint8Array.from([tag, ...lengthBytes(content.length), ...content]);
}

function lengthBytes(length: number): readonly number[] {
  if (length < 0x80) return [length];
  return length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
}
