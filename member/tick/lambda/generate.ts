/**
 * The only file that executes generated JavaScript (`new Function`). The JavaScript comes from source.ts, which never
 * copies any text from a TICKscript into it.
 */
import type { CompiledLambda } from './compiled.ts';
import { joinTime, negateInt, secondsOf } from './int64.ts';
import type { KernelContext } from './kernel.ts';
import type { GeneratedSource } from './source.ts';

/**
 * Compiles generated source into a function. The result is `unknown`, because its signature depends on what source.ts
 * generated.
 */
export function generate(
  { body, constants, kernels }: GeneratedSource,
  context: KernelContext,
  lambda: CompiledLambda,
): unknown {
  const factory = new Function('K', 'F', 'c', 'lambda', 'joinTime', 'secondsOf', 'negateInt', body);
  return factory(constants, kernels, context, lambda, joinTime, secondsOf, negateInt);
}
