/** Which points a script's alerts depend on. Its filters are tested on a point of which only the tags are known. This module has no side effects. */
import { utc } from '../../base/time/time-zone.ts';
import { MatchOutcome } from '../../handlers/check/match-outcome.ts';
import { compileExpression } from '../../handlers/match.ts';
import type { PipelineNode } from '../graph/node.ts';
import type { Selection } from '../../health/routes/outline.ts';
import { readParameters } from '../graph/parameters.ts';
import { ScheduledQueryNode } from '../nodes/query/scheduled-query.ts';
import type { Dbrp } from '../task-types.ts';
import { FromNode } from '../nodes/from.ts';
import { WhereNode } from '../nodes/where.ts';
import type { Node } from '../../tick/syntax/node.ts';
import { formatExpression } from '../../tick/syntax/printer.ts';

/** `places` are the databases that the task reads. */
export function selectionOf(nodes: readonly PipelineNode[], places: readonly Dbrp[]): Selection {
  const sources = nodes.flatMap((node) => {
    if (node instanceof FromNode) return [[node.database, node.retentionPolicy, node.measurement]];
    return node instanceof ScheduledQueryNode ? [[node.query]] : [];
  });
  const grouping = readParameters(nodes.flatMap((node) => node.grouping())).hash;
  const conditions = nodes.flatMap(conditionsIn);

  return {
    input: JSON.stringify([places.map(({ db, rp }) => [db, rp]), sources, grouping]),
    filters: new Map(conditions.map((condition) => [conditionText(condition), (tags) => testTags(condition, tags)])),
    mayAlertOn: (tags) => nodes.some((node) => node.kind === 'alert' && mayReach(node, tags)),
  };
}

/** The conditions that a point must all meet to pass this node. */
function conditionsIn(node: PipelineNode): readonly Node[] {
  const expression = node instanceof FromNode || node instanceof WhereNode ? node.condition?.expression : undefined;
  return expression === undefined ? [] : splitAtAnd(expression);
}

function splitAtAnd(node: Node): readonly Node[] {
  return node.kind === 'binary' && node.operator === 'AND' ? [node.left, node.right].flatMap(splitAtAnd) : [node];
}

const conditionText = (expression: Node): string =>
  formatExpression({ kind: 'lambda', position: expression.position, expression });

/** Whether a point with these tags may get from a source to this node. */
function mayReach(node: PipelineNode, tags: Record<string, string>): boolean {
  if (conditionsIn(node).some((condition) => testTags(condition, tags) === false)) return false;
  return node.parents.length === 0 || node.parents.some((parent) => mayReach(parent, tags));
}

/** A condition that reads the time is never run, so the clock may stand still. */
const runtime = { nowMs: () => 0, wallNs: () => 0n, zone: utc, backEnd: 'closures' } as const;

/** Whether a point with these tags meets the condition. Undefined if that depends on more than the tags. */
function testTags(condition: Node, tags: Record<string, string>): boolean | undefined {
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
