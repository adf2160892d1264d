/** Finds what a release of the original Kapacitor would refuse, or do differently from our members (differences.md). */
import { parseSelect } from '../../influx/influxql/parse.ts';
import { isSubquery, type SelectStatement } from '../../influx/influxql/tree.ts';
import type { CallNode, Node, Program } from '../../tick/syntax/node.ts';
import { lambdasOf, partsOf } from '../graph/node-lambdas.ts';
import type { PipelineNode } from '../graph/node.ts';
import { AlertNode } from '../nodes/alert/alert.ts';
import { BarrierNode } from '../nodes/barrier.ts';
import { HttpPostNode } from '../nodes/http-post.ts';
import { QueryNode } from '../nodes/query/query.ts';
import { SideloadNode } from '../nodes/sideload/sideload.ts';
import { refused, warning, type Checked, type Finding, type Original, type Span } from './finding.ts';
import { alertDifferences } from './handler-differences.ts';
import { refusalIn15 } from './influxql-1.5.ts';
import type { ScriptText } from './script-text.ts';
import { ancestorsOf } from '../graph/walk.ts';

/** Nodes, properties and functions that came after 1.5.4, in lower case. */
const laterCalls: Readonly<Record<CallNode['callKind'], readonly string[]>> = {
  chain: ['trickle', 'queryflux'],
  property: [
    'teams',
    'discord',
    'bigpanda',
    'servicenow',
    'zenoss',
    'deleteall',
    'totemplates',
    'correlated',
    'attribute',
    'recoveryaction',
    'disablepartitionbyid',
    'partitionhashalgorithm',
  ],
  global: ['rand'],
  dynamic: [],
};

/** The calls that Kapacitor 1.8 has and 1.5.4 lacks. */
export function laterCallsIn({ statements }: Program, text: ScriptText): readonly (Span & { readonly name: string })[] {
  return statements
    .flatMap((statement) => partsOf(statement))
    .flatMap((part) => {
      if (part.kind !== 'call' || !laterCalls[part.callKind].includes(part.name.toLowerCase())) return [];
      const token = text.tokenAt(part.position);
      return token === undefined ? [] : [{ from: token.from, to: token.to, name: part.name }];
    });
}

export function* originalDifferences(checked: Checked, original: Original): Generator<Finding> {
  for (const node of checked.definition.nodes) {
    const span = checked.spanOf(node);
    if (node.kind === 'shift' && node.parents[0]?.kind === 'shift')
      yield refused(original, span, 'a shift directly after a shift. Add up the two durations');
    const refusal = node instanceof QueryNode ? queryRefusal(node.query, original) : undefined;
    if (refusal !== undefined) yield refused(original, span, refusal);
    if (node instanceof SideloadNode && original === '1.5' && !/^file:/i.test(node.source))
      yield refused(original, span, 'every source but a file:// URL');
    if (node instanceof AlertNode) yield* alertDifferences(node, checked, original);
    const differences = [...inEveryRelease(node), ...(original === '1.5' ? in15(node) : in18(node, checked))];
    for (const difference of differences) yield warning('original', span, `In Kapacitor ${original}, ${difference}.`);
  }
}

function queryRefusal(query: string, original: Original): string | undefined {
  const select = parseSelect(query);
  if (!select.ok) return undefined;
  if (select.value.sources.some(isSubquery)) return 'subqueries';
  if (original !== '1.5') return undefined;
  const reason = refusalIn15(query, select.value);
  if (reason !== undefined) return `this query: ${reason}`;
  return isNestedWithoutInterval(select.value)
    ? 'nested functions unless the query itself has GROUP BY time(…). Add that to its text'
    : undefined;
}

function isNestedWithoutInterval({ dimensions, fields }: SelectStatement): boolean {
  if (dimensions.some(({ kind }) => kind === 'call')) return false;
  return fields.some(
    ({ expression: outer }) =>
      outer.kind === 'call' && outer.args.some((arg) => arg.kind === 'call' && arg.name !== 'distinct'),
  );
}

function* inEveryRelease(node: PipelineNode): Generator<string> {
  if (!(node instanceof QueryNode)) return;
  const select = parseSelect(node.query);
  const condition = select.ok ? select.value.condition : undefined;
  if (condition?.kind === 'binary' && condition.operator === 'OR')
    yield 'the time range applies only to the last part of this OR. Put the condition in parentheses';
  const [precise] = /(?<![\w."])\d*\.\d{3}\d*[1-9]/.exec(node.query.replace(/'[^']*'|"[^"]*"/g, '')) ?? [];
  if (precise !== undefined) yield `the number ${precise} in this query is rounded to three decimals`;
  if (/\*\/(60|0\d)\b|\b[01]-7\b|-sun\b/i.test(node.cron))
    yield `the schedule '${node.cron}' hangs or picks wrong times`;
}

function* in15(node: PipelineNode): Generator<string> {
  const barriers = [...ancestorsOf([node])].filter((ancestor) => ancestor instanceof BarrierNode);
  if ((node.kind === 'join' || node.kind === 'union') && barriers.some(({ isDeleting }) => isDeleting))
    yield `a deleted group stays in the nodes after this ${node.kind}`;
  if (node.kind === 'flatten' && barriers.length > 0) yield 'flatten keeps its point waiting at a barrier';
  if (node instanceof HttpPostNode && node.urls.some((url) => url.includes('{{')))
    yield 'this URL is not a template, so its braces are sent as they are';
  if (lambdasOf(node).some((lambda) => partsOf(lambda).some(isDurationInNs)))
    yield 'duration() does not know the unit ns, so every point is lost';
  if (node instanceof BarrierNode && !node.isDeleting && isCountedAfter(node))
    yield 'this barrier resets the counts of the stats or deadman after it, so alerts are lost';
  if (node.kind.endsWith('_autoscale') && 'currentField' in node && node.currentField !== '')
    yield 'the replicas expression cannot read currentField';
}

function isDurationInNs(part: Node): boolean {
  const text = part.kind === 'call' && part.name === 'duration' ? part.args[0] : undefined;
  return text?.kind === 'string' && text.value.includes('ns');
}

function isCountedAfter(barrier: PipelineNode): boolean {
  return barrier.graph.sources.some(
    (stats) =>
      'of' in stats &&
      [barrier, ...ancestorsOf([barrier], ({ children }) => children)].some((node) => node === stats.of),
  );
}

function* in18(node: PipelineNode, { text, spanOf }: Checked): Generator<string> {
  if ((node.kind === 'top' || node.kind === 'bottom') && text.argumentEnds(spanOf(node)).length > 2)
    yield `${node.kind} may return several points with the same tag. Here it returns one for each`;
}
