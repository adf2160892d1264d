/**
 * Gives a number to each warning that begins while another one lasts. The `warnings.tick` of 0.3.0, which servers may
 * still run, raises a separate alert for each number, because a receiver or an acknowledgement would swallow a
 * repeat of the alert that is already open. The numbers are a fixed set and all are always reported, so their alerts
 * also end after a restart.
 */
import type { Statistic } from '../io/metrics/statistics.ts';

const firstNumber = 2;
const lastNumber = 9;

export class LaterWarnings {
  /** The subjects that began together share a number. The one that was taken last comes last. */
  readonly #numbers = new Map<number, readonly string[]>(
    Array.from({ length: lastNumber - firstNumber + 1 }, (_, index) => [firstNumber + index, []]),
  );
  #told = new Set<string>();

  /** Call this once for each write of the statistics, with the keys of all warnings that count. */
  statistics(subjects: readonly string[]): readonly Statistic[] {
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
