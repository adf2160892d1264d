/**
 * Implements a topic handler's `match` expression, a lambda that is evaluated for each event. Levels can be written as
 * words or numbers (`level() >= WARNING`). References such as `"host"` read the event's tags, or else
 * its fields. The functions `level()`, `changed()`, `name()`, `taskName()` and `alertDuration()` return
 * properties of the event.
 */
import type { MatchContext, Matcher } from '../alerts/model/event.ts';
import { levels } from '../alerts/model/publication.ts';
import { ownOf } from '../base/values/own-members.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { allow, sizeProblem } from '../base/cores/work.ts';
import type { Cell, Column, ValueType } from '../tick/lambda/column.ts';
import type { LambdaOptions, LambdaRun } from '../tick/lambda/compiled.ts';
import { LambdaProgram } from '../tick/lambda/program.ts';
import { parseLambda } from '../tick/syntax/parser.ts';
import type { Node } from '../tick/syntax/node.ts';
import type { TimeZone } from '../base/time/time-zone.ts';
import { intFromBig } from '../tick/lambda/int64.ts';

/**
 * The functions that a `match` expression can call, such as `level()`. Each entry holds the result type and a getter
 * that reads the value from the event.
 */
export const rowFunctions: Readonly<Record<string, readonly [type: ValueType, read: (context: MatchContext) => Cell]>> =
  {
    level: ['int', (context) => context.level],
    changed: ['bool', (context) => context.changed],
    name: ['string', (context) => context.name],
    taskName: ['string', (context) => context.taskName],
    alertDuration: ['duration', (context) => intFromBig(context.durationNs)],
    // The name in Kapacitor 1.5.4.
    duration: ['duration', (context) => intFromBig(context.durationNs)],
  };

/** The work budgets for parsing an expression and for evaluating it once (see `spend` in base/work.ts). */
const compileWork = 50_000_000;
const matchWork = 5_000_000;
/**
 * How long an expression is suspended after it exceeds its work limit. During that time it fails immediately, without
 * being evaluated. Otherwise one request could trigger thousands of events that each use up the limit again.
 */
const pauseMs = 100;

export interface MatchRuntime {
  readonly nowMs: () => number;
  readonly wallNs: () => bigint;
  readonly zone: TimeZone;
  /**
   * How the expression is compiled. `closures` is slower than generated JavaScript, but works where code generation is
   * forbidden, such as in a web page.
   */
  readonly backEnd?: LambdaOptions['backEnd'];
}

/**
 * Neither this function nor the matcher it returns ever throws. The alerts core calls them, and an exception there
 * would affect every task.
 */
export function compileMatch(text: string, runtime: MatchRuntime): Result<Matcher, string> {
  let pause: { readonly untilMs: number; readonly error: string } | undefined;
  try {
    const compiled = allow(compileWork, () => compile(text, runtime));
    if (!compiled.ok) return compiled;
    return ok((context) => {
      if (pause !== undefined && runtime.nowMs() < pause.untilMs) return err(pause.error);
      try {
        return allow(matchWork, () => compiled.value(context));
      } catch (thrown) {
        const error = problemOf(thrown);
        pause = { untilMs: runtime.nowMs() + pauseMs, error };
        return err(error);
      }
    });
  } catch (thrown) {
    return err(problemOf(thrown));
  }
}

function problemOf(thrown: unknown): string {
  return `match expression: ${sizeProblem(thrown) ?? String(thrown)}`;
}

function compile(text: string, runtime: MatchRuntime): Result<Matcher, string> {
  const lambda = parseLambda(text);
  if (!lambda.ok) return err(`invalid match expression: ${lambda.error.message}`);
  if (lambda.value.expression === undefined) return err('invalid match expression: it is empty');
  return compileExpression(lambda.value.expression, runtime);
}

/** For a whole `match` or a part of one. Unlike `compileMatch`, it has no limit on its work. */
export function compileExpression(expression: Node, runtime: MatchRuntime): Result<Matcher, string> {
  const program = LambdaProgram.compile(withLevels(expression), {
    rowFunctions: new Set(Object.keys(rowFunctions)),
    zone: runtime.zone.offset,
    backEnd: runtime.backEnd,
  });
  if (!program.ok) return err(`invalid match expression: ${program.error}`);
  return ok(matcherOf(program.value, runtime));
}

function matcherOf(program: LambdaProgram, runtime: MatchRuntime): Matcher {
  let problem: ReturnType<Matcher> | undefined;
  const run: LambdaRun = {
    now: 0,
    groups: undefined,
    states: program.createStates(),
    onError: (_row, message, missing) => {
      problem = { ...err(message), missing };
    },
  };
  return (context) => {
    problem = undefined;
    if (program.needsClock) run.now = runtime.wallNs();
    const columns = program.references.map((reference) => columnOf(reference, context));
    const matches = program.forColumns(columns).test(columns, 0, run);
    return problem ?? ok(matches);
  };
}

function columnOf(reference: string, context: MatchContext): Column {
  const name = reference.endsWith('()') ? reference.slice(0, -2) : '';
  const own = Object.hasOwn(rowFunctions, name) ? rowFunctions[name] : undefined;
  if (own !== undefined) return { type: own[0], values: [own[1](context)] };
  const value = ownOf(context.tags, reference) ?? ownOf(context.fields, reference) ?? null;
  if (value === null) return { type: 'missing', values: [''] };
  if (typeof value === 'bigint') return { type: 'int', values: [intFromBig(value)] };
  return {
    type: typeof value === 'number' ? 'float' : typeof value === 'boolean' ? 'bool' : 'string',
    values: [value],
  };
}

/** Replaces the words OK, INFO, WARNING and CRITICAL with the numbers that `level()` returns. */
function withLevels(node: Node): Node {
  switch (node.kind) {
    case 'identifier': {
      const level = levels.findIndex((word) => word === node.name);
      return level < 0 ? node : { kind: 'int', position: node.position, value: BigInt(level), base: 10 };
    }
    case 'unary':
      return { ...node, operand: withLevels(node.operand) };
    case 'binary':
      return { ...node, left: withLevels(node.left), right: withLevels(node.right) };
    case 'call':
      return { ...node, args: node.args.map(withLevels) };
    default:
      return node;
  }
}
