import { formatGoDuration } from '../../base/time/duration.ts';
import { goTypes } from '../text/go-types.ts';
import { formatFloatShort } from '../text/number.ts';
import { formatExpression } from '../syntax/printer.ts';
import type { CallNode, LambdaNode, ReferenceNode } from '../syntax/node.ts';
import type { ScriptObject } from './describe.ts';

/**
 * A value during the evaluation of a script. Integers are signed 64-bit, and durations are in nanoseconds. A reference
 * (`"x"`) is not valid outside a lambda. It exists here only for a helpful error message, because the user almost
 * always meant single quotes.
 */
export type ScriptValue =
  | { readonly type: 'bool'; readonly value: boolean }
  | { readonly type: 'int'; readonly value: bigint }
  | { readonly type: 'float'; readonly value: number }
  | { readonly type: 'string'; readonly value: string }
  | { readonly type: 'duration'; readonly value: bigint }
  | { readonly type: 'regex'; readonly value: string }
  | { readonly type: 'lambda'; readonly value: LambdaNode }
  | { readonly type: 'list'; readonly value: readonly ScriptValue[] }
  | { readonly type: 'star' }
  | { readonly type: 'reference'; readonly value: ReferenceNode }
  | { readonly type: 'object'; readonly value: ScriptObject }
  /**
   * An unevaluated call to a global function. It occurs where a script uses the call as a value, as in `var x = f()`.
   */
  | { readonly type: 'function'; readonly value: CallNode }
  | { readonly type: 'nil' };

/** The type name as Go's reflection reports it. Many error messages include it. */
export function goTypeOf(value: ScriptValue): string {
  return value.type === 'object' ? value.value.definition.goType : goTypes[value.type];
}

/** The value as Go prints it with `%v`. */
export function goTextOf(value: ScriptValue): string {
  switch (value.type) {
    case 'bool':
    case 'int':
      return String(value.value);
    case 'float':
      return formatFloatShort(value.value);
    case 'string':
    case 'regex':
      return value.value;
    case 'duration':
      return formatGoDuration(value.value);
    case 'list':
      return `[${value.value.map(goTextOf).join(' ')}]`;
    case 'lambda':
      return formatExpression(value.value);
    case 'star':
      return '*';
    case 'reference':
      return `"${value.value.name}"`;
    case 'object':
    case 'function':
    case 'nil':
      return goTypeOf(value);
  }
}
