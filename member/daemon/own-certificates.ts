import { createPrivateKey, X509Certificate } from 'node:crypto';
import fs from 'node:fs';
import { errorText } from '../base/errors/error-text.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { readTextFile } from '../base/files/text-file.ts';
import type { MemberConfig } from '../config/config.ts';
import type { OwnCertificates } from '../io/rpc/tls-identity.ts';

const names = ['ssl-ca', 'ssl-cert', 'ssl-key'] as const;

/** Reads `[rpc] ssl-ca`, `ssl-cert` and `ssl-key` (rule D28). Undefined if members create their own certificates. */
export function readOwnCertificates({ rpc }: Pick<MemberConfig, 'rpc'>): Result<OwnCertificates | undefined, string> {
  const missing = names.filter((name) => rpc[name] === '');
  if (missing.length === names.length) return ok(undefined);
  if (missing.length > 0) return err(`[rpc] ${missing.join(', ')}: set all of ${names.join(', ')}, or none`);
  let reading: (typeof names)[number] = 'ssl-ca';
  const read = (name: typeof reading): Buffer => {
    reading = name;
    return Buffer.from(readTextFile(fs, rpc[name]).text);
  };
  try {
    const certificates = { ca: read('ssl-ca'), cert: read('ssl-cert'), key: read('ssl-key') };
    const isOfKey = new X509Certificate(certificates.cert).checkPrivateKey(createPrivateKey(certificates.key));
    return isOfKey ? ok(certificates) : err(`[rpc] ssl-key = ${rpc['ssl-key']}: this key does not match ssl-cert`);
  } catch (error) {
    return err(`[rpc] ${reading} = ${rpc[reading]}: ${errorText(error)}`);
  }
}
