import { dirname, join, relative, sep } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';

const root = import.meta.dirname;
const folderOf = (node) => relative(root, dirname(node.getSourceFile().fileName)).split(sep)[0];
const changers = new Set(['set', 'add', 'delete', 'clear', 'push', 'pop', 'shift', 'unshift', 'splice']);

/** The expression that this node assigns to, or whose entries it changes. */
function changedBy(node) {
  if (ts.isBinaryExpression(node)) {
    const { kind } = node.operatorToken;
    return kind >= ts.SyntaxKind.FirstAssignment && kind <= ts.SyntaxKind.LastAssignment ? node.left : undefined;
  }
  if (node.operator === ts.SyntaxKind.PlusPlusToken || node.operator === ts.SyntaxKind.MinusMinusToken)
    return node.operand;
  const callee = ts.isCallExpression(node) ? node.expression : undefined;
  return callee && ts.isPropertyAccessExpression(callee) && changers.has(callee.name.text)
    ? callee.expression
    : undefined;
}

/** The field that an expression stands for, also if it was destructured. */
function fieldOf(checker, target) {
  const declared = checker.getSymbolAtLocation(target)?.valueDeclaration;
  if (declared === undefined || !ts.isBindingElement(declared)) return declared;
  const name = (declared.propertyName ?? declared.name).getText();
  return checker.getTypeAtLocation(declared.parent).getProperty(name)?.valueDeclaration;
}

test('only the folder that declares a field changes it', () => {
  const entries = ['alerts.ts', 'queries.ts', 'groups/grouping.ts'].map((file) => join(root, file));
  const program = ts.createProgram(entries, { strict: true, types: [], lib: ['lib.es2023.d.ts'] });
  const checker = program.getTypeChecker();
  const foreign = new Set();
  const visit = (node) => {
    const target = changedBy(node);
    const field = target && fieldOf(checker, target);
    if (field && ts.isInterfaceDeclaration(field.parent) && !['..', folderOf(node)].includes(folderOf(field)))
      foreign.add(`${folderOf(node)}: ${field.name.text === 'timers' ? 'timers' : field.parent.name.text}`);
    ts.forEachChild(node, visit);
  };
  for (const file of program.getSourceFiles()) if (folderOf(file) !== '..') visit(file);
  // Every folder sets its own timers. The other two records say who changes them.
  const others = [...foreign].filter((one) => !one.endsWith(': timers'));
  expect(new Set(others)).toEqual(new Set(['ownership: OwnersNotes', 'topics: Register']));
});
