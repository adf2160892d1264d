/**
 * Reads a request body like Go's streaming decoder. It uses the first JSON value, ignores the rest of the body, and
 * keeps 64-bit integers exact. `JSON.parse` does none of this.
 */
import { setOwn } from '../../base/values/own-members.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { sizeLimits } from '../../base/files/size-limits.ts';
import type { WireValue } from '../../base/values/wire-value.ts';

export function parseLenientJson(text: string): Result<WireValue, string> {
  const reader = new Reader(text);
  try {
    return ok(reader.value(0));
  } catch (error) {
    if (error instanceof JsonError) return err(error.message);
    throw error;
  }
}

class JsonError extends Error {}

export const depthLimit = sizeLimits.nestingLevels;
/**
 * Maximum number of values. A limit on the text's size is not enough, because a value takes much more memory than its
 * text.
 */
const valueLimit = 200_000;
/**
 * Integers with more digits than this are read as floats. They don't fit in 64 bits anyway, and parsing an extremely
 * long one exactly would take minutes.
 */
const exactDigits = 20;

class Reader {
  private at = 0;
  private values = 0;
  private readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  value(depth: number): WireValue {
    if (depth > depthLimit) throw new JsonError(`nested deeper than ${depthLimit} levels`);
    if (++this.values > valueLimit) throw new JsonError(`more than ${valueLimit} values`);
    this.blanks();
    switch (this.text[this.at]) {
      case '{':
        return this.object(depth);
      case '[':
        return this.list(depth);
      case '"':
        return this.string();
      case 't':
        return this.word('true', true);
      case 'f':
        return this.word('false', false);
      case 'n':
        return this.word('null', null);
      default:
        return this.number();
    }
  }

  private blanks(): void {
    while (this.at < this.text.length && ' \t\r\n'.includes(this.text[this.at] ?? 'x')) this.at++;
  }

  private word<T extends WireValue>(word: string, value: T): T {
    if (!this.text.startsWith(word, this.at)) throw this.unexpected(`in literal ${word}`);
    this.at += word.length;
    return value;
  }

  /** Skips whitespace. If `character` comes next, skips it too and returns true. */
  private skip(character: string): boolean {
    this.blanks();
    if (this.text[this.at] !== character) return false;
    this.at++;
    return true;
  }

  private object(depth: number): WireValue {
    const members: Record<string, WireValue> = {};
    this.at++;
    if (this.skip('}')) return members;
    do {
      this.blanks();
      if (this.text[this.at] !== '"') throw this.unexpected('looking for beginning of object key string');
      const key = this.string();
      if (!this.skip(':')) throw this.unexpected('after object key');
      setOwn(members, key, this.value(depth + 1));
    } while (this.skip(','));
    if (!this.skip('}')) throw this.unexpected('after object key:value pair');
    return members;
  }

  private list(depth: number): WireValue {
    const items: WireValue[] = [];
    this.at++;
    if (this.skip(']')) return items;
    do items.push(this.value(depth + 1));
    while (this.skip(','));
    if (!this.skip(']')) throw this.unexpected('after array element');
    return items;
  }

  private string(): string {
    const start = this.at;
    for (let i = start + 1; i < this.text.length; i++) {
      const c = this.text.charCodeAt(i);
      if (c === 0x5c) i++;
      else if (c === 0x22) {
        this.at = i + 1;
        try {
          // `JSON.parse` can be used for a string literal, because it reads escapes the same way as Go does.
          const parsed: unknown = JSON.parse(this.text.slice(start, i + 1));
          if (typeof parsed === 'string') return parsed;
        } catch {
          this.at = start;
        }
        throw this.unexpected('in string literal');
      }
    }
    throw new JsonError('unexpected end of JSON input');
  }

  private number(): WireValue {
    numberPattern.lastIndex = this.at;
    const match = numberPattern.exec(this.text);
    if (match === null) throw this.unexpected('looking for beginning of value');
    this.at = numberPattern.lastIndex;
    const text = match[0];
    if (match[1] !== undefined || match[2] !== undefined) return Number(text);
    const integer = Number(text);
    return Number.isSafeInteger(integer) || text.length > exactDigits ? integer : BigInt(text);
  }

  private unexpected(where: string): JsonError {
    const c = this.text[this.at];
    if (c === undefined) return new JsonError('unexpected end of JSON input');
    return new JsonError(`invalid character '${c}' ${where}`);
  }
}

const numberPattern = /-?(?:0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?/y;
