/** Rewrites a source file so that each of its planted bugs can be switched on while the code runs. */
import ts from 'typescript';
import type { PlantedBug } from './planted-bugs.ts';

/** The rewritten code reads `bugSwitch.on`, which is the name of one bug, or null. */
export const switchVariable = 'bugSwitch';

type Change = Pick<PlantedBug, 'name' | 'right' | 'wrong'>;

/** The body of the innermost function that holds the whole range. */
function bodyAround(node: ts.Node, start: number, end: number): ts.Node | undefined {
  if (node.pos > start || node.end < end) return undefined;
  const inner = ts.forEachChild(node, (child) => bodyAround(child, start, end));
  const isBody = ts.isFunctionLike(node.parent) && 'body' in node.parent && node.parent.body === node;
  return inner ?? (isBody ? node : undefined);
}

/** The code that runs a wrong copy of the function's body instead of the right one, and where to insert it. */
function branchFor(source: ts.SourceFile, { name, right, wrong }: Change): { at: number; code: string } {
  const { text, fileName } = source;
  if (text.split(right).length !== 2) throw new Error(`${fileName} must hold this code exactly once: ${right}`);
  const start = text.indexOf(right);
  const end = start + right.length;
  const body = bodyAround(source, start, end);
  if (body === undefined) throw new Error(`${fileName} must hold this code in the body of a function: ${right}`);
  const copy = text.slice(body.pos, start) + wrong + text.slice(end, body.end);
  const isOn = `${switchVariable}.on === ${JSON.stringify(name)}`;
  return ts.isBlock(body)
    ? { at: body.statements.pos, code: `if (${isOn}) { ${copy} return; }` }
    : { at: body.pos, code: ` ${isOn} ? (${copy}) :` };
}

export function withSwitches(file: string, text: string, changes: readonly Change[]): string {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  return changes
    .map((change) => branchFor(source, change))
    .sort((a, b) => b.at - a.at)
    .reduce((whole, { at, code }) => whole.slice(0, at) + code + whole.slice(at), text);
}
