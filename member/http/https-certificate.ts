/** The certificate of the API. Its files are read again and again, so that a renewal needs no restart. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import fs from 'node:fs';
import { createSecureContext, type SecureContextOptions } from 'node:tls';
import { errorText } from '../base/errors/error-text.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { readTextFile } from '../base/files/text-file.ts';
import { warning, type Warning } from '../health/warnings/warning.ts';
import type { Logger } from '../io/log/log.ts';

export interface CertificateSource {
  readonly certFile: string;
  /** May be the same file as the certificate's. */
  readonly keyFile: string;
  readonly settings: Pick<SecureContextOptions, 'ciphers' | 'minVersion'>;
}

interface Certificate {
  readonly cert: string;
  readonly key: string;
  readonly fromMs: number;
  readonly untilMs: number;
}

const longestNoticeMs = 14 * 86_400_000;
/** Tools renew a certificate when a third of its life is left, so one that lasts only days must not warn before that. */
const noticeShareOfLife = 0.2;

export class HttpsCertificate {
  readonly #source: CertificateSource;
  readonly #logger: Pick<Logger, 'info' | 'error'>;
  #current: Certificate;
  /** Why the last look at the files could not use them. */
  #problem: string | undefined;
  /** The problem once it has been seen twice. A tool that replaces the two files one by one must not cause a warning. */
  #lastingProblem: string | undefined;

  /** Accepts a certificate that has expired, because a member that sends alerts is better than none. */
  static open(source: CertificateSource, logger: Pick<Logger, 'info' | 'error'>): Result<HttpsCertificate, string> {
    const first = readCertificate(source);
    return first.ok ? ok(new HttpsCertificate(source, logger, first.value)) : first;
  }

  private constructor(source: CertificateSource, logger: Pick<Logger, 'info' | 'error'>, first: Certificate) {
    this.#source = source;
    this.#logger = logger;
    this.#current = first;
  }

  get tlsOptions(): SecureContextOptions {
    return { ...this.#source.settings, cert: this.#current.cert, key: this.#current.key };
  }

  get expiresMs(): number {
    return this.#current.untilMs;
  }

  /** Reads the files again. Returns true if they hold another certificate, and that one is now in `tlsOptions`. */
  renew(nowMs: number): boolean {
    const read = readCertificate(this.#source, this.#current);
    const isNew = read.ok && read.value !== this.#current;
    const problem = read.ok ? (isNew ? invalidity(read.value, nowMs) : undefined) : read.error;
    this.#note(problem);
    if (!isNew || problem !== undefined) return false;
    this.#current = read.value;
    this.#logger.info('using a new HTTPS certificate', ['expires', timeText(this.expiresMs)]);
    return true;
  }

  warnings(nowMs: number): readonly Warning[] {
    const { certFile } = this.#source;
    const { fromMs, untilMs } = this.#current;
    const warnings: Warning[] = [];
    if (this.#lastingProblem !== undefined)
      warnings.push(
        warning(
          'certificate-unusable',
          [],
          "the new HTTPS certificate can't be used, so this member keeps the old one",
          `: ${this.#lastingProblem}; correct ${certFile} or its key before you restart this member`,
        ),
      );
    const advice = `: it is valid until ${timeText(untilMs)}; renew ${certFile}`;
    if (nowMs > untilMs)
      warnings.push(
        warning('certificate-expired', [], 'the HTTPS certificate has expired, so points may be lost', advice),
      );
    else if (untilMs - nowMs < Math.min(longestNoticeMs, noticeShareOfLife * (untilMs - fromMs)))
      warnings.push(warning('certificate-expires', [], 'the HTTPS certificate expires soon', advice));
    return warnings;
  }

  #note(problem: string | undefined): void {
    const lasting = this.#problem === undefined ? undefined : problem;
    if (lasting !== undefined && lasting !== this.#lastingProblem)
      this.#logger.error('cannot use the new HTTPS certificate; keeping the old one', ['err', lasting]);
    this.#problem = problem;
    this.#lastingProblem = lasting;
  }
}

/** Returns `known` itself if the files have not changed. */
function readCertificate(source: CertificateSource, known?: Certificate): Result<Certificate, string> {
  let reading = source.certFile;
  try {
    const cert = readTextFile(fs, source.certFile).text;
    reading = source.keyFile;
    const key = readTextFile(fs, source.keyFile).text;
    if (known?.cert === cert && known.key === key) return ok(known);
    reading = source.certFile;
    const parsed = new X509Certificate(cert);
    reading = source.keyFile;
    // OpenSSL itself accepts a key of another type than the certificate's, and then fails every handshake.
    if (!parsed.checkPrivateKey(createPrivateKey(key)))
      return err(`${reading}: the key belongs to another certificate`);
    reading = source.certFile;
    // This throws if the rest of the chain is damaged, or the key is too weak.
    createSecureContext({ ...source.settings, cert, key });
    return ok({ cert, key, fromMs: Date.parse(parsed.validFrom), untilMs: Date.parse(parsed.validTo) });
  } catch (error) {
    return err(`${reading}: ${errorText(error)}`);
  }
}

function invalidity({ fromMs, untilMs }: Certificate, nowMs: number): string | undefined {
  if (nowMs > untilMs) return `it expired at ${timeText(untilMs)}`;
  return nowMs < fromMs ? `it is not valid before ${timeText(fromMs)}` : undefined;
}

function timeText(ms: number): string {
  return new Date(ms).toISOString().replace('.000Z', 'Z');
}
