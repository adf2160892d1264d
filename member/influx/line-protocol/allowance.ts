/**
 * Limits the memory used to parse one request body. Even a short body can need a lot of memory, because each new
 * measurement, field or type creates a block or a column. Callers deduct memory from the allowance before allocating
 * it. If the allowance runs out, the body is rejected.
 */

/**
 * The limit on estimated memory use for parsing one body, in bytes. Parsing usually takes about as much memory as the
 * body itself.
 */
const bodyAllowance = 256 * 1024 * 1024;
/**
 * Maximum number of fields in one line, or in one measurement within a body. Even Telegraf's largest plugins have only
 * a few hundred.
 */
export const maxFields = 10_000;

/** The approximate size in bytes of each kind of object that the parser creates, not counting its rows. */
export const costs = { block: 1_000, column: 300, series: 250, table: 3_000, measurement: 500, field: 400 } as const;

/** Thrown inside the parser, which catches it and returns an error for the whole body. */
export class BodyTooCostly extends Error {}

export class Allowance {
  private left = bodyAllowance;

  renew(): void {
    this.left = bodyAllowance;
  }

  take(bytes: number): void {
    this.left -= bytes;
    if (this.left < 0)
      throw new BodyTooCostly(
        `the points of this request need more than ${bodyAllowance / 1024 / 1024} MB of memory, because they name too many ` +
          'measurements, series or fields; send them in several requests',
      );
  }
}
