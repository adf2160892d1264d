/** Traps in expressions. They compile, and then fail for every point or are never true. */
import type { BinaryNode, Node, Program } from '../../tick/syntax/node.ts';
import { lambdasOf, partsOf } from '../graph/node-lambdas.ts';
import { EvalNode } from '../nodes/eval.ts';
import { warning, type Checked, type Finding, type Fix } from './finding.ts';
import type { ScriptText } from './script-text.ts';
import { hasKnownGroups, isArithmetic, typeOf, type Shape } from './shapes.ts';

export function* lambdaTraps({ definition, text, inputOf, spanOf }: Checked): Generator<Finding> {
  for (const node of definition.nodes) {
    const { groups } = inputOf(node);
    const isClosed = inputOf(node).isClosed && hasKnownGroups(node);
    const fields = new Map(inputOf(node).fields);
    for (const [index, lambda] of lambdasOf(node).entries()) {
      const parts = partsOf(lambda);
      const testsPresence = parts.some((part) => part.kind === 'call' && part.name === 'isPresent');
      for (const part of parts) {
        const span = (): Parameters<typeof warning>[1] => text.tokenAt(part.position) ?? spanOf(node);
        const integer = part.kind === 'binary' ? integerBesideFloat(part, fields) : undefined;
        if (integer !== undefined)
          yield warning(
            'mixed-types',
            span(),
            'An integer and a float are mixed, so this fails for every point. TICKscript does not convert numbers.',
            asFloat(integer, text),
          );
        if (part.kind !== 'reference' || !isClosed || testsPresence) continue;
        if (fields.has(part.name) || groups.includes(part.name) || part.name === 'time') continue;
        // With `groupBy(*)` the name may be a tag, unless it is used as a number.
        if (groups.includes('*') && !parts.some((other) => usesAsNumber(other, part))) continue;
        const known = [...fields.keys()].map((name) => `"${name}"`);
        const [only] = known;
        yield warning(
          'missing-field',
          span(),
          `"${part.name}" does not exist here, so this fails for every point. The points have only ${known.join(', ')}.`,
          known.length === 1 && only !== undefined ? replacing(part, text, `Use ${only}`, () => only) : undefined,
        );
      }
      // Each expression of an `eval` node can use the results of those before it.
      if (node instanceof EvalNode) fields.set(node.names[index] ?? '', typeOf(lambda, fields));
    }
  }
}

function usesAsNumber(node: Node, reference: Node): boolean {
  const sides = node.kind === 'binary' ? [node.left, node.right] : [];
  return sides.includes(reference) && sides.some(({ kind }) => kind === 'int' || kind === 'float');
}

function integerBesideFloat({ operator, left, right }: BinaryNode, fields: Shape['fields']): Node | undefined {
  if (!isArithmetic(operator)) return undefined;
  const types = `${typeOf(left, fields)} ${typeOf(right, fields)}`;
  return types === 'int float' ? left : types === 'float int' ? right : undefined;
}

function asFloat(integer: Node, text: ScriptText): Fix | undefined {
  if (integer.kind !== 'int' && integer.kind !== 'reference') return undefined;
  return replacing(integer, text, 'Convert to float', (written) =>
    /^(0|[1-9]\d*)$/.test(written) ? `${written}.0` : `float(${written})`,
  );
}

function replacing(node: Node, text: ScriptText, title: string, change: (written: string) => string): Fix | undefined {
  const token = text.tokenAt(node.position);
  return token && { title, edits: [{ from: token.from, to: token.to, insert: change(token.text) }] };
}

/**
 * Finds names in single quotes that are compared with a constant. This reads the script as it is written, because
 * comparing a variable with a string is common and correct.
 */
export function* quotedFields({ statements }: Program, text: ScriptText): Generator<Finding> {
  const lambdas = statements.flatMap((statement) => partsOf(statement)).filter(({ kind }) => kind === 'lambda');
  for (const part of lambdas.flatMap((lambda) => partsOf(lambda))) {
    if (part.kind !== 'binary') continue;
    const name = quotedName(part);
    const token = name && text.tokenAt(name.position);
    if (name === undefined || token === undefined) continue;
    const field = `"${name.value}"`;
    const message = `'${name.value}' is a string, so this does not depend on the data. Fields and tags take double quotes.`;
    yield warning(
      'quoted-field',
      token,
      message,
      replacing(name, text, `Use ${field}`, () => field),
    );
  }
}

function quotedName({ operator, left, right }: BinaryNode): (Node & { readonly kind: 'string' }) | undefined {
  const isNumber = ({ kind }: Node): boolean => kind === 'int' || kind === 'float';
  if (right.kind === 'string' && isNumber(left)) return right;
  if (left.kind !== 'string') return undefined;
  if (isNumber(right) || right.kind === 'regex') return left;
  if (right.kind === 'string') return operator === '+' ? undefined : left;
  return right.kind === 'identifier' && ['<', '<=', '>', '>=', '=~', '!~'].includes(operator) ? left : undefined;
}
