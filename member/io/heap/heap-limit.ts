const mebibyte = 1024 * 1024;
/** The largest young generation that V8 chooses by itself. */
const mostYoungBytes = 192 * mebibyte;
/** The largest share of the heap that V8 gives to the young generation by itself. */
const mostYoungShare = 3 / 35;

/**
 * The size limit for V8's old generation, which holds long-lived objects. V8 reports only the limit for the whole heap
 * (`heapBytes`), and the young generation's part of it differs between versions. The result is exact if the user has set
 * `--max-old-space-size` in `nodeOptions`. Otherwise it may be a little too low.
 */
export function oldGenerationLimit(heapBytes: number, nodeOptions: string): number {
  const mebibytes = Number([...nodeOptions.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1] ?? 0);
  if (mebibytes > 0) return Math.min(heapBytes, mebibytes * mebibyte);
  return heapBytes - Math.min(mostYoungBytes, heapBytes * mostYoungShare);
}
