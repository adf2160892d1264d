import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { goQuote } from '../../base/go/go-quote.ts';
import { goTypes } from '../text/go-types.ts';
import type { ValueType } from './column.ts';
import { mismatch, resultOf, textOf, typeName } from './expression.ts';
import type { Expression, ExpressionType } from './expression.ts';
import { functionLibrary } from './functions/library.ts';
import type { Signature } from './functions/library.ts';
import { operationOf } from './operations.ts';
import { apply, canAnyFail, fail } from './typed.ts';
import type { Typed } from './typed.ts';

/** `'undefined'` means that the referenced name can't be resolved. Outside a lambda, no reference can be resolved. */
export type ReferenceType = ValueType | 'undefined';

/**
 * `'value'` accepts any result type. `'predicate'` requires a bool; any other type causes an error when the expression
 * is evaluated.
 */
export type Mode = 'value' | 'predicate';

export interface TypingInput {
  readonly references: readonly string[];
  readonly types: readonly ReferenceType[];
  /** The names that error messages list as being in scope. */
  readonly scopeNames: readonly string[];
}

/** The types that a lambda may return. */
const resultTypes: ReadonlySet<ExpressionType> = new Set(['int', 'float', 'string', 'bool', 'duration', 'missing']);

/**
 * Determines the types in an expression. Type errors have the same order and wording as in 1.5.4. They are also
 * reported at the same stage: either when the script is defined, or when a value is calculated.
 */
export function typeExpression(root: Expression, input: TypingInput, mode: Mode): Typed {
  const typing = new Typing(input);
  const type = typing.typeOf(root);
  if (!type.ok) return typing.blamed(root, fail('missing', type.error));
  if (mode === 'predicate') return typing.build(root, 'bool', '');
  if (type.value === 'invalid' || !resultTypes.has(type.value))
    return fail('missing', `expression returned unexpected type ${typeName(type.value)}`);
  return typing.build(root, type.value, '');
}

type TypeResult = Result<ExpressionType, string>;

class Typing {
  private readonly input: TypingInput;
  private readonly known = new Map<Expression, TypeResult>();

  constructor(input: TypingInput) {
    this.input = input;
  }

  typeOf(expression: Expression): TypeResult {
    const known = this.known.get(expression);
    if (known !== undefined) return known;
    const type = this.findType(expression);
    this.known.set(expression, type);
    return type;
  }

  private findType(expression: Expression): TypeResult {
    if (expression.constType !== 'invalid') return ok(expression.constType);
    switch (expression.kind) {
      case 'reference': {
        const type = this.referenceType(expression.name);
        return type === 'undefined' ? err(this.undefinedName(expression.name)) : ok(type);
      }
      case 'unary':
        return this.typeOf(expression.operand);
      case 'lambda':
        return this.typeOf(expression.inner);
      case 'binary': {
        const left = this.typeOf(expression.left);
        if (!left.ok) return left;
        const right = this.typeOf(expression.right);
        if (!right.ok) return right;
        const result = resultOf(left.value, expression.operator, right.value);
        if (result !== 'invalid') return ok(result);
        return err(
          mismatch(left.value, expression.operator, right.value) +
            ([left.value, right.value].includes('missing') ? this.missingIn(expression) : ''),
        );
      }
      case 'call': {
        const type = this.callType(expression);
        const chosen = type.ok ? undefined : this.choiceType(expression);
        return chosen === undefined ? type : ok(chosen);
      }
      case 'literal':
        return ok(expression.type);
    }
  }

  /** Names an operand that is missing. The messages of 1.5.4 do so only for a comparison with a plain reference. */
  private missingIn(expression: Expression): string {
    if (expression.kind === 'binary') return this.missingIn(expression.left) || this.missingIn(expression.right);
    if (expression.kind === 'unary') return this.missingIn(expression.operand);
    if (expression.kind === 'lambda') return this.missingIn(expression.inner);
    const isMissing = expression.kind === 'reference' && this.referenceType(expression.name) === 'missing';
    return isMissing ? `: "${expression.name}" is missing value` : '';
  }

  /** The type of an `if()` whose branches agree on it, or of which only one has a value. */
  private choiceType({ name, args }: Expression & { kind: 'call' }): ValueType | undefined {
    if (name !== 'if' || args.length !== 3) return undefined;
    const [condition, yes, no] = args.map((arg) => this.valueType(arg));
    return condition === 'bool' && (yes ?? no) === (no ?? yes) ? (yes ?? no) : undefined;
  }

  private valueType(expression: Expression): ValueType | undefined {
    const type = this.typeOf(expression);
    return type.ok && type.value !== 'missing' && type.value !== 'invalid' ? type.value : undefined;
  }

  private callType({ name, args }: Expression & { kind: 'call' }): TypeResult {
    const definition = functionLibrary.get(name);
    if (definition === undefined) return err(`undefined function: ${goQuote(name)}`);
    const types: ExpressionType[] = [];
    for (const [index, arg] of args.entries()) {
      const type = this.typeOf(arg);
      if (!type.ok) return err(`Failed to handle ${index + 1} argument: ${type.error}`);
      types.push(type.value);
    }
    const signature = signatureFor(definition.signatures, types);
    if (signature !== undefined) return ok(signature.kernel.result);
    const missing = args.filter((_, index) => types[index] === 'missing').map(textOf);
    if (missing.length > 0) return err(this.missingArguments(name, missing));
    const available = definition.signatures.map(({ args: wanted }) => `(${wanted.map(typeName).join(',')})`).join(', ');
    const isTooMany = args.length > 4;
    const given = isTooMany
      ? types.map(typeName)
      : args.map((arg, index) => `${textOf(arg)}: ${typeName(types[index] ?? 'invalid')}`);
    const lead = isTooMany ? 'too many arguments provided: ' : '';
    return err(
      `${lead}Cannot call function "${name}" with args (${given.join(',')}), available signatures are [${available}].`,
    );
  }

  private missingArguments(name: string, missing: readonly string[]): string {
    const inScope = this.input.scopeNames
      .map((scopeName) => `"${scopeName}"`)
      .filter((shown) => !missing.includes(shown));
    const [noun, verb] = missing.length > 1 ? ['arguments', 'are'] : ['argument', 'is'];
    return `Cannot call function "${name}" ${noun} ${missing.join(', ')} ${verb} missing, values in scope are [${inScope.join(', ')}]`;
  }

  private referenceType(name: string): ReferenceType {
    return this.input.types[this.input.references.indexOf(name)] ?? 'undefined';
  }

  private undefinedName(name: string): string {
    return `name ${goQuote(name)} is undefined. Names in scope: `;
  }

  /**
   * Builds the expression as a value of type `wanted`. `prefix` is the text that enclosing calls prepend to an error.
   */
  build(expression: Expression, wanted: ValueType, prefix: string): Typed {
    return this.blamed(expression, this.buildKind(expression, wanted, prefix));
  }

  /** If `typed` fails because the point lacks a field or tag, notes which one. */
  blamed(expression: Expression, typed: Typed): Typed {
    return typed.op === 'fail' ? { ...typed, missing: typed.missing ?? this.lacking(expression) } : typed;
  }

  private lacking(expression: Expression): string | undefined {
    if (expression.kind === 'reference')
      return this.referenceType(expression.name) === 'missing' ? expression.name : undefined;
    const parts = neededParts(expression);
    const cause =
      parts.find((part) => !this.typeOf(part).ok) ?? parts.find((part) => this.valueType(part) === undefined);
    return cause && this.lacking(cause);
  }

  private buildKind(expression: Expression, wanted: ValueType, prefix: string): Typed {
    switch (expression.kind) {
      case 'literal':
        if (expression.type !== wanted) return unexpected(wanted, expression.type, prefix);
        return { op: 'constant', type: wanted, canFail: false, value: expression.value };
      case 'reference':
        return this.buildReference(expression.name, wanted, prefix);
      case 'unary':
        return this.buildUnary(expression, wanted, prefix);
      case 'binary':
        return this.buildBinary(expression, wanted, prefix);
      case 'call':
        return this.buildChoice(expression, wanted, prefix) ?? this.buildCall(expression, wanted, prefix);
      case 'lambda': {
        const type = this.typeOf(expression);
        if (!type.ok) return fail(wanted, prefix + type.error);
        return type.value === wanted && wanted !== 'time'
          ? this.build(expression.inner, wanted, prefix)
          : unexpected(wanted, type.value, prefix);
      }
    }
  }

  private buildReference(name: string, wanted: ValueType, prefix: string): Typed {
    const type = this.referenceType(name);
    if (type === 'undefined') return fail(wanted, prefix + this.undefinedName(name));
    if (wanted === 'missing' && type === 'missing') return fail(wanted, `${prefix}missing value: "${name}"`);
    if (type === 'missing') return fail(wanted, `${prefix}reference "${name}" is missing value`);
    if (type !== wanted) return unexpected(wanted, type, prefix);
    return { op: 'column', type, canFail: false, index: this.input.references.indexOf(name) };
  }

  private buildUnary(expression: Expression & { kind: 'unary' }, wanted: ValueType, prefix: string): Typed {
    const { operand } = expression;
    if (wanted === 'missing') {
      if (operand.kind === 'reference') return fail(wanted, `${prefix}reference "${operand.name}" is missing value`);
      return fail(wanted, `${prefix}expected nodeEvaluator to be *EvalReferenceNode got ${evaluatorName(operand)}`);
    }
    if (wanted === 'string' || wanted === 'regex' || wanted === 'time')
      return unexpected(wanted, expression.constType, prefix);
    const type = this.typeOf(expression);
    if (!type.ok) return fail(wanted, prefix + type.error);
    if (type.value !== wanted) return unexpected(wanted, type.value, prefix);
    const inner = this.build(operand, wanted, prefix);
    // On a bool, minus acts as logical NOT, as in 1.5.4.
    return { op: wanted === 'bool' ? 'not' : 'negate', type: wanted, canFail: inner.canFail, operand: inner };
  }

  private buildBinary(expression: Expression & { kind: 'binary' }, wanted: ValueType, prefix: string): Typed {
    const { operator, left, right } = expression;
    const leftType = this.typeOf(left);
    if (!leftType.ok) return fail(wanted, prefix + leftType.error);
    const rightType = this.typeOf(right);
    if (!rightType.ok) return fail(wanted, prefix + rightType.error);
    const isNonZero = right.kind === 'literal' && right.value !== 0;
    const [l, r] = [leftType.value, rightType.value];
    const kernel = l === 'invalid' || r === 'invalid' ? undefined : operationOf(l, operator, r, isNonZero);
    if (kernel === undefined || l === 'invalid' || r === 'invalid') {
      const refusal = sidesRefused(expression, l, r);
      return fail(wanted, prefix + refusal + (refusal.startsWith('expected') ? this.missingIn(expression) : ''));
    }
    const sides = [this.build(left, l, prefix), this.build(right, r, prefix)] as const;
    const typed: Typed =
      operator === 'AND' || operator === 'OR'
        ? {
            op: operator === 'AND' ? 'and' : 'or',
            type: 'bool',
            canFail: canAnyFail(sides),
            left: sides[0],
            right: sides[1],
          }
        : apply(kernel, sides, prefix);
    if (typed.type === wanted) return typed;
    // As in 1.5.4, this error message names only these three types. Any other type appears as `<nil>`.
    const name = ['bool', 'int', 'float'].includes(typed.type) ? goTypes[typed.type] : '<nil>';
    return fail(wanted, `${prefix}expression returned unexpected type ${name}`, [typed]);
  }

  /** Undefined unless the call is an `if()` that has a value of the wanted type. */
  private buildChoice(call: Expression & { kind: 'call' }, wanted: ValueType, prefix: string): Typed | undefined {
    if (this.choiceType(call) !== wanted) return undefined;
    const strict = this.callType(call);
    const [condition, yes, no] = call.args.map((arg, index) => {
      const type = this.valueType(arg);
      if (type === undefined) return this.blamed(arg, fail(wanted, strict.ok ? prefix : prefix + strict.error));
      return this.build(arg, type, `${prefix}Failed to handle ${index + 1} argument: `);
    });
    const signature = signatureFor(functionLibrary.get('if')?.signatures ?? [], ['bool', wanted, wanted]);
    if (condition === undefined || yes === undefined || no === undefined || signature === undefined) return undefined;
    if (!canAnyFail([yes, no])) return apply(signature.kernel, [condition, yes, no]);
    return { op: 'choice', type: wanted, canFail: true, condition, yes, no };
  }

  private buildCall({ name, args, slot }: Expression & { kind: 'call' }, wanted: ValueType, prefix: string): Typed {
    const built: Typed[] = [];
    const types: ValueType[] = [];
    for (const [index, arg] of args.entries()) {
      const inner = `${prefix}Failed to handle ${index + 1} argument: `;
      const type = this.typeOf(arg);
      if (!type.ok) return fail(wanted, inner + type.error, built);
      if (type.value === 'invalid')
        return fail(wanted, `${inner}function arg expression returned unexpected type ${typeName(type.value)}`, built);
      types.push(type.value);
      // An argument that names a missing field is not an error here. The function receives a placeholder for it.
      built.push(
        type.value === 'missing'
          ? { op: 'missing', type: 'missing', canFail: false }
          : this.build(arg, type.value, inner),
      );
    }
    const definition = functionLibrary.get(name);
    if (definition === undefined) return fail(wanted, `${prefix}undefined function: ${goQuote(name)}`, built);
    const callPrefix = `${prefix}error calling ${goQuote(name)}: `;
    let signature = signatureFor(definition.signatures, types);
    if (signature === undefined) {
      const refusal = definition.refuse(types);
      if (refusal !== undefined) return fail(wanted, callPrefix + refusal, built);
      signature = definition.signatures.at(-1);
    }
    if (signature === undefined) return fail(wanted, `${callPrefix}no signature`, built);
    // If the signature takes no arguments, any that are passed are ignored.
    const typed = applySignature(signature, signature.args.length === 0 ? [] : built, callPrefix, slot);
    return typed.type === wanted ? typed : fail(wanted, prefix + guardText(typed.type, wanted), [typed]);
  }
}

/** The parts that an expression needs values for. */
function neededParts(expression: Expression): readonly Expression[] {
  if (expression.kind === 'binary') return [expression.left, expression.right];
  if (expression.kind === 'unary') return [expression.operand];
  if (expression.kind === 'lambda') return [expression.inner];
  return expression.kind === 'call' && expression.name !== 'isPresent' && functionLibrary.has(expression.name)
    ? expression.args
    : [];
}

function applySignature({ kernel, onSeconds }: Signature, args: readonly Typed[], prefix: string, slot: number): Typed {
  const [first] = args;
  if (onSeconds !== undefined && first?.op === 'column')
    return apply(onSeconds, [{ op: 'seconds', type: 'int', canFail: false, index: first.index }], prefix, slot);
  return apply(kernel, args, prefix, slot);
}

function signatureFor(signatures: readonly Signature[], types: readonly ExpressionType[]): Signature | undefined {
  return signatures.find(
    ({ args }) => args.length === types.length && args.every((type, index) => type === types[index]),
  );
}

function guardText(actual: ExpressionType, wanted: ValueType): string {
  return `TypeGuard: expression returned unexpected type ${typeName(actual)}, expected ${typeName(wanted)}`;
}

function unexpected(wanted: ValueType, actual: ExpressionType, prefix: string): Typed {
  return fail(wanted, prefix + guardText(actual, wanted));
}

function evaluatorName({ kind }: Expression): string {
  return `*stateful.Eval${kind === 'call' ? 'Function' : `${kind.charAt(0).toUpperCase()}${kind.slice(1)}`}Node`;
}

/**
 * The error message for unsupported operand types. It matches the one that Kapacitor 1.5.4 reports at evaluation time.
 */
function sidesRefused(
  { left, right, operator }: Expression & { kind: 'binary' },
  leftType: ExpressionType,
  rightType: ExpressionType,
): string {
  for (const [side, expression, type] of [
    ['left', left, leftType],
    ['right', right, rightType],
  ] as const) {
    if (type !== 'missing') continue;
    if (expression.kind === 'reference') return `${side} reference value "${expression.name}" is missing value`;
    return `expected ${side}Evaluator to be *EvalReferenceNode got ${evaluatorName(expression)}`;
  }
  return mismatch(leftType, operator, rightType);
}
