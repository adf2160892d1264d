import fs from 'node:fs';
import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { readTextFile } from '../../base/files/text-file.ts';
import type { MemberConfig } from '../../config/config.ts';
import type { TlsOptions } from '../../handlers/ports.ts';
import { systemAuthorities } from './authorities.ts';
import type { ClientTls } from './http-sender.ts';

/** The TLS options of an `[[influxdb]]` or `[[swarm]]` element. */
export function sslOptions(element: MemberConfig['influxdb' | 'swarm'][number]): TlsOptions {
  const { 'ssl-ca': ca, 'ssl-cert': cert, 'ssl-key': key, 'insecure-skip-verify': isInsecure } = element;
  return { ca, cert, key, isInsecure };
}

/** Reads the certificate files. Returns undefined if no TLS option is set. */
export function readTls(paths: TlsOptions): Result<ClientTls | undefined, string> {
  try {
    const read = (path: string): string => readTextFile(fs, path).text;
    if (paths.ca === '' && paths.cert === '' && !paths.isInsecure) return ok(undefined);
    return ok({
      isInsecure: paths.isInsecure,
      ...(paths.ca === '' ? {} : { ca: read(paths.ca) }),
      ...(paths.cert === '' ? {} : { cert: read(paths.cert) }),
      ...(paths.key === '' ? {} : { key: read(paths.key) }),
    });
  } catch (error) {
    return err(`cannot read a certificate: ${errorText(error)}`);
  }
}

/**
 * Reads the certificate files and returns TLS options in the format that Node and the client libraries expect. Throws
 * if a certificate can't be read.
 */
export function tlsSettings(paths: TlsOptions) {
  const tls = readTls(paths);
  if (!tls.ok) throw new Error(tls.error);
  const { isInsecure = false, ...certificates } = tls.value ?? {};
  return systemAuthorities.listedIn({ rejectUnauthorized: !isInsecure, ...certificates });
}
