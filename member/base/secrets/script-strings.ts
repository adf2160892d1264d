/**
 * Finds out what a script uses its strings and variables for, so that a key is found under any variable's name. It
 * reads only tokens, because a script that doesn't compile has secrets too.
 */
import { namesOnlySecrets, type Place } from './secret.ts';

/** The name and the place that a value gets where it is used. */
export interface Use {
  readonly name: string;
  readonly place: Place;
}

/** A string without its quotes. `from` is its offset in the script. */
export interface UsedString extends Use {
  readonly text: string;
  readonly from: number;
}

export interface ScriptUses {
  readonly strings: readonly UsedString[];
  /** By the variable's name. A task may give it a value. */
  readonly variables: ReadonlyMap<string, readonly Use[]>;
  /** The variables that only calls for data use, unless their name says that they are secret. */
  readonly dataVariables: ReadonlySet<string>;
  /** The arguments of calls and the values of variables. */
  readonly sums: readonly Sum[];
  readonly declared: Declarations;
  /** Whether the offset is in a call for data, or in a string that only such calls use. */
  readonly isData: (offset: number) => boolean;
}

interface Token {
  readonly text: string;
  readonly offset: number;
}

/** The operands of an expression such as `'Key ' + key`. */
export type Sum = readonly Token[];
type Declarations = ReadonlyMap<string, Sum>;

export const isString = ({ text }: Token): boolean => text.length > 1 && text.startsWith("'");

export function usesIn(script: string): ScriptUses {
  const tokens = tokensOf(script);
  const declared = new Map<string, Sum>();
  const pending: (readonly [Token, Use])[] = [];
  const sums: Sum[] = [];

  for (const [index, { text }] of tokens.entries()) {
    const [name, sign] = tokens.slice(index + 1, index + 3);
    if (name === undefined) break;

    if (text === 'var' && sign?.text === '=') {
      const { operands } = sumAt(tokens, index + 3);
      declared.set(name.text, operands);
      sums.push(operands);
      for (const use of parameterUses(operands)) pending.push(use);
    } else if ((text === '.' || text === '|') && sign?.text === '(') {
      const given = argumentsAt(tokens, index + 3);
      for (const sum of given) sums.push(sum);
      for (const use of argumentUses(name.text, given, declared)) pending.push(use);
    }
  }

  const data = dataIn(tokens, declared);
  const ranges = [...data.tokens].filter(isString);
  const inData = new Uint8Array(ranges.length === 0 ? 0 : script.length);
  for (const { offset, text } of ranges) inData.fill(1, offset, offset + text.length);

  const others = pending.filter(([token]) => !data.tokens.has(token));
  const isData = (offset: number): boolean => inData[offset] === 1;
  return { ...followed(withPublicTopics(others), declared), sums, declared, dataVariables: data.variables, isData };
}

/** Each call of these properties or nodes with its arguments, such as `post(url)`, in the script's order. */
export function callsOf(script: string, names: RegExp): readonly string[] {
  const tokens = tokensOf(script);
  return tokens.flatMap(({ text }, index) => {
    if (!names.test(text) || tokens[index + 1]?.text !== '(') return [];

    const given = argumentsAt(tokens, index + 2).map((sum) => sum.map((operand) => operand.text).join('+'));
    return `${text}(${given.join()})`;
  });
}

/** Everybody sees a topic's name. So a hint in the name of a header is not enough for a variable that is both. */
function withPublicTopics(uses: readonly (readonly [Token, Use])[]): (readonly [Token, Use])[] {
  const topics = new Set(uses.filter(([, { name }]) => name === 'topic').map(([{ text }]) => text));
  return uses.map(([token, use]) => {
    const isPublic = use.place === 'request' && !isString(token) && topics.has(token.text);
    return [token, isPublic ? { ...use, place: 'definition' } : use];
  });
}

/**
 * The properties whose arguments name fields and tags, select points, or are read by people. A mask there would change
 * what the rule finds. So it would in the arguments of every node that calls nobody.
 */
const dataProperty =
  /^(?:as|database|details|exclude|fields?|groupBy|keep|measurement|message|on|tags?|where|(?:crit|info|warn)(?:Reset)?)$/;
const callingNode = /^(?:httpPost|queryFlux)$/;

function dataIn(tokens: readonly Token[], declared: Declarations) {
  const inCalls = new Set<Token>();
  let depth = 0;

  for (const [index, token] of tokens.entries()) {
    const [sign = '', name = ''] = [tokens[index - 2]?.text, tokens[index - 1]?.text];
    if (depth > 0) inCalls.add(token);

    const isCall = sign === '|' ? !callingNode.test(name) : sign === '.' && dataProperty.test(name);
    if (token.text === '(' && (depth > 0 || isCall)) depth++;
    else if (token.text === ')' && depth > 0) depth--;
    // A bracket that is never closed must not hide the handlers after it.
    else if (token.text === '|' || (token.text === '.' && tokens[index + 2]?.text === '(')) depth = 0;
  }

  const variables = new Set(Array.from(inCalls, ({ text }) => text).filter((name) => !namesOnlySecrets(name)));
  for (const [index, token] of tokens.entries())
    if (!inCalls.has(token) && tokens[index - 1]?.text !== 'var') variables.delete(token.text);

  const values = [...variables].flatMap((name) => declared.get(name) ?? []);
  return { tokens: new Set([...inCalls, ...values]), variables };
}

/** A variable that is used for more things than this is no key. */
const mostUses = 16;

/** Passes each use of a variable on to what the variable is made of. */
function followed(pending: (readonly [Token, Use])[], declared: Declarations) {
  const strings: UsedString[] = [];
  const variables = new Map<string, Use[]>();

  // The loop also visits what is added meanwhile.
  for (const [token, use] of pending) {
    if (isString(token)) {
      strings.push({ ...use, ...contentOf(token) });
      continue;
    }

    const uses = variables.get(token.text) ?? [];
    const isKnown = uses.some(({ name, place }) => name === use.name && place === use.place);
    if (isKnown || uses.length >= mostUses) continue;

    variables.set(token.text, [...uses, use]);
    for (const part of declared.get(token.text) ?? []) pending.push([part, use]);
  }

  return { strings, variables };
}

function argumentUses(property: string, sums: readonly Sum[], declared: Declarations): (readonly [Token, Use])[] {
  const textOf = (sum: Sum | undefined): string | undefined => plainText(sum ?? [], declared);

  return sums.flatMap((sum, index) => {
    let use: Use = { name: property, place: 'definition' };
    // A header whose name is not written here may be any.
    if (property === 'header' && index === 1) use = { name: textOf(sums[0]) ?? 'a secret', place: 'request' };
    if (property === 'exec' && index > 0) use = argumentUse(textOf(sums[index - 1]), textOf(sum));
    return [...sum.map((token) => [token, use] as const), ...parameterUses(sum)];
  });
}

export const isFlag = (word: unknown): word is string => typeof word === 'string' && /^--?[A-Za-z][\w-]*$/.test(word);

/** A program's argument has the name of the flag before it, unless it is a flag itself. */
export function argumentUse(previous: unknown, argument: unknown): Use {
  const isLogin =
    (previous === '-u' || previous === '--user') && typeof argument === 'string' && argument.includes(':');
  if (isLogin) return { name: 'a password', place: 'request' };

  if (!isFlag(previous)) return { name: 'an argument', place: 'request' };

  // A password may begin with a dash.
  const isValue = !isFlag(argument) || (namesOnlySecrets(previous) && /^-\w{2}/.test(argument));
  return { name: isValue ? previous : 'an argument', place: 'request' };
}

/** The operands that complete an address, as in `'https://pager/?key=' + key` and `'https://pager/' + key`. */
function parameterUses(sum: Sum): (readonly [Token, Use])[] {
  return sum.flatMap((token, index): (readonly [Token, Use])[] => {
    const previous = sum[index - 1];
    const start = previous !== undefined && isString(previous) ? contentOf(previous).text : '';
    const name = /[?&]([\w-]+)=$/.exec(start)?.[1];

    if (name !== undefined) return [[token, { name, place: 'request' }]];
    return /^https?:\/\/\S*\/$/.test(start) ? [[token, { name: 'an address', place: 'path' }]] : [];
  });
}

/** The text of a single string, or of a variable that is declared as one. */
function plainText([token, ...more]: Sum, declared: Declarations): string | undefined {
  if (token === undefined || more.length > 0) return undefined;
  return isString(token) ? contentOf(token).text : plainText(declared.get(token.text) ?? [], new Map());
}

export function contentOf({ text, offset }: Token): Pick<UsedString, 'text' | 'from'> {
  const quotes = text.length >= 6 && text.startsWith("'''") ? 3 : 1;
  return { text: text.slice(quotes, -quotes), from: offset + quotes };
}

/** A string of either kind, a field's name, a comment, a pattern after its operator, a word, or any other sign. */
const anyToken = /'''[^]*?'''|'(?:\\'|[^'])*'|"[^"]*"|\/\/.*|~ ?\/[^/]*\/|[\p{L}\d_]+|\S/gu;

/** Replaces each comment. */
export function mapComments(script: string, replace: (comment: string) => string): string {
  return script.replaceAll(anyToken, (token) => (token.startsWith('//') ? replace(token) : token));
}

function tokensOf(script: string): readonly Token[] {
  const tokens = Array.from(script.matchAll(anyToken), (match) => ({ text: match[0], offset: match.index }));
  return tokens.filter(({ text }) => !text.startsWith('//'));
}

/** The arguments of a call, up to the first that is no sum. `start` is the index of the first. */
function argumentsAt(tokens: readonly Token[], start: number): readonly Sum[] {
  const sums: Sum[] = [];

  for (let next = start; ; next++) {
    const { operands, end } = sumAt(tokens, next);
    sums.push(operands);
    if (tokens[end]?.text !== ',') return sums;
    next = end;
  }
}

/** `end` is the index of the first token after the sum. */
function sumAt(tokens: readonly Token[], start: number): { readonly operands: Sum; readonly end: number } {
  const operands: Token[] = [];
  let expectsOperand = true;
  let depth = 0;
  let end = start;

  for (let token = tokens[end]; token !== undefined; token = tokens[++end]) {
    if (expectsOperand && token.text === '(') depth++;
    else if (!expectsOperand && token.text === ')' && depth > 0) depth--;
    else if (!expectsOperand && token.text === '+') expectsOperand = true;
    else if (expectsOperand && /^['\p{L}\d_]/u.test(token.text)) {
      operands.push(token);
      expectsOperand = false;
    } else break;
  }
  return { operands, end };
}
