import type { ScriptValue } from '../../tick/evaluate/value.ts';
import type { Cell, ValueType } from '../../tick/lambda/column.ts';
import { intFromBig } from '../../tick/lambda/int64.ts';

export function stringValue(value: string): ScriptValue {
  return { type: 'string', value };
}

export function intValue(value: bigint): ScriptValue {
  return { type: 'int', value };
}

export function floatValue(value: number): ScriptValue {
  return { type: 'float', value };
}

export function boolValue(value: boolean): ScriptValue {
  return { type: 'bool', value };
}

export function durationValue(value: bigint): ScriptValue {
  return { type: 'duration', value };
}

/** Converts a script value to a field value. Undefined if fields can't hold this type. */
export function cellOf(value: ScriptValue): { readonly type: ValueType; readonly value: Cell } | undefined {
  if (value.type === 'int' || value.type === 'duration') return { type: value.type, value: intFromBig(value.value) };
  return value.type === 'float' || value.type === 'string' || value.type === 'bool' ? value : undefined;
}

export const nilValue: ScriptValue = { type: 'nil' };
