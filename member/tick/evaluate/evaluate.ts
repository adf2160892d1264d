/**
 * TICKscript, the language for tasks. `syntax/parser.ts` parses a script, `syntax/printer.ts` formats it, `evaluate`
 * runs it with the pipeline's objects, and `lambda/program.ts` evaluates its expressions. The parser never throws, and
 * errors give the line and character. Formatted scripts, messages and results are the same as in Kapacitor 1.5.4.
 * Integers are 64-bit and wrap around. Regular expressions follow RE2. If a lambda fails for a row, only that row gets
 * an error. The language knows nothing about nodes (they describe themselves through `describe.ts`), clocks or time
 * zones, and it sees points only as columns (`lambda/column.ts`).
 */
import { ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import type { ZoneOffset } from '../lambda/compiled.ts';
import { evaluateConstant, type Constant } from '../lambda/constant.ts';
import type {
  CallNode,
  ChainNode,
  DeclarationNode,
  IdentifierNode,
  Node,
  Position,
  Program,
  ScriptError,
  StatementNode,
  TypeDeclarationNode,
  UnaryNode,
} from '../syntax/node.ts';
import { attempt, orRefuse, Refusal, refusalAt } from '../syntax/refusal.ts';
import { goQuote } from '../../base/go/go-quote.ts';
import { makeCall, objectOf } from './call.ts';
import type { Scope, ScriptObject } from './describe.ts';
import { findProperty } from './describe-lookup.ts';
import { resolveIdentifiers } from './resolve.ts';
import { RunningScope } from './scope.ts';
import { goTextOf, goTypeOf } from './value.ts';
import type { ScriptValue } from './value.ts';
import { varTypeName, varTypeOf, varTypes, zeroValue } from './vars.ts';
import type { Var, VarType } from './vars.ts';

export interface EvaluateOptions {
  /** Values for the script's variables, by name. Names that the script does not declare are ignored. */
  readonly vars?: ReadonlyMap<string, Var> | undefined;
  /**
   * If true, a required variable without a value gets its type's zero value (such as 0 or '') instead of causing an
   * error. Used for task templates, whose variables have no values yet.
   */
  readonly ignoreMissingVars?: boolean;
  /** The wall clock in nanoseconds since 1970, for `now()` in an expression. */
  readonly now?: bigint | undefined;
  /** The time zone for functions such as `hour(now())`. Default: UTC. */
  readonly zone?: ZoneOffset | undefined;
  /** If true, evaluation continues after a statement fails. Used by editors. */
  readonly skipsErrors?: boolean;
}

export interface Evaluation {
  /** The variables that the script declares, with their defaults (undefined if required) and descriptions. */
  readonly declared: ReadonlyMap<string, Var>;
  /**
   * The objects that the script's calls returned, such as nodes. Each maps to the position of the first call that
   * returned it.
   */
  readonly objects: ReadonlyMap<ScriptObject, Position>;
  /** The value that a variable has got, from the script or from the caller. */
  readonly varValue: (name: string) => Result<ScriptValue, string>;
  /** The value of the last statement, if it is an object. */
  readonly last: ScriptObject | undefined;
}

/**
 * Runs a program statement by statement. The statements change the objects in `scope`. After an error these objects
 * are incomplete and must be discarded. Error messages match those of Kapacitor 1.5.4, without the prefix "invalid
 * TICKscript: ".
 */
export function evaluate(
  program: Program,
  scope: Scope,
  options: EvaluateOptions = {},
): Result<Evaluation, ScriptError> {
  const evaluator = new Evaluator(scope, options);
  for (const statement of program.statements) {
    const done = attempt(() => evaluator.statement(statement));
    if (!done.ok && options.skipsErrors !== true) return done;
  }
  const { declared, objects, last } = evaluator;
  return ok({ declared, objects, last, varValue: (name) => evaluator.scope.get(name) });
}

/** Part of a statement: a value, or something that resolves to a value when it is used. */
type Operand =
  | { readonly kind: 'value'; readonly value: ScriptValue }
  | { readonly kind: 'name'; readonly node: IdentifierNode }
  | { readonly kind: 'call'; readonly node: CallNode; readonly args: readonly ScriptValue[] };

class Evaluator {
  readonly declared = new Map<string, Var>();
  readonly objects = new Map<ScriptObject, Position>();
  last: ScriptObject | undefined;
  readonly scope: RunningScope;
  private readonly options: EvaluateOptions;

  constructor(scope: Scope, options: EvaluateOptions) {
    this.scope = new RunningScope(scope);
    this.options = options;
  }

  statement(statement: StatementNode): void {
    this.last = undefined;
    if (statement.kind === 'declaration') this.declare(statement);
    else if (statement.kind === 'type-declaration') this.declareType(statement);
    else if (statement.kind === 'identifier') {
      // A name on its own does nothing, so an undefined name is not an error here.
      const value = this.scope.get(statement.name);
      if (value.ok) this.keepLast(value.value);
    } else if (statement.kind === 'call') this.argument(statement);
    else if (statement.kind !== 'comment' && statement.kind !== 'dbrp') this.keepLast(this.value(statement));
  }

  private declare({ name, value, comment, position }: DeclarationNode): void {
    const operand = this.operand(value);
    const variable = name.name;
    if (this.scope.has(variable)) throw new Refusal(`attempted to redefine ${variable}, vars are immutable`, position);
    const found = this.valueOf(operand);
    const type = varTypeOf(found);
    if (type !== undefined)
      this.declared.set(variable, { type, value: found, description: comment?.lines.join('\n') ?? '' });
    this.scope.set(variable, this.given(variable, type, position) ?? found);
    this.keepLast(found);
  }

  private keepLast(value: ScriptValue): void {
    this.last = value.type === 'object' ? value.value : undefined;
  }

  private declareType({ name, type, comment, position }: TypeDeclarationNode): void {
    const variable = name.name;
    const declared = varTypes.find((known) => known === type.name);
    if (declared === undefined) throw new Refusal(`invalid var type ${goQuote(type.name)}`, position);
    this.declared.set(variable, { type: declared, value: undefined, description: comment?.lines.join('\n') ?? '' });
    const given = this.given(variable, declared, position);
    if (given === undefined && this.options.ignoreMissingVars !== true)
      throw new Refusal(`missing value for var ${goQuote(variable)}.`, position);
    this.scope.set(variable, given ?? zeroValue(declared, position));
  }

  /** The value that the caller has supplied for a variable, if any. It must have the variable's type. */
  private given(name: string, type: VarType | undefined, position: Position): ScriptValue | undefined {
    const given = this.options.vars?.get(name);
    if (given === undefined || given.type === type) return given?.value;
    const expected = type === undefined ? 'invalid type' : varTypeName(type);
    throw new Refusal(`invalid type supplied for ${name}, got ${varTypeName(given.type)} exp ${expected}`, position);
  }

  private operand(node: Node): Operand {
    if (node.kind === 'identifier') return { kind: 'name', node };
    if (node.kind === 'call') return { kind: 'call', node, args: node.args.map((arg) => this.argument(arg)) };
    return { kind: 'value', value: this.value(node) };
  }

  private value(node: Exclude<Node, IdentifierNode | CallNode>): ScriptValue {
    switch (node.kind) {
      case 'bool':
        return { type: 'bool', value: node.value };
      case 'int':
      case 'duration':
        return { type: node.kind, value: node.value };
      case 'float':
        return { type: 'float', value: node.value };
      case 'string':
        return { type: 'string', value: node.value };
      case 'regex':
        return { type: 'regex', value: node.pattern };
      case 'star':
        return { type: 'star' };
      case 'reference':
        return { type: 'reference', value: node };
      case 'lambda': {
        const expression = node.expression && resolveIdentifiers(node.expression, this.scope, node.position);
        return { type: 'lambda', value: { ...node, expression } };
      }
      case 'list':
        return { type: 'list', value: node.items.map((item) => this.argument(item)) };
      case 'unary':
        return this.unary(node);
      case 'binary': {
        const resolved = resolveIdentifiers(node, this.scope, node.position);
        const { now = 0n, zone = (): number => 0 } = this.options;
        return fromConstant(orRefuse(evaluateConstant(resolved, now, zone), node.position));
      }
      case 'chain':
        return this.chain(node);
    }
  }

  /** Evaluates an argument or a list item. A name is replaced with its value, and a call is executed. */
  private argument(node: Node): ScriptValue {
    const operand = this.operand(node);
    return operand.kind === 'call'
      ? makeCall(operand.node, undefined, operand.args, this.scope)
      : this.valueOf(operand);
  }

  /** Returns an operand's value. A call is not executed, but returned as a value of type `function`. */
  private valueOf(operand: Operand): ScriptValue {
    if (operand.kind === 'value') return operand.value;
    if (operand.kind === 'call') return { type: 'function', value: operand.node };
    return orRefuse(this.scope.get(operand.node.name), operand.node.position);
  }

  private unary({ operator, operand, position }: UnaryNode): ScriptValue {
    const value = this.valueOf(this.operand(operand));
    if (operator === '!' && value.type === 'bool') return { type: 'bool', value: !value.value };
    if (operator === '-' && value.type === 'float') return { type: 'float', value: -value.value };
    if (operator === '-' && (value.type === 'int' || value.type === 'duration'))
      return { type: value.type, value: BigInt.asIntN(64, -value.value) };
    throw refusalAt(`invalid arugument to '${operator}' ${goTextOf(value)}`, position);
  }

  private chain(start: ChainNode): ScriptValue {
    // `a|b()|c()` is parsed as `(a|b())|c()`, so walking down the tree finds the last call first. Collect the calls,
    // then run them in reverse.
    const links: ChainNode[] = [];
    let first: Node = start;
    while (first.kind === 'chain') {
      links.push(first);
      first = first.left;
    }
    let current = this.operand(first);
    for (const link of links.reverse()) current = { kind: 'value', value: this.link(link, current) };
    return this.valueOf(current);
  }

  private link({ right, position }: ChainNode, target: Operand): ScriptValue {
    const operand = this.operand(right);
    // In `x.f(args)`, look up `x` only after evaluating the arguments, because errors in the arguments must be reported
    // first.
    const left = this.valueOf(target);
    if (operand.kind === 'call') {
      const called = makeCall(operand.node, left, operand.args, this.scope);
      if (called.type === 'object' && !this.objects.has(called.value))
        this.objects.set(called.value, operand.node.position);
      return called;
    }
    if (operand.kind === 'value')
      throw refusalAt(`invalid right operand of type ${goTypeOf(operand.value)} to '.' operator`, position);
    const object = objectOf(left, position);
    const { name } = operand.node;
    const property = findProperty(object, name);
    // A script can read only properties that store a value (kind `field`). Those implemented as methods are write-only.
    if (property?.kind !== 'field') throw refusalAt(`object ${goTypeOf(left)} has no property ${name}`, position);
    return property.get(object);
  }
}

function fromConstant({ type, value }: Constant): ScriptValue {
  if (typeof value === 'string') return { type: 'string', value };
  if (typeof value === 'boolean') return { type: 'bool', value };
  if (type === 'int' || type === 'duration') return { type, value: BigInt(value) };
  return { type: 'float', value: Number(value) };
}
