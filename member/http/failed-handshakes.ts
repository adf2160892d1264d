import { warning, type Warning } from '../health/warnings/warning.ts';

const recentMs = 300_000;
const leastFailures = 3;

/** Warns if clients keep failing at the TLS port. InfluxDB tells only its own log that its points don't arrive. */
export class FailedHandshakes {
  #latest: { readonly atMs: number; readonly code: string }[] = [];

  note({ code = '' }: NodeJS.ErrnoException, atMs: number): void {
    // A probe that only connects ends with another code.
    if (code.startsWith('ERR_SSL_')) this.#latest = [...this.#latest, { atMs, code }].slice(-leastFailures);
  }

  warnings(nowMs: number): readonly Warning[] {
    const code = this.#latest.filter(({ atMs }) => nowMs - atMs < recentMs)[leastFailures - 1]?.code;
    if (code === undefined) return [];
    return code === 'ERR_SSL_HTTP_REQUEST'
      ? [
          warning(
            'plain-http',
            [],
            'plain HTTP keeps arriving at the HTTPS port, so points may be lost',
            ': use https in writers and in subscription-protocol',
          ),
        ]
      : [
          warning(
            'handshakes-fail',
            [],
            `TLS handshakes keep failing (${code}), so points may be lost`,
            ': make InfluxDB and other writers trust the certificate, and check [tls]',
          ),
        ];
  }
}
