/**
 * Gives a number to each warning that begins while another one lasts. The `warnings.tick` of 0.3.0, which servers may
 * still run, raises a separate alert for each number, because a receiver or an acknowledgement would swallow a
 * repeat of the alert that is already open. The numbers are a fixed set and all are always reported, so their alerts
 * also end after a restart.
 */
import type { Statistic } from '../shell/statistics/statistics.ts';

const firstNumber = 2;
const lastNumber = 9;

export class LaterWarnings {
  /** The subjects that began together share a number. The one that was taken last comes last. */
  readonly #numbers = new Map<number, readonly string[]>(
    Array.from({ length: lastNumber - firstNumber + 1 }, (_, index) => [firstNumber + index, []]),
  );
  #told = new Set<string>();

  /** Call this once for each write of the statistics, with all warnings that count. */
  statistics(warnings: readonly { readonly subjects: readonly string[] }[]): readonly Statistic[] {
    const subjects = warnings.flatMap((warning) => warning.subjects);
    const current = new Set(subjects);
    const fresh = [...current].filter((subject) => !this.#told.has(subject));
    const isFirst = this.#told.size === 0;
    // A number must have been reported as free before it is used again. While none is, the new subjects wait.
    const [free] = [...this.#numbers].find(([, held]) => held.length === 0) ?? [];
    for (const [number, held] of this.#numbers)
      this.#numbers.set(
        number,
        held.filter((subject) => current.has(subject)),
      );
    if (fresh.length > 0 && !isFirst && free !== undefined) {
      this.#numbers.delete(free);
      this.#numbers.set(free, fresh);
    }
    this.#told = isFirst || free !== undefined ? current : new Set(subjects.filter((one) => this.#told.has(one)));
    return Array.from(this.#numbers, ([number, held]) => ({
      name: 'later_warnings',
      tags: { number: String(number) },
      values: { open: Math.min(held.length, 1) },
    }));
  }
}

/**
 * What a warning is about, without the parts that change while it lasts. Those are counts, and whatever follows a colon,
 * a semicolon or a bracket.
 */
export function subjectOf(warning: string): string {
  const handler = /^handler ".*?" of topic ".*?"(?= has )/.exec(warning)?.[0];
  return handler ?? warning.replace(/(: |; | \().*/s, '').replace(/(?<=^| )\d+(?= )/g, 'N');
}
