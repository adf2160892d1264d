/**
 * Configures V8. Run the benchmark before you add a flag, because most help one workload and hurt another:
 * `--interrupt-budget`, a fixed `--heap-growing-percent` and `--no-lazy-feedback-allocation` all do.
 * `--no-memory-reducer-for-small-heaps` makes V8 reject all cached bytecode.
 *
 * An idle member collects garbage once. Otherwise it keeps more memory and starts more slowly. That is nearly all of
 * its idle CPU.
 */
import { setFlagsFromString } from 'node:v8';
import { isYoungGenerationChosen, watchCollections, watchHeap } from '../io/heap/heap.ts';

/** V8 renames flags between versions, and prints an error for each one that it doesn't know. */
export const runtimeFlags = [
  // A member's hot paths are a few loops over columns. With the default limit (920), the compiler inlines the same
  // functions into every loop. That costs more CPU in the first few seconds than it ever saves.
  '--max-inlined-bytecode-size-cumulative=300',
  // When a member becomes idle, V8 normally collects garbage twice to free memory. The second pass frees nothing.
  '--memory-reducer-gc-count=1',
];

const mediumHeapBytes = 32e6;
const largeHeapBytes = 64e6;
const garbageBytes = 96e6;
const bufferBytes = 48e6;

/** How far the heap may grow beyond its live size before V8 collects garbage. */
export function growthFlag(liveBytes: number): string {
  return `--heap-growing-percent=${growthPercent(liveBytes)}`;
}

function growthPercent(liveBytes: number): number {
  // V8 itself may choose only 8 MB. The buffers of writes fill that, and start a full collection, several times a second.
  if (liveBytes < mediumHeapBytes) return Math.round((100 * bufferBytes) / liveBytes);
  if (liveBytes < largeHeapBytes) return 100;

  // A large heap may grow by `garbageBytes`, or by a third if that is more.
  return Math.max(33, Math.round((100 * garbageBytes) / liveBytes));
}

/** Each half of the young generation may grow to 16 MiB. It grows by doubling, and some of it is overhead. */
const grownYoungBytes = 12e6;

/**
 * V8 would let each half grow to 64 MiB, which a busy member soon fills. That limit is fixed once V8 has
 * started, but the factor of growth is not. An idle member's young generation shrinks, and may then grow again.
 */
export function youngGrowthFlag(capacityBytes: number): string {
  const factor = capacityBytes < grownYoungBytes ? 2 : 1;
  return `--semi-space-growth-factor=${factor}`;
}

const smallGarbageBytes = 16e6;
/** Collecting a small heap this often costs about 1% of a core. */
const shortestPauseMs = 10_000;

/** What the last full collection has left, and what has happened since. */
interface OldGeneration {
  readonly liveBytes: number;
  readonly usedBytes: number;
  readonly pauseMs: number;
}

/** V8 also lets garbage fill a small heap for much longer. 1 starts a collection, and 0 leaves that to V8. */
export function collectionFlag({ liveBytes, usedBytes, pauseMs }: OldGeneration): string {
  const isDue = liveBytes < largeHeapBytes && usedBytes > liveBytes + smallGarbageBytes && pauseMs > shortestPauseMs;
  return `--incremental-marking-hard-trigger=${isDue ? 1 : 0}`;
}

function limitSmallHeap(): void {
  let liveBytes = 0;
  let collectedMs = 0;
  let currentFlags = '';

  watchCollections(({ isFull, atMs, usedBytes, youngBytes }) => {
    if (isFull) {
      liveBytes = usedBytes;
      collectedMs = atMs;
    }

    const collection = collectionFlag({ liveBytes, usedBytes, pauseMs: atMs - collectedMs });
    const flags = `${youngGrowthFlag(youngBytes)} ${collection}`;
    if (flags !== currentFlags) setFlagsFromString(flags);
    currentFlags = flags;
  });
}

export function tuneRuntime(): void {
  for (const flag of runtimeFlags) setFlagsFromString(flag);
  watchHeap((_isNearlyFull, liveBytes) => setFlagsFromString(growthFlag(liveBytes)));
  if (!isYoungGenerationChosen) limitSmallHeap();
}
