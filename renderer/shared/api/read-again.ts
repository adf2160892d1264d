/** Callbacks that refetch data from the members. They all run as soon as the app has changed something on a member. */
const readers = new Set<() => void>();

/** Calls `read` whenever the app has changed something on a member. Returns a function that unsubscribes. */
export function onChange(read: () => void): () => void {
  readers.add(read);
  return () => readers.delete(read);
}

export function readAgain(): void {
  for (const read of readers) read();
}
