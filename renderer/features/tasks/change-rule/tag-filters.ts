/** Tests a script's filters on a point of which only the tags are known. This module has no side effects. */
import { utc } from '../../../../member/base/time/time-zone.ts';
import { MatchOutcome } from '../../../../member/handlers/check/match-outcome.ts';
import { compileExpression } from '../../../../member/handlers/match.ts';
import type { PipelineNode } from '../../../../member/pipeline/graph/node.ts';
import { FromNode } from '../../../../member/pipeline/nodes/from.ts';
import { WhereNode } from '../../../../member/pipeline/nodes/where.ts';
import type { Node } from '../../../../member/tick/syntax/node.ts';
import { formatExpression } from '../../../../member/tick/syntax/printer.ts';

/** The conditions that a point must all meet to pass this node. */
export function conditionsIn(node: PipelineNode): readonly Node[] {
  const expression = node instanceof FromNode || node instanceof WhereNode ? node.condition?.expression : undefined;
  return expression === undefined ? [] : splitAtAnd(expression);
}

function splitAtAnd(node: Node): readonly Node[] {
  return node.kind === 'binary' && node.operator === 'AND' ? [node.left, node.right].flatMap(splitAtAnd) : [node];
}

export const conditionText = (expression: Node): string =>
  formatExpression({ kind: 'lambda', position: expression.position, expression });

/** Whether a point with these tags may get from a source to this node. */
export function mayReach(node: PipelineNode, tags: Record<string, string>): boolean {
  if (conditionsIn(node).some((condition) => testTags(condition, tags) === false)) return false;
  return node.parents.length === 0 || node.parents.some((parent) => mayReach(parent, tags));
}

/** A condition that reads the time is never run, so the clock may stand still. */
const runtime = { nowMs: () => 0, wallNs: () => 0n, zone: utc, backEnd: 'closures' } as const;

/** Whether a point with these tags meets the condition. Undefined if that depends on more than the tags. */
export function testTags(condition: Node, tags: Record<string, string>): boolean | undefined {
  const isKnownTag = (name: string): boolean => Object.hasOwn(tags, name);

  // Functions such as `strContains` depend only on their arguments. Others may depend on the time or on earlier points.
  const isStringFunction = (name: string): boolean => name.startsWith('str');

  const parts = new MatchOutcome(conditionText(condition)).conditions;
  const isDecided = parts.every(
    ({ references, calls }) => references.every(isKnownTag) && calls.every(isStringFunction),
  );

  // The condition is run like a handler's match, on an event that has nothing but the tags.
  const matcher = compileExpression(condition, runtime);
  if (!isDecided || !matcher.ok) return undefined;

  const result = matcher.value({ level: 0, changed: false, name: '', taskName: '', durationNs: 0n, tags, fields: {} });
  return result.ok ? result.value : undefined;
}
