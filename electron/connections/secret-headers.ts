/** Masks the headers whose names look secret. It masks more than a copy or an export does, so nothing can be restored from it. */
import { placeholder } from '../../member/base/find-secrets.ts';
import { isSecretName } from '../../member/base/secret-names.ts';
import { isObject } from '../../member/base/shape.ts';
import { isHandler, isTask, type Definition } from '../deploy/definition.ts';

interface Token {
  readonly text: string;
  readonly offset: number;
}

const isString = ({ text }: Token): boolean => text.startsWith("'");

export function withoutSecretHeaders(definition: Definition): Definition {
  if (isHandler(definition)) {
    const headers = definition.options?.['headers'];
    if (!isObject(headers)) return definition;

    const masked = Object.entries(headers).map(([name, value]) => [name, isSecretName(name) ? placeholder : value]);
    return { ...definition, options: { ...definition.options, headers: Object.fromEntries(masked) } };
  }

  const secrets = findSecretValues(tokensOf(definition.script));
  const script = withMaskedStrings(definition.script, secrets);
  if (!isTask(definition)) return { ...definition, script };

  const vars = Object.entries(definition.vars).map(([name, given]) => {
    const isSecret = secrets.some(({ text }) => text === name);
    return [name, isSecret ? { ...given, value: placeholder } : given];
  });
  return { ...definition, script, vars: Object.fromEntries(vars) };
}

/** A string of either kind, a field's name, a comment, a pattern after its operator, a word, or any other sign. */
const anyToken = /'''[^]*?'''|'(?:\\'|[^'])*'|"[^"]*"|\/\/.*|~ ?\/[^/]*\/|[\p{L}\d_]+|\S/gu;

function tokensOf(script: string): readonly Token[] {
  const tokens = Array.from(script.matchAll(anyToken), (match) => ({ text: match[0], offset: match.index }));
  return tokens.filter(({ text }) => !text.startsWith('//'));
}

/** The strings and variables of which the value of a secret header is made, also by way of other variables. */
function findSecretValues(tokens: readonly Token[]): readonly Token[] {
  const declared = new Map<string, readonly Token[]>();
  const secrets = new Set<Token>();

  for (const [index, { text }] of tokens.entries()) {
    const [name, sign] = tokens.slice(index + 1, index + 3);
    if (text === 'var' && name !== undefined && sign?.text === '=') declared.set(name.text, sumAt(tokens, index + 3));
    if (text === '.' && name?.text === 'header') for (const part of secretValueAt(tokens, index + 3)) secrets.add(part);
  }

  // A set's loop also visits what is added meanwhile.
  for (const { text } of secrets) for (const part of declared.get(text) ?? []) secrets.add(part);
  return [...secrets];
}

/** `start` is the first argument of `.header()`. A name that isn't a plain string may be secret too. */
function secretValueAt(tokens: readonly Token[], start: number): readonly Token[] {
  const comma = tokens.findIndex(({ text }, index) => index > start && text === ',');
  const [name, ...more] = tokens.slice(start, comma);
  if (comma === -1 || name === undefined) return [];

  const isHarmless = more.length === 0 && isString(name) && !isSecretName(name.text.replaceAll("'", ''));
  return isHarmless ? [] : sumAt(tokens, comma + 1);
}

/** The operands of an expression such as `'Key ' + key`. */
function sumAt(tokens: readonly Token[], start: number): readonly Token[] {
  const operands: Token[] = [];
  let expectsOperand = true;

  for (const token of tokens.slice(start)) {
    if (token.text === '(' || token.text === ')') continue;
    if (!expectsOperand && token.text !== '+') break;

    if (expectsOperand) operands.push(token);
    expectsOperand = !expectsOperand;
  }
  return operands;
}

function withMaskedStrings(script: string, secrets: readonly Token[]): string {
  const lastFirst = secrets.filter(isString).toSorted((a, b) => b.offset - a.offset);
  let masked = script;

  for (const { offset, text } of lastFirst)
    masked = `${masked.slice(0, offset)}'${placeholder}'${masked.slice(offset + text.length)}`;
  return masked;
}
