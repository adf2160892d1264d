import { refuse } from './refusal.ts';

const mostIntervals = 1_000_000;
const mostReads = 20_000_000;

/** Limits the work for one request. `LIMIT` shortens only the answer, so the answer's size says little about that work. */
export class WorkLimit {
  #intervals = 0;
  #reads = 0;

  /** An interval counts once for each group and function. */
  addIntervals(count: number): void {
    this.#intervals += count;
    if (this.#intervals > mostIntervals)
      refuse(`a query that fills more than ${mostIntervals} intervals; shorten its range, or lengthen its interval`);
  }

  /** A point or a row counts once for each operand in the columns and the condition. */
  addReads(count: number): void {
    this.#reads += count;
    if (this.#reads > mostReads) refuse(`a query that reads more than ${mostReads} values`);
  }
}
