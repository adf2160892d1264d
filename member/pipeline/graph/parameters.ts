/** Reads what a script has set on a node, so that the nodes of two versions of the script can be compared. */
import { textHash } from '../../alerts/model/murmur3.ts';
import { isObject } from '../../base/shape.ts';
import { spend } from '../../base/work.ts';
import { statefulFunctions } from '../../tick/lambda/program.ts';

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
