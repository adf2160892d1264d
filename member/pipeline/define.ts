/**
 * Turns a script into a definition. Evaluating the script creates nodes and links them into a graph. Then the whole
 * graph is checked. `definePipeline` is the entry point of this layer.
 */
import { err, ok, type Result } from '../base/errors/result.ts';
import { allow, sizeProblem } from '../base/cores/work.ts';
import { expectDataVar } from '../health/tasks/task-counters.ts';
import type { GlobalFunction, Scope, ScriptObject } from '../tick/evaluate/describe.ts';
import { evaluate, type Evaluation } from '../tick/evaluate/evaluate.ts';
import type { ScriptValue } from '../tick/evaluate/value.ts';
import type { Node, Position, Program, ScriptError, StatementNode } from '../tick/syntax/node.ts';
import { parseScript } from '../tick/syntax/parser.ts';
import type { DefineOptions, PipelineDefinition } from './definition.ts';
import type { Dbrp, DeadmanSettings, DefineError, TaskType } from './task-types.ts';
import type { Graph, PipelineNode } from './graph/node.ts';
import { wholeHash } from './graph/parameters.ts';
import { timeFunction } from './graph/time-dimension.ts';
import { graphText, walkOrder } from './graph/walk.ts';
import { numberAlerts } from './nodes/alert/alert.ts';
import { applyGoneVars } from './nodes/alert/definition/gone-vars.ts';
import { BatchNode } from './nodes/batch.ts';
import { addDeadman } from './nodes/deadman.ts';
import { measurementsOf } from './nodes/from.ts';
import { planQueries } from './nodes/query/planned-queries.ts';
import { ScheduledQueryNode } from './nodes/query/scheduled-query.ts';
import { StreamNode } from './nodes/stream.ts';
import { udfMethods } from './nodes/udf/udf.ts';
import { startRun } from './start.ts';
import { unalignedNodes } from './unaligned.ts';

// Registers the methods that create nodes, such as `|window()`.
import './registry.ts';

/** The work limit for parsing a script, evaluating its constants and building its graph (see `spend`). */
const scriptWork = 500_000_000;

/**
 * The maximum length of a chain of nodes. Each node calls the next one to pass points on, so every node adds to the
 * call stack. An alert node also calls the alerts core, which needs stack space too.
 */
const longestChain = 250;

export function definePipeline(script: string, options: DefineOptions = {}): Result<PipelineDefinition, DefineError> {
  return limited(() => define(script, options));
}

/**
 * Returns the object at the end of an unfinished script, which is what the next `|` or `.` would apply to. Used by
 * editors, so errors in earlier statements are tolerated.
 */
export function objectAtEnd(script: string): ScriptObject | undefined {
  const found = limited(() => {
    const parsed = parseScript(script);
    if (!parsed.ok) return err(scriptError(parsed.error));
    const last = parsed.value.statements.at(-1);
    const isBatch = last?.kind === 'identifier' && last.name === 'batch';
    const type = typeOf(parsed.value) ?? (isBatch ? 'batch' : 'stream');
    return build(parsed.value, type, { isTemplate: true }, true);
  });
  return found.ok ? found.value.evaluation.last : undefined;
}

function limited<T>(read: () => Result<T, DefineError>): Result<T, DefineError> {
  try {
    return allow(scriptWork, read);
  } catch (thrown) {
    const problem = sizeProblem(thrown);
    if (problem === undefined) throw thrown;
    return refuse(problem);
  }
}

function define(script: string, options: DefineOptions): Result<PipelineDefinition, DefineError> {
  const parsed = parseScript(script);
  if (!parsed.ok) return err(scriptError(parsed.error));
  const program = parsed.value;
  const type = typeOf(program);
  if (type === undefined) return err({ kind: 'type', message: 'invalid task type: invalid', line: 0, char: 0 });
  const built = build(program, type, options);
  if (!built.ok) return built;
  const { graph, evaluation } = built.value;
  const nodes = walkOrder(graph);
  const depth = depthOf(nodes);
  if (depth > longestChain) return refuse(`the script chains ${depth} nodes: at most ${longestChain} are allowed`);
  for (const node of nodes) {
    const problem = node.validate();
    if (problem !== undefined) return refuse(problem);
  }
  if (nodes.length <= 1 && options.isTemplate !== true) return refuse('task does nothing');
  const gone = applyGoneVars(nodes, type, evaluation);
  if (!gone.ok) return refuse(gone.error);
  numberAlerts(nodes);
  return ok(definitionOf(program, type, nodes, evaluation, () => wholeHash([script, options.vars ?? []])));
}

/** Returns the length of the longest chain of nodes. `nodes` must list parents before children. */
function depthOf(nodes: readonly PipelineNode[]): number {
  const depths = new Map<PipelineNode, number>();
  let longest = 0;
  for (const node of nodes) {
    const depth = 1 + node.parents.reduce((most, parent) => Math.max(most, depths.get(parent) ?? 0), 0);
    depths.set(node, depth);
    longest = Math.max(longest, depth);
  }
  return longest;
}

function definitionOf(
  program: Program,
  type: TaskType,
  nodes: readonly PipelineNode[],
  evaluation: Evaluation,
  editionOf: () => string,
): PipelineDefinition {
  return {
    type,
    dbrps: program.statements.flatMap((statement): Dbrp[] =>
      statement.kind === 'dbrp' ? [{ db: statement.database.name, rp: statement.retentionPolicy.name }] : [],
    ),
    declaredVars: evaluation.declared,
    expectedMs: expectedMsOf(evaluation),
    nodes,
    nodeNames: nodes.map((node) => node.name),
    places: placesOf(program, nodes, evaluation),
    measurements: measurementsOf(nodes),
    unaligned: unalignedNodes(nodes),
    planQueries: (options) =>
      planQueries(
        nodes.filter((node) => node instanceof ScheduledQueryNode),
        options,
      ),
    dot: (taskId) => graphText(taskId, nodes),
    start: (environment, options) => startRun(nodes, type, environment, { ...options, edition: editionOf() }),
  };
}

/** A var of another type is no error, because an older script may use the name for something else. */
function expectedMsOf({ varValue }: Evaluation): number | null {
  const found = varValue(expectDataVar);
  return found.ok && found.value.type === 'duration' ? Math.max(0, Number(found.value.value) / 1e6) : null;
}

/**
 * Finds each node's position in the script. For the source node, this is the first use of `stream` or `batch`. Nodes
 * added by `deadman` have no position of their own.
 */
function placesOf(
  program: Program,
  nodes: readonly PipelineNode[],
  { objects }: Evaluation,
): ReadonlyMap<string, Position> {
  const source = program.statements.flatMap((statement) => sourceWord(statement))[0]?.position;
  return new Map(
    nodes.flatMap((node, index) => {
      const position = objects.get(node) ?? (index === 0 ? source : undefined);
      return position === undefined ? [] : [[node.name, position] as const];
    }),
  );
}

function build(
  program: Program,
  type: TaskType,
  options: DefineOptions,
  skipsErrors = false,
): Result<{ graph: Graph; evaluation: Evaluation }, DefineError> {
  const graph: Graph = { sources: [], nextId: 0, deadman: options.deadman ?? defaultDeadman };
  const source = type === 'stream' ? new StreamNode(graph) : new BatchNode(graph);
  source.addAsSource();
  const scope: Scope = {
    values: new Map<string, ScriptValue>([[type, { type: 'object', value: source }]]),
    functions: globalFunctions,
    dynamicMethods: udfMethods(options.udfs ?? new Map()),
  };
  const evaluation = evaluate(program, scope, {
    vars: options.vars,
    now: options.wallNs,
    zone: options.zone?.offset,
    ignoreMissingVars: options.isTemplate ?? false,
    skipsErrors,
  });
  if (!evaluation.ok) return err(scriptError(evaluation.error));
  const { isGlobal, threshold, intervalNs } = graph.deadman;
  if (isGlobal) addDeadman(source, threshold, intervalNs);
  return ok({ graph, evaluation: evaluation.value });
}

/** An error that has no position in the script. */
function refuse(message: string): Result<never, DefineError> {
  return err({ kind: 'script', message, line: 0, char: 0 });
}

function scriptError({ message, line, char }: ScriptError): DefineError {
  return { kind: 'script', message, line, char };
}

const globalFunctions: ReadonlyMap<string, GlobalFunction> = new Map([['time', timeFunction]]);

const defaultDeadman: DeadmanSettings = {
  isGlobal: false,
  threshold: 0,
  intervalNs: 10_000_000_000n,
  id: "{{ .Group }}:NODE_NAME for task '{{ .TaskName }}'",
  message:
    '{{ .ID }} is {{ if eq .Level "OK" }}alive{{ else }}dead{{ end }}: {{ index .Fields "emitted" | printf "%0.3f" }} points/INTERVAL.',
};

/**
 * Infers the task type from the statements that begin with `stream` or `batch`. Undefined if the script uses neither or
 * both.
 */
function typeOf(program: Program): TaskType | undefined {
  const words = new Set(program.statements.flatMap((statement) => sourceWord(statement)).map(({ word }) => word));
  const [word] = words;
  return words.size === 1 ? word : undefined;
}

function sourceWord(statement: StatementNode): { readonly word: TaskType; readonly position: Position }[] {
  let node: Node | undefined;
  if (statement.kind === 'declaration') node = statement.value;
  else if (statement.kind === 'chain') node = statement.left;
  while (node?.kind === 'chain') node = node.left;
  if (node?.kind !== 'identifier' || (node.name !== 'stream' && node.name !== 'batch')) return [];
  return [{ word: node.name, position: node.position }];
}
