/** Reads what a script has set on a node, so that the nodes of two versions of the script can be compared. */
import { textHash } from '../../base/values/murmur3.ts';
import { isObject } from '../../base/values/shape.ts';
import { spend } from '../../base/cores/work.ts';
import { statefulFunctions } from '../../tick/lambda/program.ts';
import type { Dbrp } from '../task-types.ts';
import type { PipelineNode } from './node.ts';

export interface Parameters {
  /** Equal for two nodes with the same kind and parameters, however they are formatted. It is stored. */
  readonly hash: string;
  /** The fields and tags that the node's lambdas read. */
  readonly references: ReadonlySet<string>;
  /** Whether a lambda calls a function such as `sigma()`. */
  readonly isStateful: boolean;
}

/** The properties of syntax nodes that only say how the script is written. */
const spelling = new Set(['position', 'comment', 'hasParens', 'isMultiLine', 'isTripleQuoted', 'literal', 'base']);
const valueWork = 200;

export function readParameters(values: unknown): Parameters {
  const references = new Set<string>();
  let isStateful = false;
  const text = JSON.stringify(values, (key, value: unknown) => {
    spend(valueWork);
    if (spelling.has(key)) return undefined;
    if (typeof value === 'bigint') return String(value);
    if (!isObject(value)) return value;
    // Instances of classes are other nodes or compiled code.
    if (Object.getPrototypeOf(value) !== Object.prototype) return undefined;
    const { kind, name } = value;
    if (kind === 'reference' && typeof name === 'string') references.add(name);
    isStateful ||= kind === 'call' && statefulFunctions.some((one) => one === name);
    return value;
  });
  return { hash: textHash(text ?? ''), references, isStateful };
}

/** Unlike `Parameters.hash`, it covers maps and sets too. It is never stored, but members whose hashes differ give each other no copies. */
export function wholeHash(values: unknown): string {
  const text = JSON.stringify(values, (key, value: unknown) => {
    if (spelling.has(key)) return undefined;
    if (typeof value === 'bigint') return `${value}n`;
    if (value instanceof Map || value instanceof Set) return [...value];
    return !isObject(value) || Object.getPrototypeOf(value) === Object.prototype ? value : undefined;
  });
  return textHash(text);
}

/** Returns a function whose result is equal for two nodes that hold the same state. An alert's texts and handlers don't count. */
export function stateHashes(dbrps: readonly Dbrp[]): (node: PipelineNode) => string {
  const hashUpstream = upstreamHashes(dbrps);
  return (node) =>
    node.remembers === 'level' ? wholeHash([node.parameters(), node.feeders.map(hashUpstream)]) : hashUpstream(node);
}

/** Returns a function whose result is equal for two nodes that make the same output from the same databases. */
export function upstreamHashes(dbrps: readonly Dbrp[]): (node: PipelineNode) => string {
  const sources = dbrps.map(({ db, rp }) => JSON.stringify([db, rp])).sort();
  const known = new Map<PipelineNode, string>();
  const hashOf = (node: PipelineNode): string => {
    const hash =
      known.get(node) ?? wholeHash([sources, node.scriptValues(), node.compiledArguments, node.feeders.map(hashOf)]);
    known.set(node, hash);
    return hash;
  };
  return hashOf;
}
