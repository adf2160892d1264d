/** Writes a user's text into a TICKscript, so that it stays text. The real parser checks each result. */
import type { Node } from '../../../member/tick/syntax/node.ts';
import { parseScript } from '../../../member/tick/syntax/parser.ts';

/** Null if no string can hold the text. TICKscript has no escape for a backslash, so one at the end needs triple quotes. */
export function stringLiteral(text: string): string | null {
  const plain = `'${text.replaceAll("'", "\\'")}'`;
  const candidates = text.includes('\\') ? [`'''${text}'''`, plain] : [plain];

  for (const literal of candidates) {
    const node = parseExpression(literal);
    if (node?.kind === 'string' && node.value === text) return literal;
  }

  return null;
}

/** Refers to a field or tag in a lambda. Null if no reference can hold the name. */
export function referenceLiteral(name: string): string | null {
  const literal = `"${name.replaceAll('"', '\\"')}"`;
  const node = parseExpression(literal);
  return node?.kind === 'reference' && node.name === name ? literal : null;
}

function parseExpression(source: string): Node | undefined {
  const parsed = parseScript(`var x = lambda: ${source}`);
  const statement = parsed.ok ? parsed.value.statements[0] : undefined;
  if (statement?.kind !== 'declaration' || statement.value.kind !== 'lambda') return undefined;
  return statement.value.expression;
}
