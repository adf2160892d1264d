/** Reads the settings of the rule's form from a parsed script. This module has no side effects. */
import { expectDataVar } from '../../../member/health/tasks/task-counters.ts';
import type { CallNode, Node, StatementNode } from '../../../member/tick/syntax/node.ts';
import { formatProgram } from '../../../member/tick/syntax/printer.ts';
import {
  calculations,
  comparisons,
  firingSide,
  followingLimits,
  isFromSums,
  nodeOf,
  type Calculation,
  type Limit,
  type Rule,
  type RuleLevel,
} from './rule.ts';

/**
 * Reads as many of a rule's settings from the script as it can. `ruleOf` then checks that the script contains nothing
 * else.
 */
export function readRule(statements: readonly StatementNode[], base: Rule): Rule {
  const calls = statements.flatMap(callsIn);
  const argsOf = (name: string): readonly Node[] | undefined => calls.findLast((call) => call.name === name)?.args;

  // These two read an argument of the script's last call with this name.
  const text = (name: string, otherwise: string): string => {
    const [arg] = argsOf(name) ?? [];
    return arg?.kind === 'string' ? arg.value : otherwise;
  };

  const duration = (name: string, otherwise: string, { argument } = { argument: 0 }): string => {
    const arg = argsOf(name)?.[argument];
    return arg?.kind === 'duration' ? arg.literal : otherwise;
  };

  const kind = readKind(calls);

  // Only a rule that tests each point has this. Any other one names its field in the node of its calculation.
  const pointField = kind === 'threshold' ? requiredField(calls) : undefined;

  // What the rule calculates. Undefined if the script has no calculation, as in a deadman.
  const take = pointField === undefined ? readCalculation(calls) : 'point';
  const canBeUnaligned = kind === 'threshold' && take !== 'ratio' && take !== 'point';
  const canBeCounter = take !== undefined && isFromSums(take);
  const hasCall = (name: string): boolean => argsOf(name) !== undefined;

  const rule: Rule = {
    ...base,
    kind,
    title: readTitle(statements),
    db: text('database', ''),
    rp: text('retentionPolicy', ''),
    measurement: text('measurement', ''),
    only: readFilter(calls),
    each: (argsOf('groupBy') ?? []).flatMap((arg) => (arg.kind === 'string' ? [arg.value] : [])),
    take: take ?? base.take,
    field: take === undefined ? base.field : text(nodeOf(take), pointField ?? ''),
    whole: take === 'ratio' ? (readDivisor(calls) ?? base.whole) : base.whole,
    isCounter: canBeCounter ? hasCall('difference') : base.isCounter,
    over: duration('period', base.over),
    every: duration('every', base.every),
    isAligned: canBeUnaligned ? hasCall('align') : base.isAligned,
    ago: duration('shift', base.ago),
    silence: duration('deadman', base.silence, { argument: 1 }),
    expectData: kind === 'deadman' ? base.expectData : declaredDuration(statements, expectDataVar),
    onlyChanges: hasCall('stateChangesOnly'),
    message: text('message', ''),
    topic: text('topic', ''),
  };

  if (kind === 'threshold') return readThresholds(statements, calls, rule);
  if (kind === 'relative') return { ...rule, ...readChange(statements, calls) };
  return rule;
}

/** The expression of the lambda that a call begins with. */
function conditionOf(call: CallNode | undefined): Node | undefined {
  const [lambda] = call?.args ?? [];
  return lambda?.kind === 'lambda' ? lambda.expression : undefined;
}

function readKind(calls: readonly CallNode[]): Rule['kind'] {
  if (calls.some(({ name }) => name === 'deadman')) return 'deadman';
  return calls.some(({ name }) => name === 'shift') ? 'relative' : 'threshold';
}

/** The field in `|where(lambda: isPresent("field"))`, with which a rule for each point begins. */
function requiredField(calls: readonly CallNode[]): string | undefined {
  const test = conditionOf(calls.findLast(({ name }) => name === 'where'));
  const [field] = test?.kind === 'call' && test.name === 'isPresent' ? test.args : [];
  return field?.kind === 'reference' ? field.name : undefined;
}

/** Only a ratio has two sums, and only a rate divides its sum by a number. */
function readCalculation(calls: readonly CallNode[]): Calculation | undefined {
  const named = (wanted: string): readonly CallNode[] => calls.filter(({ name }) => name === wanted);
  if (named('sum').length > 1) return 'ratio';
  if (named('eval').some(dividesByNumber)) return 'rate';

  const rank = named('percentile')[0]?.args[1];
  if (rank !== undefined) return calculations.find((name) => name === `p${readNumber(rank)}`);

  // Any other calculation has the name of its node.
  return calculations.find((name) => named(name).length > 0);
}

/** Matches `|eval(lambda: float("value") / 10.0)`. */
function dividesByNumber(call: CallNode): boolean {
  const result = call.args.length === 1 ? conditionOf(call) : undefined;
  return result?.kind === 'binary' && result.operator === '/' && readNumber(result.right) !== null;
}

/** A ratio's script sums its divisor first. */
function readDivisor(calls: readonly CallNode[]): string | undefined {
  const [field] = calls.find(({ name }) => name === 'sum')?.args ?? [];
  return field?.kind === 'string' ? field.value : undefined;
}

function callsIn(node: StatementNode): readonly CallNode[] {
  if (node.kind === 'declaration') return callsIn(node.value);
  if (node.kind === 'chain') return [...callsIn(node.left), ...callsIn(node.right)];
  return node.kind === 'call' ? [node] : [];
}

function readTitle([first]: readonly StatementNode[]): string {
  let node = first;
  while (node?.kind === 'chain') node = node.left;
  return node?.comment?.lines.join('\n') ?? '';
}

/** Reads the tag filter from the `from` node. It is the script's first `.where()` property. */
function readFilter(calls: readonly CallNode[]): Rule['only'] {
  const call = calls.find(({ name, callKind }) => name === 'where' && callKind === 'property');
  const condition = conditionOf(call);
  if (condition?.kind !== 'binary') return null;

  const { left, operator, right } = condition;
  if (left.kind !== 'reference' || right.kind !== 'string') return null;
  return { tag: left.name, value: right.value, ...(operator === '!=' && { isNot: true }) };
}

function declaredDuration(statements: readonly StatementNode[], name: string): string {
  for (const statement of statements)
    if (statement.kind === 'declaration' && statement.name.name === name && statement.value.kind === 'duration')
      return statement.value.literal;
  return '';
}

function declaredNumber(statements: readonly StatementNode[], name: string): number | null {
  for (const statement of statements)
    if (statement.kind === 'declaration' && statement.name.name === name) return readNumber(statement.value);
  return null;
}

function readNumber(node: Node): number | null {
  if (node.kind === 'unary' && node.operator === '-') {
    const value = readNumber(node.operand);
    return value === null ? null : -value;
  }
  return node.kind === 'float' || node.kind === 'int' ? Number(node.value) : null;
}

function readThresholds(statements: readonly StatementNode[], calls: readonly CallNode[], base: Rule): Rule {
  const rule = { ...base, limits: readLimits(statements, calls, base), hold: declaredDuration(statements, 'hold') };
  return firingSide(rule) === null ? rule : { ...rule, recovery: declaredNumber(statements, 'recovery') };
}

function readLimits(statements: readonly StatementNode[], calls: readonly CallNode[], base: Rule): Rule['limits'] {
  const limit = (level: RuleLevel): Limit => {
    const whole = conditionOf(calls.find(({ name }) => name === level));
    // A hold follows the comparison.
    const condition = whole?.kind === 'binary' && whole.operator === 'AND' ? whole.left : whole;
    const is = comparisons.find((comparison) => condition?.kind === 'binary' && condition.operator === comparison);
    return { is: is ?? base.limits[level].is, value: declaredNumber(statements, level) };
  };
  return followingLimits({ warn: limit('warn'), crit: limit('crit') });
}

/**
 * Reads the settings of a relative rule (one that compares a value with an earlier one) from its script. The expression
 * that computes the change has six forms (up, down or either; absolute or percent), which are told apart by searching
 * its text.
 */
function readChange(
  statements: readonly StatementNode[],
  calls: readonly CallNode[],
): Pick<Rule, 'changes' | 'direction' | 'isPercent'> {
  const [lambda] = calls.findLast(({ name, args }) => name === 'eval' && args.length === 1)?.args ?? [];
  const written = lambda === undefined ? '' : formatProgram({ statements: [lambda] });
  const isPercent = written.includes('100.0 *');
  const isEither = written.includes('abs(float("now.value")');
  const oneWay = written.includes('float("before.value") - float("now.value")') ? 'down' : 'up';

  return {
    changes: { warn: declaredNumber(statements, 'warn'), crit: declaredNumber(statements, 'crit') },
    direction: isEither ? 'either' : oneWay,
    isPercent,
  };
}
