/**
 * Configures V8. Run the benchmark before you add a flag, because most help one workload and hurt another:
 * `--interrupt-budget`, a fixed `--heap-growing-percent` and `--no-lazy-feedback-allocation` all do. Node 20 crashes with
 * `--no-parallel-marking`, and `--no-memory-reducer-for-small-heaps` makes V8 reject all cached bytecode.
 */
import { setFlagsFromString } from 'node:v8';
import { watchHeap } from '../shell/memory/heap.ts';

/**
 * The flags for a V8 version, as in `process.versions.v8`. V8 renames flags between versions, and prints an error for
 * each one that it doesn't know.
 */
export function runtimeFlags(v8Version: string): readonly string[] {
  const isNode20 = v8Version.startsWith('11.3.');
  return [
    // A member's hot paths are a few loops over columns. With the default limit (920), the compiler inlines the same
    // functions into every loop. That costs more CPU in the first few seconds than it ever saves.
    '--max-inlined-bytecode-size-cumulative=300',
    // When a member becomes idle, V8 normally collects garbage twice to free memory. The second pass frees nothing.
    isNode20 ? '--memory-reducer-single-gc' : '--memory-reducer-gc-count=1',
  ];
}

const largeHeapBytes = 64e6;
const garbageBytes = 96e6;

/**
 * Under load, V8 lets the heap grow to four times its live size before it collects garbage. That is cheap for a small
 * heap, and 0 leaves it so. A large one may grow by `garbageBytes`, or by a third if that is more.
 */
export function growthFlag(liveBytes: number): string {
  const percent = liveBytes < largeHeapBytes ? 0 : Math.max(33, Math.round((100 * garbageBytes) / liveBytes));
  return `--heap-growing-percent=${percent}`;
}

export function tuneRuntime(): void {
  for (const flag of runtimeFlags(process.versions.v8)) setFlagsFromString(flag);
  watchHeap((_isNearlyFull, liveBytes) => setFlagsFromString(growthFlag(liveBytes)));
}
