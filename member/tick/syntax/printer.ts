/**
 * Prints a script in the same format as Kapacitor 1.5.4's formatter. Comments are preserved, and formatting is
 * idempotent.
 */
import { formatFloatPlain } from '../../base/go/plain-float.ts';
import { formatDuration } from '../text/duration.ts';
import type { CallNode, Comment, LambdaNode, Node, Program, ReferenceNode, StatementNode } from './node.ts';

const step = '    ';

export function formatProgram(program: Program): string {
  return program.statements
    .map((statement, index) => `${print(index === 0 ? statement : separated(statement), '', true)}\n`)
    .join('\n');
}

/**
 * A statement that begins with `*`, `/` or `-` would be read as an operator that continues the statement before it.
 * Such a start keeps the parentheses that it must have had in the script.
 */
function separated<N extends StatementNode>(node: N): N | Node {
  const statement: StatementNode = node;
  if (statement.kind === 'binary' && !statement.hasParens) return { ...statement, left: separated(statement.left) };
  const isMinus = statement.kind === 'unary' && statement.operator === '-';
  if (!isMinus && statement.kind !== 'star' && statement.kind !== 'regex') return node;
  const { position, comment } = statement;
  return {
    kind: 'call',
    callKind: 'global',
    name: '',
    args: [{ ...statement, comment: undefined }],
    isMultiLine: false,
    position,
    comment,
  };
}

/**
 * Formats a lambda without the `lambda:` prefix, as shown in variables and messages. Returns an empty string for a
 * template's lambda variable that has no value yet.
 */
export function formatExpression(lambda: LambdaNode): string {
  return lambda.expression === undefined ? '' : print(lambda.expression, '', true);
}

/**
 * Formats a node, prefixed with `indent` if the node starts a line. The node's comment, if any, goes on its own lines
 * above it, so a line break is added first if necessary.
 */
function print(node: StatementNode, indent: string, startsLine: boolean): string {
  switch (node.kind) {
    case 'chain': {
      const inner = indent + (node.operator === '.' ? step + step : step);
      const comment = node.comment === undefined ? '' : printComment(node.comment, inner, true);
      return `${print(node.left, indent, startsLine)}\n${comment}${inner}${node.operator}${print(node.right, inner, false)}`;
    }
    case 'comment':
      return printComment(node.comment, indent, startsLine);
    case 'dbrp':
      return `${leading(node.comment, indent, startsLine)}${indent}dbrp ${referenceText(node.database)}.${referenceText(node.retentionPolicy)}`;
    case 'declaration':
      return `${leading(node.comment, indent, startsLine)}var ${print(node.name, indent, false)} = ${print(node.value, indent, false)}`;
    case 'type-declaration':
      return `${leading(node.comment, indent, startsLine)}var ${print(node.name, indent, false)} ${print(node.type, indent, false)}`;
    default: {
      const onNewLine = startsLine || node.comment !== undefined;
      return `${leading(node.comment, indent, startsLine)}${onNewLine ? indent : ''}${printExpression(node, indent, onNewLine)}`;
    }
  }
}

function printExpression(node: Exclude<Node, { kind: 'chain' }>, indent: string, onNewLine: boolean): string {
  switch (node.kind) {
    case 'int':
      return node.base === 8 ? `0${node.value.toString(8)}` : node.value.toString();
    case 'float': {
      const text = formatFloatPlain(node.value);
      return text.includes('.') ? text : `${text}.0`;
    }
    case 'duration':
      return node.literal === '' ? formatDuration(node.value) : node.literal;
    case 'bool':
      return node.value ? 'TRUE' : 'FALSE';
    case 'string':
      return node.isTripleQuoted ? `'''${node.value}'''` : `'${node.value.replaceAll("'", "\\'")}'`;
    case 'regex':
      return `/${node.literal}/`;
    case 'star':
      return '*';
    case 'reference':
      return referenceText(node);
    case 'identifier':
      return node.name;
    case 'list':
      return `[${node.items.map((item) => print(item, indent, onNewLine)).join(', ')}]`;
    case 'unary':
      return `${node.operator}${print(node.operand, indent, false)}`;
    case 'binary': {
      const inner = node.hasParens ? indent + step : indent;
      const separator = node.isMultiLine ? '\n' : ' ';
      const operation = `${print(node.left, inner, false)} ${node.operator}${separator}${print(node.right, inner, node.isMultiLine)}`;
      return node.hasParens ? `(${operation})` : operation;
    }
    case 'lambda':
      return `lambda: ${node.expression === undefined ? '' : print(node.expression, indent, false)}`;
    case 'call':
      return printCall(node, indent);
  }
}

function referenceText({ name }: ReferenceNode): string {
  return `"${name.replaceAll('"', '\\"')}"`;
}

function printCall({ name, args, isMultiLine }: CallNode, indent: string): string {
  const printed = args.map((arg) => print(arg, indent + step, isMultiLine));
  if (!isMultiLine) return `${name}(${printed.join(', ')})`;
  return `${name}(\n${printed.join(',\n')}\n${indent})`;
}

function leading(comment: Comment | undefined, indent: string, startsLine: boolean): string {
  return comment === undefined ? '' : printComment(comment, indent, startsLine);
}

function printComment({ lines }: Comment, indent: string, startsLine: boolean): string {
  const printed = lines.map((line) => (line === '\n' ? '\n' : `${indent}//${line === '' ? '' : ` ${line}`}\n`));
  return `${startsLine ? '' : '\n'}${printed.join('')}`;
}
