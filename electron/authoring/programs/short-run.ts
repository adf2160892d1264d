/** Configures V8 for programs that run a lot of code, each part briefly: `check`, `test` and our own test runners. */
import { setFlagsFromString } from 'node:v8';

/**
 * Node 20 has only V8's most expensive optimising compiler, which takes up to 40% of such a program's CPU time. These
 * flags make it start later and inline less. Newer versions refuse the first flag.
 */
export const shortRunFlags = process.versions.v8.startsWith('11.3.')
  ? ['--interrupt-budget=400000', '--max-inlined-bytecode-size-cumulative=150']
  : [];

export function tuneForShortRun(): void {
  for (const flag of shortRunFlags) setFlagsFromString(flag);
}
