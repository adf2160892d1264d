/**
 * Configures V8 at startup. A member's hot paths are a few loops over columns of data, each compiled once. With V8's
 * default inlining limit, the optimizing compiler inlines the same functions into every loop. That costs more CPU in
 * the first few seconds than it ever saves (performance.md).
 */
import { setFlagsFromString } from 'node:v8';

/** Maximum amount of bytecode that is inlined into one compiled function. The default is 920. */
const inlinedBytecodeLimit = 300;

export function tuneRuntime(): void {
  setFlagsFromString(`--max-inlined-bytecode-size-cumulative=${inlinedBytecodeLimit}`);
  // When a member becomes idle, V8 normally runs garbage collection twice to free memory. The second pass frees
  // nothing.
  setFlagsFromString('--memory-reducer-single-gc');
}
