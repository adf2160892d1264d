/** Finds the regular expressions in a source file: literals, and calls of `RegExp`. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import ts from 'typescript';

export interface FoundPattern {
  readonly line: number;
  readonly source: string;
  readonly flags: string;
}

/** Stands for a part of a pattern that is only known when the program runs, such as an escaped name. */
const unknownText = 'x';

export function findPatterns(path: string, text: string): readonly FoundPattern[] {
  const file = parse(path, text);
  const patterns: FoundPattern[] = [];

  const visit = (node: ts.Node): void => {
    const pattern = patternAt(node);
    if (pattern === undefined) return ts.forEachChild(node, visit);

    const { line } = file.getLineAndCharacterOfPosition(node.getStart());
    patterns.push({ line: line + 1, ...pattern });
  };

  visit(file);
  return patterns;
}

function parse(path: string, text: string): ts.SourceFile {
  return ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
}

function patternAt(node: ts.Node): Omit<FoundPattern, 'line'> | undefined {
  if (ts.isRegularExpressionLiteral(node)) {
    const end = node.text.lastIndexOf('/');
    return { source: node.text.slice(1, end), flags: node.text.slice(end + 1) };
  }

  const isCall = ts.isNewExpression(node) || ts.isCallExpression(node);
  if (!isCall || !ts.isIdentifier(node.expression) || node.expression.text !== 'RegExp') return undefined;

  const [source, flags] = node.arguments ?? [];
  return { source: textOf(source), flags: flags === undefined ? '' : textOf(flags) };
}

/** Works out a string from literals, templates, constants and `join`. */
function textOf(node: ts.Node | undefined): string {
  if (node === undefined) return unknownText;
  if (ts.isStringLiteralLike(node)) return node.text;
  if (ts.isRegularExpressionLiteral(node)) return patternAt(node)?.source ?? unknownText;
  if (ts.isIdentifier(node)) return textOf(constantOf(node.text, node.getSourceFile()));
  if (ts.isTemplateExpression(node)) return templateText(node, ({ text }) => text);
  if (ts.isTaggedTemplateExpression(node)) return templateText(node.template, ({ rawText = '' }) => rawText);
  if (ts.isPropertyAccessExpression(node) && node.name.text === 'source') return textOf(node.expression);
  return ts.isCallExpression(node) ? joinedText(node) : unknownText;
}

function templateText(template: ts.TemplateLiteral, read: (part: ts.TemplateLiteralLikeNode) => string): string {
  if (ts.isNoSubstitutionTemplateLiteral(template)) return read(template);

  const spans = template.templateSpans.map(({ expression, literal }) => textOf(expression) + read(literal));
  return read(template.head) + spans.join('');
}

/** An unknown list counts as three items, which is enough to show a slow separator such as `.*`. */
function joinedText({ expression: callee, arguments: [separator] }: ts.CallExpression): string {
  if (!ts.isPropertyAccessExpression(callee) || callee.name.text !== 'join') return unknownText;

  const list = callee.expression;
  const items = ts.isArrayLiteralExpression(list) ? list.elements.map(textOf) : [unknownText, unknownText, unknownText];
  const between = textOf(separator);
  return between === '|' ? [...new Set(items)].join(between) : items.join(between);
}

/** The value of the file's first constant with this name. It follows imports. */
function constantOf(name: string, file: ts.SourceFile): ts.Node | undefined {
  const search = (node: ts.Node): ts.Node | undefined => {
    if (ts.isVariableDeclaration(node) && node.name.getText() === name) return node.initializer;
    if (!ts.isImportSpecifier(node) || node.name.text !== name) return ts.forEachChild(node, search);

    const from = textOf(node.parent.parent.parent.moduleSpecifier);
    if (!from.startsWith('.')) return undefined;

    const path = join(dirname(file.fileName), from);
    return constantOf(name, parse(path, readFileSync(path, 'utf8')));
  };

  return search(file);
}
