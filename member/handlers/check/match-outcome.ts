/** Works out, without any event, which alerts a `match` can select. */
import type { MatchContext, Matcher } from '../../alerts/model/event.ts';
import { levelRank } from '../../alerts/model/level.ts';
import type { Level } from '../../alerts/model/publication.ts';
import { isErrorOf } from '../../base/errors/error-words.ts';
import type { AlertSource } from '../../health/routes/outline.ts';
import { utc } from '../../base/time/time-zone.ts';
import type { Node } from '../../tick/syntax/node.ts';
import { parseLambda } from '../../tick/syntax/parser.ts';
import { compileExpression } from '../match.ts';

export const anyAlert: AlertSource = {
  from: 'any task',
  task: undefined,
  name: undefined,
  levels: ['OK', 'INFO', 'WARNING', 'CRITICAL'],
  tags: undefined,
  fields: undefined,
};

/** A part of the expression between `AND`, `OR` and `!`. */
export interface Condition {
  readonly references: readonly string[];
  readonly calls: readonly string[];
  readonly node: Node;
  readonly matcher: Matcher | undefined;
}

const runtime = { nowMs: () => 0, wallNs: () => 0n, zone: utc, backEnd: 'closures' } as const;
const exampleValues = ['1', 1.5, 1n, true] as const;
/** The result of these follows from what a source is known for. */
const knownCalls = new Set([
  'level',
  'changed',
  'taskName',
  'name',
  'isPresent',
  'strContains',
  'strHasPrefix',
  'strHasSuffix',
]);

export class MatchOutcome {
  readonly conditions: Condition[] = [];
  readonly #expression: Node | undefined;

  /** The text must be a valid `match`, or empty. */
  constructor(match: string) {
    const lambda = match.trim() === '' ? undefined : parseLambda(match);
    this.#expression = lambda?.ok === true ? lambda.value.expression : undefined;
    if (this.#expression !== undefined) this.#collect(this.#expression);
  }

  /** False only if no event of this source with this level is selected. */
  maySelect(source: AlertSource, level: Level): boolean {
    const expression = this.#expression;
    return (
      expression === undefined ||
      [true, false].some((changed) => this.#value(expression, source, level, changed) !== false)
    );
  }

  /** Whether it selects an open alert of this source only once that has lasted for a while. */
  needsDuration(source: AlertSource): boolean {
    const expression = this.#expression;
    if (expression === undefined) return false;
    const selectsAtStart = (level: Level): boolean =>
      [true, false].some((changed) => this.#value(expression, source, level, changed, true) !== false);
    const open = source.levels.filter((level) => level !== 'OK');
    return open.some((level) => this.maySelect(source, level)) && !open.some(selectsAtStart);
  }

  /** The error of a condition that fails for every event, whatever types its tags and fields have. */
  certainError(): string | undefined {
    for (const { references, calls, matcher } of this.conditions) {
      // Functions such as `int` fail for some values only, and several references may have different types.
      if (matcher === undefined || references.length > 1) continue;
      const results = exampleValues.map((value) =>
        matcher({
          ...contextOf(anyAlert, 'CRITICAL', true),
          fields: Object.fromEntries(references.map((name) => [name, value])),
        }),
      );
      const [first] = results;
      const isPlain = calls.every((name) => knownCalls.has(name) || name.endsWith('uration'));
      if (
        first?.ok === false &&
        results.every(({ ok }) => !ok) &&
        (isPlain || isErrorOf('ill-typed-lambda', first.error))
      )
        return first.error;
    }
    return undefined;
  }

  /** Undefined if it depends on the event. */
  valueOf(
    condition: Condition,
    source: AlertSource,
    level: Level,
    changed = true,
    isAtStart = false,
  ): boolean | undefined {
    const { references, calls, matcher } = condition;
    const isKnown = (call: string): boolean =>
      (knownCalls.has(call) || (isAtStart && call === 'alertDuration')) &&
      (call !== 'taskName' || source.task !== undefined) &&
      (call !== 'name' || source.name !== undefined);
    if (!calls.every(isKnown) || !references.every((name) => lacks(source, name))) return undefined;
    const result = matcher?.(contextOf(source, level, changed));
    return result?.ok === true ? result.value : undefined;
  }

  #collect(node: Node): void {
    const operands = logicalOperands(node);
    for (const operand of operands) this.#collect(operand);
    if (operands.length > 0) return;
    const parts = partsOf(node);
    const compiled = compileExpression(node, runtime);
    this.conditions.push({
      references: [...new Set(parts.flatMap((part) => (part.kind === 'reference' ? [part.name] : [])))],
      calls: parts.flatMap((part) => (part.kind === 'call' ? [part.name] : [])),
      node,
      matcher: compiled.ok ? compiled.value : undefined,
    });
  }

  #value(node: Node, source: AlertSource, level: Level, changed: boolean, isAtStart = false): boolean | undefined {
    const values = logicalOperands(node).map((operand) => this.#value(operand, source, level, changed, isAtStart));
    const condition = this.conditions.find((one) => one.node === node);
    if (condition !== undefined) return this.valueOf(condition, source, level, changed, isAtStart);
    if (node.kind !== 'binary') return values[0] === undefined ? undefined : !values[0];
    const deciding = node.operator === 'OR';
    return values.includes(deciding) ? deciding : values.includes(undefined) ? undefined : !deciding;
  }
}

/** True if the source's alerts are known to have no such tag or field. */
export function lacks({ tags, fields }: AlertSource, name: string): boolean {
  return tags?.includes(name) === false && fields?.includes(name) === false;
}

function contextOf({ task = '', name = '' }: AlertSource, level: Level, changed: boolean): MatchContext {
  return { level: levelRank(level), changed, name, taskName: task, durationNs: 0n, tags: {}, fields: {} };
}

function logicalOperands(node: Node): readonly Node[] {
  if (node.kind === 'unary') return node.operator === '!' ? [node.operand] : [];
  return node.kind === 'binary' && (node.operator === 'AND' || node.operator === 'OR') ? [node.left, node.right] : [];
}

function partsOf(node: Node): readonly Node[] {
  const inner =
    node.kind === 'binary'
      ? [node.left, node.right]
      : node.kind === 'unary'
        ? [node.operand]
        : node.kind === 'call'
          ? node.args
          : [];
  return [node, ...inner.flatMap(partsOf)];
}
