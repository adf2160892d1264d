/**
 * Configures V8 at startup. Run the benchmark before you add a flag, because most help one workload and hurt another:
 * `--interrupt-budget`, `--heap-growing-percent` and `--no-lazy-feedback-allocation` all do. Node 20 crashes with
 * `--no-parallel-marking`, and `--no-memory-reducer-for-small-heaps` makes V8 reject all cached bytecode.
 */
import { setFlagsFromString } from 'node:v8';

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

export function tuneRuntime(): void {
  for (const flag of runtimeFlags(process.versions.v8)) setFlagsFromString(flag);
}
