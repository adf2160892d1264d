/** Helpers for defining TICKscript properties that do nothing but store a value on their node object. */
import { method, variadicMethod } from '../../tick/evaluate/describe.ts';
import type {
  ArgType,
  ArgValues,
  FieldDefinition,
  MethodDefinition,
  ScriptObject,
} from '../../tick/evaluate/describe.ts';
import type { ScriptValue } from '../../tick/evaluate/value.ts';
import type { LambdaNode } from '../../tick/syntax/node.ts';
import { boolValue, durationValue, intValue, nilValue, stringValue } from './script-values.ts';

type Keeps<Key extends string, Value> = ScriptObject & Record<Key, Value>;

/** Defines a property stored in `node[key]`. When a script reads it, `shown` converts it to a script value. */
function ownField<Key extends string, Value>(
  type: ArgType,
  key: Key,
  shown: (value: Value) => ScriptValue,
): FieldDefinition<Keeps<Key, Value>> {
  return {
    kind: 'field',
    type,
    set: (node: Record<Key, Value>, value: Value) => {
      node[key] = value;
    },
    get: (node) => shown(node[key]),
  };
}

export function textField<Key extends string>(key: Key): FieldDefinition<Keeps<Key, string>> {
  return ownField('string', key, stringValue);
}

/** A duration in nanoseconds. */
export function durationField<Key extends string>(key: Key): FieldDefinition<Keeps<Key, bigint>> {
  return ownField('duration', key, durationValue);
}

export function intField<Key extends string>(key: Key): FieldDefinition<Keeps<Key, bigint>> {
  return ownField('int', key, intValue);
}

export function boolField<Key extends string>(key: Key): FieldDefinition<Keeps<Key, boolean>> {
  return ownField('bool', key, boolValue);
}

export function lambdaField<Key extends string>(key: Key): FieldDefinition<Keeps<Key, LambdaNode | undefined>> {
  return ownField('lambda', key, (value) => (value === undefined ? nilValue : { type: 'lambda', value }));
}

export function anyField<Key extends string>(key: Key): FieldDefinition<Keeps<Key, ScriptValue>> {
  return ownField('any', key, (value) => value);
}

/** Defines a method such as `.align()`, which sets `node[key]` to true. */
export function flag<Key extends string>(key: Key): MethodDefinition<Keeps<Key, boolean>> {
  return method([], (node) => {
    (node as Record<Key, boolean>)[key] = true;
  });
}

/** Defines a method such as `.as('a', 'b')`, which stores its arguments as a list in `node[key]`. */
export function listOf<const Type extends ArgType, Key extends string>(
  type: Type,
  key: Key,
): MethodDefinition<Keeps<Key, readonly ArgValues[Type][] | undefined>> {
  return variadicMethod([], type, (node, _args, values) => {
    (node as Record<Key, readonly ArgValues[Type][] | undefined>)[key] = values;
  });
}

/** Defines a method such as `.tag('name', value)`, which adds an entry to the map `node[key]`. */
export function entryOf<const Type extends ArgType, Key extends string>(
  type: Type,
  key: Key,
): MethodDefinition<ScriptObject & Readonly<Record<Key, Map<string, ArgValues[Type]>>>> {
  return method(['string', type], (node, [name, value]) => {
    node[key].set(name, value);
  });
}
