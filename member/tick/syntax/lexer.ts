import { decodeRune, decodeUtf8 } from '../text/utf8.ts';
import { goQuoteRune } from '../../base/go/go-quote.ts';
import type { LexedToken, TokenType } from './token.ts';

const endOfText = -1;
const letter = /^\p{L}$/u;
const digit = /^\p{Nd}$/u;
const spaces = new Set([
  0x09, 0x0a, 0x0b, 0x0c, 0x0d, 0x20, 0x85, 0xa0, 0x1680, 0x2000, 0x2001, 0x2002, 0x2003, 0x2004, 0x2005, 0x2006,
  0x2007, 0x2008, 0x2009, 0x200a, 0x2028, 0x2029, 0x202f, 0x205f, 0x3000,
]);
const durationUnits = new Set(Array.from('uµsmhdw', (unit) => unit.codePointAt(0) ?? endOfText));

function codeOf(character: string): number {
  return character.charCodeAt(0);
}

const newline = codeOf('\n');
const slash = codeOf('/');
const backslash = codeOf('\\');
const singleQuote = codeOf("'");
const doubleQuote = codeOf('"');
const point = codeOf('.');
const colon = codeOf(':');
const underscore = codeOf('_');

function isLetter(code: number): boolean {
  if (code < 0x80) return (code >= 0x41 && code <= 0x5a) || (code >= 0x61 && code <= 0x7a);
  return letter.test(String.fromCodePoint(code));
}

function isDigit(code: number): boolean {
  if (code < 0x80) return code >= 0x30 && code <= 0x39;
  return digit.test(String.fromCodePoint(code));
}

const keywords: readonly TokenType[] = ['AND', 'OR', 'TRUE', 'FALSE', 'var', 'dbrp', 'lambda'];
/** The operators that may follow a value. Those with two characters come first, so that `<=` is not read as `<`. */
const operators = ['<=', '>=', '==', '!=', '=~', '!~', '+', '-', '*', '/', '%', '<', '>', '!', '='] as const;

const singleTokens: Readonly<Record<string, TokenType>> = {
  '(': '(',
  '[': '[',
  ']': ']',
  '|': '|',
  '@': '@',
  ',': ',',
  '-': '-',
  '!': '!',
  '*': 'star',
};

/**
 * Splits a script into tokens, one per call to `next`. `*`, `-` and `/` are operators only after a value. An error
 * token is always the last. After an error or the end of input, `next` keeps returning the same token.
 */
export class Lexer {
  private readonly bytes: Uint8Array;
  private start = 0;
  private at = 0;
  private isAfterValue = false;
  /**
   * Whether the next token must be a regular expression. True after `=~` and `!~`, and after `=` if a slash follows.
   */
  private isBeforeRegex = false;
  private last: LexedToken | undefined;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  next(): LexedToken {
    if (this.last !== undefined) return this.last;
    const token = this.lex();
    if (token.type === 'ERR' || token.type === 'EOF') this.last = token;
    this.start = this.at;
    return token;
  }

  private lex(): LexedToken {
    if (this.isBeforeRegex) {
      this.isBeforeRegex = false;
      return this.regex();
    }
    this.skipSpaces();
    if (this.isAfterValue) {
      this.isAfterValue = false;
      const operator = this.binaryOperator();
      if (operator !== undefined) return operator;
    }
    return this.value();
  }

  /** Reads an operator after a value. Returns undefined, without reading anything, if something else follows. */
  private binaryOperator(): LexedToken | undefined {
    const ahead = String.fromCharCode(this.bytes[this.at] ?? 0, this.bytes[this.at + 1] ?? 0);
    const sign = ahead === '//' ? undefined : operators.find((operator) => ahead.startsWith(operator));
    if (sign === undefined) return undefined;
    const token = this.operator(sign === '*' ? 'multiply' : sign, sign.length);
    if (sign === '=' || sign === '=~' || sign === '!~') {
      this.skipSpaces();
      this.isBeforeRegex = this.peek() === slash;
    }
    return token;
  }

  private operator(type: TokenType, size: number): LexedToken {
    this.at += size;
    return this.token(type);
  }

  private value(): LexedToken {
    const code = this.peek();
    if (code === endOfText) return this.token('EOF');
    if (isDigit(code) || code === point) return this.numberOrDurationOrPoint();
    if (isLetter(code)) return this.word();
    const character = String.fromCodePoint(code);
    const single = singleTokens[character];
    if (single !== undefined) return this.operator(single, 1);
    switch (character) {
      case ')':
        this.isAfterValue = true;
        return this.operator(')', 1);
      case '"':
        this.isAfterValue = true;
        return this.enclosed('reference', doubleQuote, 'unterminated field reference');
      case "'":
        return this.string();
      case '/':
        return this.bytes[this.at + 1] === slash ? this.comment() : this.regex();
      default:
        return this.failed(`unknown state, last char: ${goQuoteRune(character)}`);
    }
  }

  private word(): LexedToken {
    let code = this.read();
    while (isLetter(code) || isDigit(code) || code === underscore) code = this.read();
    this.back(code);
    this.isAfterValue = true;
    const text = this.text();
    const keyword = keywords.find((known) => known === text);
    if (keyword === undefined) return this.token('identifier');
    if (keyword !== 'lambda') return this.token(keyword);
    // `lambda:` is a keyword only with its colon. A bare `lambda` is an ordinary name.
    if (this.peek() !== colon) return this.token('identifier');
    this.at += 1;
    return this.token('lambda');
  }

  private numberOrDurationOrPoint(): LexedToken {
    let hasPoint = false;
    for (let isFirst = true; ; isFirst = false) {
      const code = this.read();
      if (code === point) {
        if (isFirst && !isDigit(this.peek())) return this.token('.');
        if (hasPoint) return this.failed('multiple decimals in number');
        hasPoint = true;
      } else if (!hasPoint && durationUnits.has(code)) {
        if (code === codeOf('m') && this.peek() === codeOf('s')) this.at += 1;
        this.isAfterValue = true;
        return this.token('duration');
      } else if (!isDigit(code)) {
        this.back(code);
        this.isAfterValue = true;
        return this.token('number');
      }
    }
  }

  /**
   * Reads a string: `'…'`, in which `\'` is a quote, or `'''…'''`, which has no escapes. One exception, as in 1.5.4: in
   * a triple-quoted string, a `\'` right after two quotes is skipped, so it does not end the string.
   */
  private string(): LexedToken {
    this.at += 1;
    this.isAfterValue = true;
    if (this.peek() !== singleQuote) return this.quoted(1);
    this.at += 1;
    if (this.peek() !== singleQuote) return this.token('string');
    this.at += 1;
    return this.quoted(3);
  }

  private quoted(quotes: 1 | 3): LexedToken {
    let missing: number = quotes;
    for (;;) {
      const code = this.read();
      if (code === endOfText) return this.failed('unterminated string');
      if (code === backslash && missing === 1) {
        if (this.peek() === singleQuote) this.at += 1;
      } else if (code === singleQuote) {
        missing -= 1;
        if (missing === 0) return this.token('string');
      } else missing = quotes;
    }
  }

  private regex(): LexedToken {
    return this.enclosed('regex', slash, 'unterminated regex');
  }

  /** Reads the text between two delimiters. A backslash escapes the delimiter. */
  private enclosed(type: TokenType, delimiter: number, unterminated: string): LexedToken {
    this.at += 1;
    for (;;) {
      const code = this.read();
      if (code === endOfText) return this.failed(unterminated);
      if (code === backslash && this.peek() === delimiter) this.at += 1;
      else if (code === delimiter) return this.token(type);
    }
  }

  /** Reads a comment block. The block continues as long as the next line starts with a slash, after any indentation. */
  private comment(): LexedToken {
    for (;;) {
      let code = this.read();
      if (code === endOfText) return this.token('comment');
      if (code !== newline) continue;
      code = this.read();
      while (code !== newline && spaces.has(code)) code = this.read();
      if (code === slash) continue;
      this.back(code);
      return this.token('comment');
    }
  }

  private skipSpaces(): void {
    while (spaces.has(this.peek())) this.at += decodeRune(this.bytes, this.at).size;
    this.start = this.at;
  }

  private peek(): number {
    return decodeRune(this.bytes, this.at).code;
  }

  private read(): number {
    const { code, size } = decodeRune(this.bytes, this.at);
    this.at += size;
    return code;
  }

  /** Puts back the last character. */
  private back(code: number): void {
    if (code !== endOfText) this.at -= code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
  }

  private text(): string {
    return decodeUtf8(this.bytes, this.start, this.at);
  }

  private token(type: TokenType): LexedToken {
    return { type, offset: this.start, text: this.text() };
  }

  private failed(message: string): LexedToken {
    return { type: 'ERR', offset: this.start, text: message };
  }
}
