/** Calls an object's method or a global function. Error messages match those of Kapacitor 1.5.4. */
import { isErrorOf } from '../../base/errors/error-words.ts';
import type { Result } from '../../base/errors/result.ts';
import type { CallKind, CallNode, Position } from '../syntax/node.ts';
import { Refusal, refusalAt } from '../syntax/refusal.ts';
import { goQuote } from '../../base/go/go-quote.ts';
import { checkArguments, checkField } from './arguments.ts';
import type { Call, CallOutcome, PropertyDefinition, ScriptObject } from './describe.ts';
import { capitalized, findChainMethod, findProperty } from './describe-lookup.ts';
import type { RunningScope } from './scope.ts';
import { goTypeOf } from './value.ts';
import type { ScriptValue } from './value.ts';

/**
 * Executes the call that `node` describes. `target` is the object to call it on, or undefined for a global function.
 */
export function makeCall(
  node: CallNode,
  target: ScriptValue | undefined,
  args: readonly ScriptValue[],
  scope: RunningScope,
): ScriptValue {
  const [only] = args;
  // If the only argument is a list, its items become the arguments.
  const spread = args.length === 1 && only?.type === 'list' ? only.value : args;
  const caller = new Caller(node, target);
  if (node.callKind === 'global') return callGlobal(caller, spread, scope);
  const object = objectOf(target, node.position);
  const value = callMember(caller, object, spread, scope);
  if (value === undefined) throw caller.refusal(noMember(node, object, scope));
  return value;
}

/** Returns the object on the left of a `|`, `.` or `@`. Throws if the value there is not an object. */
export function objectOf(target: ScriptValue | undefined, position: Position): ScriptObject {
  if (target?.type === 'object') return target.value;
  if (target === undefined || target.type === 'nil') throw refusalAt('object is invalid <nil> of type <nil>', position);
  throw refusalAt('cannot get properties of non pointer value', position);
}

function callGlobal(caller: Caller, args: readonly ScriptValue[], scope: RunningScope): ScriptValue {
  const { node, target } = caller;
  if (target !== undefined && target.type !== 'nil')
    throw caller.refusal(`calling global function on object ${goTypeOf(target)}`);
  const callee = scope.globalFunction(node.name);
  if (callee !== undefined)
    return caller.settle(callee.apply(caller.checked(checkArguments(callee, args)), caller.call));
  const shadow = scope.get(node.name);
  if (!shadow.ok || shadow.value.type === 'nil')
    throw caller.refusal(`no global function ${goQuote(node.name)} defined`);
  // If the name is a variable instead of a function, Kapacitor 1.5.4 panics. We report the panic's message as an error.
  const kind = shadow.value.type === 'object' ? 'ptr' : goTypeOf(shadow.value);
  throw caller.panic(`reflect: call of reflect.Value.Call on ${kind} Value`);
}

/** Calls a method or sets a property. Returns undefined if the object has none with this name and kind. */
function callMember(
  caller: Caller,
  object: ScriptObject,
  args: readonly ScriptValue[],
  scope: RunningScope,
): ScriptValue | undefined {
  const { name, callKind } = caller.node;
  if (callKind === 'chain') {
    const chain = findChainMethod(object, name);
    return chain && caller.settle(chain.apply(object, caller.checked(checkArguments(chain, args)), caller.call));
  }
  if (callKind === 'property') {
    const property = findProperty(object, name);
    return property && setProperty(caller, object, property, args);
  }
  const dynamic = scope.dynamicMethod(name);
  // Errors from a dynamic method (`@name()`) don't include a script position.
  return dynamic && caller.settle(dynamic.apply(object, args, { ...caller.call, fail: (failure) => ({ failure }) }));
}

function setProperty(
  caller: Caller,
  object: ScriptObject,
  property: PropertyDefinition,
  args: readonly ScriptValue[],
): ScriptValue {
  const self: ScriptValue = { type: 'object', value: object };
  if (property.kind === 'method')
    return caller.settle(property.apply(object, caller.checked(checkArguments(property, args)), caller.call), self);
  const [value, ...more] = args;
  if (value === undefined || more.length > 0)
    throw caller.refusal(
      `too many arguments to set property ${capitalized(caller.node.name)} on ${object.definition.goType}`,
    );
  property.set(object, caller.checked(checkField(property.type, value)));
  return self;
}

const kindNames: Readonly<Record<CallKind, string>> = {
  chain: 'chaining',
  property: 'property',
  dynamic: 'dynamic',
  global: 'global',
};

/**
 * Builds the error for an unknown method or property. If the name exists but needs a different operator (`.`, `|` or
 * `@`), the error says which one to use.
 */
function noMember({ name, callKind }: CallNode, object: ScriptObject, scope: RunningScope): string {
  const has: Readonly<Record<'chain' | 'property' | 'dynamic', boolean>> = {
    property: findProperty(object, name) !== undefined,
    chain: findChainMethod(object, name) !== undefined,
    dynamic: scope.dynamicMethod(name) !== undefined,
  };
  const { goType } = object.definition;
  const signs = { property: '.', chain: '|', dynamic: '@' } as const;
  for (const other of ['property', 'chain', 'dynamic'] as const) {
    if (other === callKind || !has[other]) continue;
    const what = other === 'property' ? 'property' : `${kindNames[other]} method`;
    const lead = `no ${kindNames[callKind]} method ${goQuote(name)} on ${goType}, but ${what} does exist.`;
    return `${lead} Use '${signs[other]}' operator instead: 'node${signs[other]}${name}(..)'.`;
  }
  return `no method or property ${goQuote(name)} on ${goType}`;
}

class Caller {
  readonly node: CallNode;
  readonly target: ScriptValue | undefined;
  readonly call: Call;

  constructor(node: CallNode, target: ScriptValue | undefined) {
    this.node = node;
    this.target = target;
    this.call = {
      name: node.name,
      fail: (message) => ({ failure: this.refusal(message).message }),
      panic: (message) => ({ failure: this.panic(message).message }),
    };
  }

  refusal(message: string): Refusal {
    return refusalAt(message, this.node.position);
  }

  /** The error that Kapacitor 1.5.4 reports when a call panics with this message. */
  panic(message: string): Refusal {
    if (isErrorOf('reference-as-string', message))
      return this.refusal(
        'cannot assign *ast.ReferenceNode to type string, did you use double quotes instead of single quotes?',
      );
    const target = this.target === undefined ? '<nil>' : goTypeOf(this.target);
    return this.refusal(`error calling func ${goQuote(this.node.name)} on obj ${target}: ${message}`);
  }

  /** Returns the arguments if their types are correct. Otherwise throws an error that mimics a Go panic. */
  checked<T>(plain: Result<T, string>): T {
    if (plain.ok) return plain.value;
    throw this.panic(plain.error);
  }

  /** Converts a call's outcome to a value, or throws its error. If the call returned nothing, returns `fallback`. */
  settle(outcome: CallOutcome, fallback: ScriptValue = { type: 'nil' }): ScriptValue {
    if (outcome === undefined) return fallback;
    if ('definition' in outcome) return { type: 'object', value: outcome };
    if ('failure' in outcome) throw new Refusal(outcome.failure, this.node.position);
    return outcome;
  }
}
