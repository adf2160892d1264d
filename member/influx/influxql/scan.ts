/**
 * Splits InfluxQL into tokens. Only the parser can determine whether a `/` begins a regex, so it requests regex tokens
 * explicitly.
 */
import { isKeyword } from './keywords.ts';

export interface Token {
  readonly kind:
    | 'end'
    | 'identifier'
    | 'keyword'
    | 'string'
    | 'number'
    | 'integer'
    | 'duration'
    | 'symbol'
    | 'regex'
    | 'bad';
  /** The token's text. Keywords are upper-cased, and strings and names are unquoted and unescaped. */
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** Spaces and comments. `a--5` stays a subtraction, as it was before InfluxQL had comments. */
const blank = /(?:[ \t\r\n]+|--(?!\.?\d)[^\n]*|\/\*[^]*?\*\/)*/y;
const word = /[A-Za-z_][A-Za-z0-9_]*/y;
const duration = /\d+[A-Za-z\u00b5][A-Za-z\u00b50-9]*/y;
const decimal = /\d*\.\d+|\d+\./y;
const whole = /\d+/y;
const symbol = /::|=~|!=|!~|<>|<=|>=|[=<>()*/%&|^,;:.+-]/y;

function matchAt(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0];
}

export function skipBlank(text: string, at: number): number {
  return at + (matchAt(blank, text, at)?.length ?? 0);
}

/** The token that begins exactly at `start`. A number does not include its sign. */
export function scanToken(text: string, start: number): Token {
  const token = (kind: Token['kind'], length: number, shown?: string): Token => ({
    kind,
    text: shown ?? text.slice(start, start + length),
    start,
    end: start + length,
  });
  const first = text[start];
  if (first === undefined) return token('end', 0, 'EOF');
  if (first === '"' || first === "'") return scanQuoted(text, start, first === '"' ? 'identifier' : 'string');
  // `skipBlank` has passed every comment that ends.
  if (text.startsWith('/*', start)) return token('bad', text.length - start, '/*');
  const name = matchAt(word, text, start);
  if (name !== undefined)
    return isKeyword(name) ? token('keyword', name.length, name.toUpperCase()) : token('identifier', name.length);
  for (const [pattern, kind] of numbers) {
    const digits = matchAt(pattern, text, start);
    if (digits !== undefined) return token(kind, digits.length);
  }
  const sign = matchAt(symbol, text, start);
  if (sign !== undefined) return token('symbol', sign.length, sign === '<>' ? '!=' : sign);
  return token('bad', 1);
}

const numbers = [
  [duration, 'duration'],
  [decimal, 'number'],
  [whole, 'integer'],
] as const;

function scanQuoted(text: string, start: number, kind: 'identifier' | 'string'): Token {
  const quote = text[start];
  let value = '';
  for (let at = start + 1; at < text.length; at++) {
    const c = text[at];
    if (c === quote) return { kind, text: value, start, end: at + 1 };
    if (c === '\n') break;
    if (c !== '\\') {
      value += c;
      continue;
    }
    const next = text[++at] ?? '';
    const meant = escapes[next];
    if (meant === undefined) return { kind: 'bad', text: `\\${next}`, start: at, end: at + 1 };
    value += meant;
  }
  return { kind: 'bad', text: value, start, end: text.length };
}

const escapes: Readonly<Record<string, string>> = { n: '\n', '\\': '\\', '"': '"', "'": "'" };

/** Scans a regex between slashes. `\/` is a literal slash. All other escapes are kept as part of the regex. */
export function scanRegex(text: string, start: number): Token {
  let pattern = '';
  for (let at = start + 1; at < text.length; at++) {
    const c = text[at];
    if (c === '/') return { kind: 'regex', text: pattern, start, end: at + 1 };
    if (c === '\n') break;
    if (c === '\\' && text[at + 1] === '/') {
      pattern += '/';
      at++;
    } else pattern += c;
  }
  return { kind: 'bad', text: pattern, start, end: text.length };
}
