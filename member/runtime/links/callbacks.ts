/** Stores callbacks until a state machine (a core) returns their results. `add` returns the callback's ID. */
export class Callbacks<Result> {
  readonly #waiting = new Map<number, (result: Result) => void>();
  #last = 0;

  add(done: (result: Result) => void): number {
    this.#waiting.set(++this.#last, done);
    return this.#last;
  }

  call(number: number, result: Result): void {
    const done = this.#waiting.get(number);
    this.#waiting.delete(number);
    done?.(result);
  }

  callAll(result: Result): void {
    for (const number of this.#waiting.keys()) this.call(number, result);
  }
}
