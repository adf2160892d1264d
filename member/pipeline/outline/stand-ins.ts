/** Compiles a script without the programs of its user-defined functions, so that the rest of it is still checked. */
import type { Result } from '../../base/errors/result.ts';
import type { Node } from '../../tick/syntax/node.ts';
import { parseScript } from '../../tick/syntax/parser.ts';
import { definePipeline } from '../define.ts';
import type { DefineOptions, PipelineDefinition } from '../definition.ts';
import type { DefineError } from '../task-types.ts';
import type { UdfInfo } from '../nodes/udf/messages.ts';
import { UdfNode } from '../nodes/udf/udf.ts';

export interface Compiled {
  readonly defined: Result<PipelineDefinition, DefineError>;
  /** The functions that were unknown. Their options, and what they emit, have not been checked. */
  readonly standIns: readonly string[];
}

/** Whether a function emits points or batches is found by trying. Beyond this many functions, the rest emit the same. */
const mostTried = 4;

export function defineWithStandIns(script: string, options: DefineOptions = {}): Compiled {
  let defined = definePipeline(script, options);
  if (defined.ok) return { defined, standIns: [] };
  const { functions, properties } = namesIn(script);
  const standIns = functions.filter((name) => options.udfs?.has(name) !== true);
  if (standIns.length === 0) return { defined, standIns };
  const anyOption = new Map(properties.map((name) => [name, 'any'] as const));
  for (let choice = 0; choice < 2 ** Math.min(standIns.length, mostTried); choice++) {
    const udfs = new Map<string, UdfInfo>(options.udfs);
    for (const [index, name] of standIns.entries()) {
      const provides = (choice >> Math.min(index, mostTried - 1)) % 2 === 0 ? 'stream' : 'batch';
      udfs.set(name, { wants: provides, provides, options: anyOption });
    }

    const tried = defineWithGivenEdges(script, { ...options, udfs }, standIns);
    if (tried.ok && hasMatchingEdges(tried.value)) return { defined: tried, standIns };
    if (choice === 0 || (!defined.ok && (tried.ok || isLater(tried.error, defined.error)))) defined = tried;
  }
  return { defined, standIns };
}

/** Compiles so that each stand-in wants what the script gives it, whatever it emits. */
function defineWithGivenEdges(
  script: string,
  options: DefineOptions,
  standIns: readonly string[],
): Compiled['defined'] {
  const defined = definePipeline(script, options);
  if (!defined.ok || hasMatchingEdges(defined.value)) return defined;

  const udfs = new Map(options.udfs);
  for (const node of defined.value.nodes) {
    const info = node instanceof UdfNode && standIns.includes(node.kind) ? udfs.get(node.kind) : undefined;
    const given = node.parents[0]?.provides;
    if (info !== undefined && (given === 'stream' || given === 'batch')) udfs.set(node.kind, { ...info, wants: given });
  }
  return definePipeline(script, { ...options, udfs });
}

function hasMatchingEdges({ nodes }: PipelineDefinition): boolean {
  return nodes.every(({ parents, wants }) => parents.every(({ provides }) => provides === wants));
}

/** The try that has got furthest has the script's own error. One without a position comes after the whole script. */
function isLater(a: DefineError, b: DefineError): boolean {
  return ((a.line || Infinity) - (b.line || Infinity) || a.char - b.char) > 0;
}

/** A later statement can set a function's options through a var, so any property may be one. */
function namesIn(script: string): { readonly functions: readonly string[]; readonly properties: readonly string[] } {
  const [functions, properties] = [new Set<string>(), new Set<string>()];
  const parsed = parseScript(script);
  const left: Node[] = [];
  for (const statement of parsed.ok ? parsed.value.statements : [])
    if (statement.kind === 'declaration' || statement.kind === 'chain')
      left.push(statement.kind === 'chain' ? statement : statement.value);
  for (const node of left) {
    if (node.kind !== 'chain') continue;
    left.push(node.left);
    if (node.right.kind !== 'call') continue;
    left.push(...node.right.args);
    if (node.operator === '@') functions.add(node.right.name);
    // Every node has `quiet`.
    else if (node.operator === '.' && node.right.name !== 'quiet') properties.add(node.right.name);
  }
  return { functions: [...functions].sort(), properties: [...properties] };
}
