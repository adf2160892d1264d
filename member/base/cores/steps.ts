/** Long work, written once as a generator. A caller runs it at once, or in turns of the event loop (`in-turns.ts`). */

/** Yields wherever other work may come in between, and then returns its result. */
export type Steps<Value> = Generator<void, Value, void>;

export function atOnce<Value>(steps: Steps<Value>): Value {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

const itemsPerStep = 4_096;

/** A stable sort, like that of arrays. */
export function* sortedInSteps<Item>(items: readonly Item[], compare: (a: Item, b: Item) => number): Steps<Item[]> {
  if (items.length <= itemsPerStep) return items.toSorted(compare);

  const middle = items.length >> 1;
  const left = yield* sortedInSteps(items.slice(0, middle), compare);
  yield;
  const right = yield* sortedInSteps(items.slice(middle), compare);

  const merged: Item[] = [];
  let taken = 0;
  for (const item of left) {
    // The casts are safe, because the index is below the length.
    while (taken < right.length && compare(right[taken] as Item, item) < 0)
      if (merged.push(right[taken++] as Item) % itemsPerStep === 0) yield;
    if (merged.push(item) % itemsPerStep === 0) yield;
  }
  return merged.concat(right.slice(taken));
}
