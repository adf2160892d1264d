/** Splits an alert's conditions at AND and OR, and finds the value and the threshold in each part. */
import type { LambdaNode, Node } from '../../../../tick/syntax/node.ts';
import { formatExpression } from '../../../../tick/syntax/printer.ts';
import { partsOf } from '../../../graph/node-lambdas.ts';
import type { PipelineNode } from '../../../graph/node.ts';
import { ancestorsOf } from '../../../graph/walk.ts';
import { FromNode } from '../../from.ts';
import { StateNode } from '../../state-tracking.ts';
import { WhereNode } from '../../where.ts';
import type { AlertNode } from '../alert.ts';

/** In the order in which they tell what a rule is about. A `moving` threshold is itself read from the data. */
const kinds = ['threshold', 'moving', 'state', 'hold', 'clock'] as const;

const mirrored = { '<': '>', '<=': '>=', '>': '<', '>=': '<=' } as const;

export interface Term {
  readonly kind: (typeof kinds)[number];
  readonly level: 'crit' | 'warn' | 'info';
  /** The node on whose input the term is evaluated. */
  readonly node: PipelineNode;
  readonly test: Node;
  readonly value: Node;
  readonly threshold?: Node;
  /** As if the value stood on the left. */
  readonly operator?: keyof typeof mirrored;
  /** For a hold, the node that counts how long its state has lasted. */
  readonly state?: StateNode;
}

const mostTestedNames = 4;

export function toLambda(expression: Node): LambdaNode {
  return { kind: 'lambda', position: expression.position, expression };
}

export function expressionText(expression: Node): string {
  return formatExpression(toLambda(expression)).replace(/\s+/g, ' ');
}

/** The most telling term comes first. */
export function findTerms(alert: AlertNode): readonly Term[] {
  const terms = (['crit', 'warn', 'info'] as const).flatMap((level) => splitLevel(alert, level));

  // A value whose threshold differs between the levels is what the rule is about. The others are guards.
  const thresholds = new Map<string, Set<string | undefined>>();
  for (const { value, threshold } of terms) {
    const known = thresholds.get(expressionText(value)) ?? new Set();
    thresholds.set(expressionText(value), known.add(threshold && expressionText(threshold)));
  }

  const count = ({ value }: Term): number => thresholds.get(expressionText(value))?.size ?? 0;
  return terms.toSorted((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind) || count(b) - count(a));
}

/** The fields whose values the history keeps, the most telling first. */
export function testedNames(alert: AlertNode): readonly string[] {
  const names = findTerms(alert).flatMap(({ value, threshold }) => [...namesIn(value), ...namesIn(threshold)]);
  return [...new Set(names)].filter((name) => name !== 'time').slice(0, mostTestedNames);
}

/** The fields and tags that an expression reads. */
export function namesIn(node: Node | undefined): readonly string[] {
  return partsOf(node).flatMap((part) => (part.kind === 'reference' ? [part.name] : []));
}

function splitLevel(alert: AlertNode, level: Term['level']): readonly Term[] {
  const condition = alert[level];
  if (condition?.expression === undefined) return [];

  const own = split(condition, alert, level);
  if (own.length > 0) return own;

  // With crit(lambda: TRUE), the nearest filter decides.
  for (const node of ancestorsOf([alert])) {
    const isFilter = node instanceof WhereNode || node instanceof FromNode;
    if (isFilter && node.condition !== undefined) return split(node.condition, node, level);
  }
  return [];
}

function split(condition: Node, node: PipelineNode, level: Term['level']): readonly Term[] {
  const read = (lambda: Node, at: PipelineNode): Term[] =>
    leavesOf(lambda)
      .filter(varies)
      .map((test) => ({ level, node: at, test, ...classify(test, at) }));
  const own = read(condition, node);

  // A hold asks how long something has lasted, so that something is a term too.
  const held = own.flatMap(({ state }) => (state === undefined ? [] : read(state.condition, state)));
  const known = new Set(own.map(({ test }) => expressionText(test)));
  return [...own, ...held.filter(({ kind, test }) => kind !== 'hold' && !known.has(expressionText(test)))];
}

function leavesOf(part: Node | undefined): readonly Node[] {
  if (part === undefined) return [];
  if (part.kind === 'lambda') return leavesOf(part.expression);

  const isLogical = part.kind === 'binary' && (part.operator === 'AND' || part.operator === 'OR');
  return isLogical ? [...leavesOf(part.left), ...leavesOf(part.right)] : [part];
}

function classify(test: Node, node: PipelineNode): Omit<Term, 'level' | 'node' | 'test'> {
  const names = namesIn(test);
  if (names.length > 0 && names.every((name) => name === 'time')) return { kind: 'clock', value: test };
  if (test.kind !== 'binary') return { kind: 'state', value: test };

  const isOnLeft = varies(test.left);
  const [value, threshold] = isOnLeft ? [test.left, test.right] : [test.right, test.left];
  const state = findState(value, node);
  if (!isOrder(test.operator)) return state ? { kind: 'hold', value, threshold, state } : { kind: 'state', value };

  const operator = isOnLeft ? test.operator : mirrored[test.operator];
  if (state !== undefined) return { kind: 'hold', value, threshold, operator, state };
  return { kind: varies(threshold) ? 'moving' : 'threshold', value, threshold, operator };
}

function isOrder(operator: string): operator is keyof typeof mirrored {
  return Object.hasOwn(mirrored, operator);
}

function varies(expression: Node): boolean {
  return partsOf(expression).some(
    (part) => part.kind === 'reference' || (part.kind === 'call' && ['count', 'now'].includes(part.name)),
  );
}

function findState(value: Node, node: PipelineNode): StateNode | undefined {
  const states = [...ancestorsOf([node])].filter((above) => above instanceof StateNode);
  return states.find((state) => namesIn(value).includes(state.as));
}
